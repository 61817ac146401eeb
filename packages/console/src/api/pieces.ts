/** An answer that is not one small JSON value. The pieces are written as they come, each when the visitor has read the last. */
export class Pieces {
  readonly headers: Readonly<Record<string, string>>;
  readonly pieces: AsyncIterable<string | Uint8Array>;

  /** What `pieces` throws before the first becomes the answer. */
  constructor(headers: Readonly<Record<string, string>>, pieces: AsyncIterable<string | Uint8Array>) {
    this.headers = headers;
    this.pieces = pieces;
  }
}
