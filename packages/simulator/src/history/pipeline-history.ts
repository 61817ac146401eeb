import { fail } from '../checks/violation.ts';

/** What a transaction writes for one input record: once to the output topic, and once more to the partition `copiedTo`. */
export interface Output {
  /** The partition of the input record. */
  readonly partition: number;
  /** The sequence number of the input record within its partition. */
  readonly sequence: number;
  /** A partition that was created during the run, as `topic-partition`. */
  readonly copiedTo: string | undefined;
}

/** Compares what read_committed consumers see of a consume-transform-produce loop with the input of the loop. */
export class PipelineHistory {
  readonly #exactlyOnce = { name: 'X11 the output of the SDK loop equals its input', compared: 0 };
  readonly #atomic = { name: 'X12 a transaction is atomic in new partitions', compared: 0 };
  /** For each input partition, the number of records that were sent. */
  readonly #sent: number[];
  /** For each input partition, the number of records whose output was read. */
  readonly #read: number[];
  readonly #outputs: Output[] = [];

  constructor(partitions: number) {
    this.#sent = new Array(partitions).fill(0);
    this.#read = new Array(partitions).fill(0);
  }

  get checks(): readonly { readonly name: string; readonly compared: number }[] {
    return [this.#exactlyOnce, this.#atomic];
  }

  /** Whether a committed transaction has written to a partition that was created during the run. */
  get hasCopies(): boolean {
    return this.#outputs.some(({ copiedTo }) => copiedTo !== undefined);
  }

  /** Returns the sequence number for the next input record of the partition. */
  nextInput(partition: number): number {
    return this.#sent[partition]!++;
  }

  /** Checks the next committed record of the output topic. Throws if input was skipped, repeated or reordered. */
  readOutput(output: Output): void {
    const { partition, sequence } = output;
    const expected = this.#read[partition]!++;
    this.#exactlyOnce.compared++;
    this.#outputs.push(output);
    if (sequence === expected) return;
    const verb = sequence < expected ? 'repeats' : 'skips to';
    const what = `the output ${verb} record ${sequence} of input partition ${partition} where record ${expected} is next`;
    fail(this.#exactlyOnce, what);
  }

  /** Describes input that has no output yet, or returns undefined. */
  get backlog(): string | undefined {
    const partition = this.#sent.findIndex((sent, index) => this.#read[index] !== sent);
    if (partition < 0) return undefined;
    return `the output has ${this.#read[partition]} of ${this.#sent[partition]} records of input partition ${partition}`;
  }

  /** Throws unless `copies`, the committed records of the partition `name`, match the outputs with that `copiedTo`. */
  checkCopies(name: string, copies: readonly Output[]): void {
    // Transactions of different members may interleave differently in two partitions.
    const describe = (outputs: readonly Output[]) =>
      outputs
        .toSorted((a, b) => a.partition - b.partition)
        .map(({ partition, sequence }) => `${partition}:${sequence}`);
    const expected = describe(this.#outputs.filter(({ copiedTo }) => copiedTo === name));
    const found = describe(copies);
    this.#atomic.compared += expected.length;
    for (let index = 0; index < Math.max(expected.length, found.length); index++) {
      if (expected[index] === found[index]) continue;
      const what = `${name} has the copy of input ${found[index] ?? 'none'} where that of ${expected[index] ?? 'none'} belongs`;
      fail(this.#atomic, what);
    }
  }
}
