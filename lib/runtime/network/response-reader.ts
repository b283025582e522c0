const CR = 0x0d;
const LF = 0x0a;
/** Exporters that are shell scripts end their lines in LF alone (RFC 9112, 2.2). */
const HEAD_END = /\n\r?\n/;
/** Searching for bytes is faster than for a string. */
const HEAD_END_BYTES = Buffer.from('\r\n\r\n');
const START = 'HTTP/1.';
const MAX_HEAD_BYTES = 65_536;
/** A little room, so that a body that grows slowly needs no new buffer each time. */
const SLACK_BYTES = 1024;
const EMPTY = Buffer.alloc(0);
const NO_HEADERS: ReadonlyMap<string, string> = new Map();
/** Up to this many bytes, a loop is faster than a call to Node's own functions. */
const FEW_BYTES = 64;

/** The response isn't valid HTTP/1.1. */
export class MalformedResponse extends Error {}
/** The body is larger than it may be. */
export class LargeResponse extends Error {}

/** What follows in the body: so many bytes of data, or the next line of a chunked body. */
type Part =
  | { readonly kind: 'data'; left: number; readonly isChunk: boolean }
  | { readonly kind: 'line'; readonly ends: 'size' | 'data' | 'trailer'; text: string }
  | { readonly kind: 'until-end' };

interface Head {
  /** As it arrived, with the empty line at its end. */
  readonly bytes: Buffer;
  readonly status: number;
  readonly headers: ReadonlyMap<string, string>;
  readonly isReusable: boolean;
  readonly isChunked: boolean;
  /** Of the body. Null: not given; NaN: not a number. */
  readonly length: number | null;
}

/** @param text with the empty line at its end. @throws MalformedResponse */
const parseHead = (text: string): Head => {
  const [first = '', ...lines] = text.split(/\r?\n/).slice(0, -2);
  const [, minor, status] = /^HTTP\/1\.([01]) (\d{3})(?: |$)/.exec(first) ?? [];
  if (status === undefined) throw new MalformedResponse('the response isn’t HTTP/1.1');
  const headers = new Map<string, string>();
  for (const line of lines) {
    const colon = line.indexOf(':');
    if (colon < 1) throw new MalformedResponse('a header has no name');
    const name = line.slice(0, colon).toLowerCase();
    if (!headers.has(name)) headers.set(name, line.slice(colon + 1).trim());
  }
  const connection = headers.get('connection')?.toLowerCase() ?? '';
  const length = headers.get('content-length');
  return {
    bytes: Buffer.from(text, 'latin1'),
    status: Number(status),
    headers,
    isReusable: minor === '1' ? !connection.includes('close') : connection.includes('keep-alive'),
    isChunked: headers.get('transfer-encoding')?.toLowerCase().includes('chunked') === true,
    length: length === undefined ? null : Number(/^\d{1,15}$/.exec(length)?.[0]),
  };
};

/** Whether the first `length` bytes of a chunk begin with these. */
const startsWith = (chunk: Buffer, length: number, start: Buffer): boolean => {
  if (length < start.length) return false;
  for (let i = 0; i < start.length; i += 1) if (chunk[i] !== start[i]) return false;
  return true;
};

/** Servers of one kind mostly send the same headers within a second, with one of a few lengths. */
const recentHeads = new Map<string, Head>();
const MAX_RECENT_HEADS = 64;
let lastHead: Head | null = null;

const headOf = (text: string): Head => {
  const known = recentHeads.get(text);
  if (known !== undefined) return known;
  const head = parseHead(text);
  if (recentHeads.size >= MAX_RECENT_HEADS) recentHeads.clear();
  recentHeads.set(text, head);
  return head;
};

/** Reads the response to a GET request, piece by piece (RFC 9112). */
export class ResponseReader {
  status = 0;
  /** By lower-case name. Of repeated headers, the first. */
  headers = NO_HEADERS;
  /** Of the body. */
  bytes = 0;
  isDone = false;
  /** Whether the connection can carry another request afterwards. */
  isReusable = true;
  #head = '';
  #part: Part | null = null;
  #buffer: Buffer;
  readonly #isKept: boolean;
  readonly #maxBytes: number;

  /** @param buffer for the body; it is replaced if it is too small. Null: the body is only needed for a moment */
  constructor(buffer: Buffer | null, maxBytes: number) {
    this.#buffer = buffer ?? EMPTY;
    this.#isKept = buffer !== null;
    this.#maxBytes = maxBytes;
  }

  /** The body as far as it was read. It shares memory with the buffer. */
  get body(): Buffer {
    return this.#buffer.length === this.bytes ? this.#buffer : this.#buffer.subarray(0, this.bytes);
  }

  /** The memory that the body is in. */
  get buffer(): Buffer {
    return this.#buffer;
  }

  get hasBegun(): boolean {
    return this.#head !== '' || this.#part !== null;
  }

  get hasHead(): boolean {
    return this.#part !== null;
  }

  /**
   * Takes what has arrived. The memory of `chunk` may be reused afterwards.
   * @param length how many bytes of it
   * @throws MalformedResponse, LargeResponse
   */
  read(chunk: Buffer, length = chunk.length): void {
    let at = this.#part === null ? this.#readHead(chunk, length) : 0;
    while (at < length && !this.isDone) at = this.#readBody(chunk, at, length);
    if (at < length) this.isReusable = false; // nobody asked for more
  }

