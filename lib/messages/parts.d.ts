// See `bin/message-parts.ts`.
declare module '*.json?first' {
  const messages: Readonly<Record<string, string>>;
  export default messages;
}
declare module '*.json?later' {
  const messages: Readonly<Record<string, string>>;
  export default messages;
}
