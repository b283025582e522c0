/**
 * The text of a file in UTF-8, without its byte order mark. An invalid byte becomes U+FFFD, so that one doesn't cost a batch of logs.
 * @throws Error for the UTF-16 that Windows PowerShell writes, which would be read as nonsense
 */
export const decodeText = (bytes: Uint8Array, name = 'it'): string => {
  const text = new TextDecoder().decode(bytes);
  if (text.startsWith('\uFFFD\uFFFD') && text.includes('\0'))
    throw new Error(`${name} is in UTF-16; save it as UTF-8, in PowerShell with -Encoding utf8`);
  return text;
};
