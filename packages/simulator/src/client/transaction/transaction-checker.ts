import { batchBytes, decodeBatch, nextOffset } from '@moldau/records';
import { readTransactions } from '../../checks/transaction-log.ts';
import { fail } from '../../checks/violation.ts';
import type { TransactionHistory } from '../../history/transaction-history.ts';
import { decodeValue } from '../record-value.ts';

/** The contents of a partition after all producers have stopped. */
interface Contents {
  /** The identifying numbers in the values of the committed records, in order. */
  readonly numbers: readonly number[];
  readonly end: number;
}

export interface Reading {
  readonly position: number;
  readonly numbers: readonly number[];
}

/** Compares the logs of a topic with the results that its producers and consumers saw. */
export class TransactionChecker {
  readonly #ownEnd = { name: 'X5 a transaction has one epoch, and its own end', compared: 0 };
  readonly #asRead = { name: 'X2 readers of committed records see those that count', compared: 0 };
  readonly #history: TransactionHistory;
  readonly #hasOwnEpochs: (transactionalId: string) => boolean;
  #contents: readonly Contents[] = [];

  /** `hasOwnEpochs` returns whether a transactional id gets a new producer epoch for each transaction (KIP-890). */
  constructor(history: TransactionHistory, hasOwnEpochs: (transactionalId: string) => boolean) {
    this.#history = history;
    this.#hasOwnEpochs = hasOwnEpochs;
  }

  get checks(): readonly { readonly name: string; readonly compared: number }[] {
    return [...this.#history.checks, this.#ownEnd, this.#asRead];
  }

  /** Parses the log of each partition for `haveRead` and `check`. All producers must have stopped. */
  take(logs: readonly Buffer[]): void {
    this.#contents = logs.map((log, partition) => this.#contentsOf(log, partition));
  }

  /** Whether the readers have reached the end of every partition. */
  haveRead(readings: readonly Reading[]): boolean {
    return this.#contents.every(({ end }, partition) => readings[partition]!.position >= end);
  }

  /** Throws if the clients' results contradict the logs. `offsets` maps each transactional id to its group's offset. */
  check(readings: readonly Reading[], offsets: ReadonlyMap<string, number>): void {
    this.#history.check(
      this.#contents.map(({ numbers }) => numbers),
      offsets,
    );
    for (const [partition, { numbers }] of this.#contents.entries()) {
      const read = readings[partition]!.numbers;
      this.#asRead.compared += numbers.length;
      const index = Array.from({ length: Math.max(numbers.length, read.length) }, (_, i) => i).find(
        (i) => numbers[i] !== read[i],
      );
      if (index === undefined) continue;
      const what = `partition ${partition} has the committed record ${numbers[index]} where the consumer read ${read[index]}`;
      fail(this.#asRead, what);
    }
  }

  #contentsOf(log: Buffer, partition: number): Contents {
    const numbersIn = (at: number) => decodeBatch(log, at).map(({ value }) => decodeValue(value));
    const { counted, problem } = readTransactions(log, (at) => {
      this.#ownEnd.compared++;
      return this.#hasOwnEpochs(this.#history.writerOf(numbersIn(at)[0]!)!.transactionalId);
    });
    if (problem !== undefined) fail(this.#ownEnd, `in partition ${partition} ${problem}`);
    let end = 0;
    for (let at = 0; at < log.length; at += batchBytes(log, at)) end = nextOffset(log, at);
    return { numbers: counted.flatMap(numbersIn), end };
  }
}
