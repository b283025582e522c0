const SNIFFED_BYTES = 512;

const kindOf = (body: Uint8Array): string => {
  const start = Buffer.from(body.subarray(0, SNIFFED_BYTES)).toString('latin1');
  if (start.includes('\u0000')) return 'binary data';
  if (/^\s*[[{]/.test(start)) return 'JSON';
  return /^\s*</.test(start) ? 'HTML or XML' : 'text';
};

/**
 * Describes a body for error messages, such as `JSON, 43 bytes`. Errors never quote a body: users could choose an
 * address and read content that only this monitor can reach.
 */
export const describeBody = (body: Uint8Array): string =>
  `${kindOf(body)}, ${body.length} ${body.length === 1 ? 'byte' : 'bytes'}`;

/** Describes a response with an error status, such as `answered 401 (JSON, 43 bytes)`. */
export const describeResponse = (status: number, body: Uint8Array): string =>
  `answered ${status}${body.length === 0 ? '' : ` (${describeBody(body)})`}`;
