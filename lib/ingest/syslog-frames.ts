const NEWLINE = 10;
const SPACE = 32;
/** The digits of the largest length that is accepted. */
const MAX_DIGITS = 7;
/** A longer message is cut. */
const MAX_BYTES = 256 * 1024;

const isDigit = (byte: number | undefined): boolean => byte !== undefined && byte >= 48 && byte <= 57;

/**
 * Splits a TCP connection into syslog messages. Each begins with its length (RFC 6587, §3.4.1) or ends with a newline
 * (§3.4.2); senders of the second kind begin with `<`.
 */
export class SyslogFrames {
  #rest: Buffer = Buffer.alloc(0);

  /** Adds what was received. @returns the messages that are complete */
  add(chunk: Uint8Array): Buffer[] {
    this.#rest = this.#rest.length === 0 ? Buffer.from(chunk) : Buffer.concat([this.#rest, chunk]);
    const messages: Buffer[] = [];
    let at = 0;
    for (;;) {
      while (this.#rest[at] === NEWLINE) at += 1; // between messages with a length
      const end = this.#endOf(at);
      if (end === null) break;
      const message = this.#rest.subarray(end.from, end.to);
      if (message.length > 0) messages.push(message);
      at = end.to;
    }
    this.#rest = this.#rest.subarray(at);
    return messages;
  }

  /** The last message, whose end the sender left out. */
  end(): Buffer[] {
    const message = this.#rest;
    this.#rest = Buffer.alloc(0);
    return message.length === 0 ? [] : [message];
  }

  #endOf(at: number): { readonly from: number; readonly to: number } | null {
    const bytes = this.#rest;
    if (at >= bytes.length) return null;
    let digits = 0;
    while (digits < MAX_DIGITS && isDigit(bytes[at + digits])) digits += 1;
    if (digits > 0 && at + digits === bytes.length) return null; // the length may continue
    const length =
      digits > 0 && bytes[at + digits] === SPACE ? Number(bytes.toString('latin1', at, at + digits)) : 0;
    if (length > 0 && length <= MAX_BYTES) {
      const from = at + digits + 1;
      return from + length <= bytes.length ? { from, to: from + length } : null;
    }
    const newline = bytes.indexOf(NEWLINE, at);
    if (newline >= 0 && newline - at <= MAX_BYTES) return { from: at, to: newline };
    return bytes.length - at > MAX_BYTES ? { from: at, to: at + MAX_BYTES } : null;
  }
}

/** Puts messages into one body, each after its length. */
export const joinFrames = (messages: readonly Uint8Array[]): Buffer =>
  Buffer.concat(messages.flatMap((message) => [Buffer.from(`${message.length} `), message]));
