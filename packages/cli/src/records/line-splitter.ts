const NEWLINE = 10;

/** Splits a byte stream at each `\n`. The lines may share memory with the chunks. */
export class LineSplitter {
  /** The pieces of the current, incomplete line. */
  #begun: Buffer[] = [];

  /** Returns the lines that end in this chunk. */
  take(chunk: Buffer): Buffer[] {
    const lines: Buffer[] = [];
    let start = 0;
    for (let end = chunk.indexOf(NEWLINE); end >= 0; end = chunk.indexOf(NEWLINE, start)) {
      lines.push(this.#complete(chunk.subarray(start, end)));
      start = end + 1;
    }
    if (start < chunk.length) this.#begun.push(chunk.subarray(start));
    return lines;
  }

  /** Returns the last line if it has no `\n`. */
  end(): Buffer[] {
    return this.#begun.length === 0 ? [] : [this.#complete(Buffer.alloc(0))];
  }

  #complete(last: Buffer): Buffer {
    if (this.#begun.length === 0) return last;
    const line = Buffer.concat([...this.#begun, last]);
    this.#begun = [];
    return line;
  }
}
