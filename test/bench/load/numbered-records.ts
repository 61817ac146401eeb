const CONTENTS = 1000;

/** Generates and verifies the same record values as client.h. */
export class NumberedRecords {
  readonly #partitions: number;
  readonly #bytes: number;
  readonly #contents: Buffer;
  /** Number of the next record to be read, by partition. */
  readonly #next: number[];

  constructor(partitions: number, bytes: number) {
    this.#partitions = partitions;
    this.#bytes = bytes;
    this.#next = Array.from({ length: partitions }, (_, partition) => partition);
    this.#contents = Buffer.alloc(CONTENTS * bytes, 'x');
    let noise = 1;
    for (let i = 0; i < this.#contents.length; i++) {
      noise = (Math.imul(noise, 1664525) + 1013904223) | 0;
      if (i % 2 === 0) this.#contents[i] = noise >>> 24;
    }
  }

  partitionOf(number: number): number {
    return number % this.#partitions;
  }

  value(number: number): Buffer {
    return Buffer.from(this.#numbered(number));
  }

  /** Throws unless this is the next record of its partition. */
  expectNext(partition: number, value: Buffer | null): void {
    const number = this.#next[partition]!;
    this.#next[partition] = number + this.#partitions;
    if (!value?.equals(this.#numbered(number)))
      throw new Error('a record came back changed, duplicated or out of order');
  }

  #numbered(number: number): Buffer {
    const at = (number % CONTENTS) * this.#bytes;
    const value = this.#contents.subarray(at, at + this.#bytes);
    value.writeUInt32LE(number % 2 ** 32);
    value.writeUInt32LE(Math.floor(number / 2 ** 32), 4);
    return value;
  }
}
