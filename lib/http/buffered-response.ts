/**
 * A response whose whole body is in memory, in parts that aren't copied. Creating and reading the stream of an ordinary
 * one takes longer than a small query, so this one gets a stream only if somebody asks for it.
 */
export class BufferedResponse extends Response {
  readonly parts: readonly Uint8Array[];
  #streamed: Response | null = null;

  constructor(parts: readonly Uint8Array[], headers: Readonly<Record<string, string>>, status = 200) {
    const length = parts.reduce((sum, part) => sum + part.length, 0);
    super(null, { status, headers: { ...headers, 'content-length': String(length) } });
    this.parts = parts;
  }

  override get body(): Response['body'] {
    return this.#stream().body;
  }

  override arrayBuffer(): Promise<ArrayBuffer> {
    return this.#stream().arrayBuffer();
  }

  override text(): Promise<string> {
    return this.#stream().text();
  }

  override json(): Promise<unknown> {
    return this.#stream().json();
  }

  override clone(): BufferedResponse {
    return new BufferedResponse(this.parts, Object.fromEntries(this.headers), this.status);
  }

  #stream(): Response {
    const { parts } = this;
    return (this.#streamed ??= new Response(
      new ReadableStream({
        start: (controller) => {
          for (const part of parts) controller.enqueue(part);
          controller.close();
        },
      }),
    ));
  }
}