  /** The connection was closed. @returns whether the response is complete */
  end(): boolean {
    if (this.#part?.kind === 'until-end') this.isDone = true;
    return this.isDone;
  }

  #readHead(memory: Buffer, length: number): number {
    if (this.#head === '' && lastHead !== null && startsWith(memory, length, lastHead.bytes)) {
      this.#begin(lastHead);
      return lastHead.bytes.length;
    }
    const chunk = memory.subarray(0, length);
    const before = this.#head.length;
    const until = chunk.indexOf(HEAD_END_BYTES);
    this.#head += chunk.toString('latin1', 0, until === -1 ? chunk.length : until + HEAD_END_BYTES.length);
    const from = Math.max(0, before - 2);
    const found = HEAD_END.exec(this.#head.slice(from));
    if (found === null) {
      if (!this.#head.startsWith(START.slice(0, this.#head.length)))
        throw new MalformedResponse('the response isn’t HTTP/1.1');
      if (this.#head.length > MAX_HEAD_BYTES) throw new MalformedResponse('the headers don’t end');
      return chunk.length;
    }
    const end = from + found.index + found[0].length;
    const head = headOf(this.#head.slice(0, end));
    const at = end - before;
    if (Math.floor(head.status / 100) === 1) {
      this.#head = '';
      return at < chunk.length ? at + this.#readHead(chunk.subarray(at), length - at) : at;
    }
    lastHead = head;
    this.#begin(head);
    return at;
  }

  #begin(head: Head): void {
    this.status = head.status;
    this.headers = head.headers;
    this.isReusable = head.isReusable;
    this.#part = this.#firstPart(head);
  }

  #firstPart({ status, isChunked, length: left }: Head): Part {
    if (isChunked) return { kind: 'line', ends: 'size', text: '' };
    if (status === 204 || status === 304 || left === 0) this.isDone = true;
    if (left === null) {
      if (!this.isDone) this.isReusable = false;
      return { kind: 'until-end' };
    }
    if (Number.isNaN(left)) throw new MalformedResponse('its Content-Length isn’t a number');
    if (left > this.#maxBytes) throw new LargeResponse();
    this.#reserve(left);
    return { kind: 'data', left, isChunk: false };
  }

  #readBody(chunk: Buffer, at: number, length: number): number {
    const part = this.#part;
    if (part?.kind === 'line') return this.#readLine(part, chunk.subarray(0, length), at);
    const end = part?.kind === 'data' ? Math.min(length, at + part.left) : length;
    const count = end - at;
    if (this.bytes + count > this.#maxBytes) throw new LargeResponse();
    this.#reserve(this.bytes + count);
    if (count > FEW_BYTES) chunk.copy(this.#buffer, this.bytes, at, end);
    else for (let i = 0; i < count; i += 1) this.#buffer[this.bytes + i] = chunk[at + i] ?? 0;
    this.bytes += count;
    if (part?.kind === 'data') {
      part.left -= count;
      if (part.left === 0 && part.isChunk) this.#part = { kind: 'line', ends: 'data', text: '' };
      else if (part.left === 0) this.isDone = true;
    }
    return end;
  }

  #readLine(part: Extract<Part, { kind: 'line' }>, chunk: Buffer, at: number): number {
    const lineEnd = chunk.indexOf(LF, at);
    const end = lineEnd === -1 ? chunk.length : lineEnd;
    part.text += chunk.toString('latin1', at, end);
    if (part.text.length > MAX_HEAD_BYTES) throw new MalformedResponse('a line of the body doesn’t end');
    if (lineEnd === -1) return end;
    const text = part.text.charCodeAt(part.text.length - 1) === CR ? part.text.slice(0, -1) : part.text;
    this.#part = this.#partAfter(part.ends, text);
    return end + 1;
  }

  #partAfter(ends: 'size' | 'data' | 'trailer', text: string): Part {
    const line = (next: 'size' | 'trailer'): Part => ({ kind: 'line', ends: next, text: '' });
    if (ends === 'trailer') {
      if (text === '') this.isDone = true;
      return line('trailer');
    }
    if (ends === 'data') {
      if (text !== '') throw new MalformedResponse('a chunk is longer than it says');
      return line('size');
    }
    const size = /^([\da-fA-F]{1,12})(?:[\t ]*;.*)?$/.exec(text)?.[1];
    if (size === undefined) throw new MalformedResponse('a chunk has no size');
    const left = Number.parseInt(size, 16);
    return left === 0 ? line('trailer') : { kind: 'data', left, isChunk: true };
  }

  #reserve(bytes: number): void {
    if (bytes <= this.#buffer.length) return;
    const size = Math.max(bytes, this.bytes * 2);
    const larger = this.#isKept ? Buffer.allocUnsafeSlow(size + SLACK_BYTES) : Buffer.allocUnsafe(size);
    if (this.bytes > 0) this.#buffer.copy(larger, 0, 0, this.bytes);
    this.#buffer = larger;
  }
}
