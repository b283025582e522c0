/** Room for a body that grows slowly, as a share of its size. */
const SLACK = 1 / 16;
const NONE = Buffer.alloc(0);

/** A copy of the last body of a target. The next one takes the same memory, so that steady scraping leaves no garbage. */
export class KeptBody {
  /** The body, and then unused space. */
  memory = NONE;
  length = 0;

  /** Only valid until it is replaced. */
  get bytes(): Uint8Array {
    return this.memory.subarray(0, this.length);
  }

  replace(body: Uint8Array): void {
    const { length } = body;
    if (length > this.memory.length || length < this.memory.length / 2)
      this.memory = Buffer.allocUnsafeSlow(length + Math.floor(length * SLACK));
    this.memory.set(body);
    this.length = length;
  }
}
