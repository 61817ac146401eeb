import { minOf } from '@moldau/core';
import { END_OF_TIME, type Progress } from '../topology/item.ts';

interface Sender {
  /** The watermark that it has reported. */
  own: number;
  /** Its own watermark, or the higher one that the others had when it last reported being idle. */
  effective: number;
  heldBy: string;
  readUpTo: number;
  /** Set from its report of being idle until that is passed on. */
  idleUpTo: number | undefined;
}

/**
 * The minimum of the watermarks of a merge's inputs or a repartition's senders. An idle sender does not leave the
 * minimum. Each of its reports lifts it to the others, so one that crashes or restores holds the watermark back at once.
 */
export class Watermarks {
  readonly #senders: readonly Sender[];

  constructor(senders: readonly Pick<Progress, 'watermark' | 'heldBy'>[]) {
    this.#senders = senders.map(({ watermark: own, heldBy }) => ({
      own,
      effective: own,
      heldBy,
      idleUpTo: undefined,
      readUpTo: 0,
    }));
  }

  get own(): number[] {
    return this.#senders.map(({ own }) => own);
  }

  get watermark(): number {
    return this.#slowest.effective;
  }

  /** The watermark that a sender has reported. */
  of(index: number): number {
    return this.#senders[index]!.own;
  }

  /** Notes that a sender has at least this watermark. */
  raise(index: number, watermark: number): void {
    const sender = this.#senders[index]!;
    sender.own = Math.max(sender.own, watermark);
    sender.effective = Math.max(sender.effective, watermark);
  }

  /** Notes the watermark of a sender's record, which ends its idleness. */
  record(index: number, watermark: number): void {
    const sender = this.#senders[index]!;
    sender.own = sender.effective = watermark;
    sender.idleUpTo = undefined;
  }

  report(index: number, { watermark, heldBy, idleUpTo, readUpTo }: Progress): void {
    const sender = this.#senders[index]!;
    if (watermark < sender.own) this.record(index, watermark);
    sender.own = watermark;
    sender.heldBy = heldBy;
    sender.readUpTo = readUpTo;
    sender.idleUpTo = idleUpTo ?? sender.idleUpTo;
    const lifted = idleUpTo === undefined ? sender.effective : Math.min(idleUpTo, this.#highest);
    sender.effective = Math.max(watermark, lifted);
  }

  /** Returns the combined progress. It is idle once each time that all senders have reported being idle. */
  takeProgress(): Progress {
    const { effective: watermark, heldBy } = this.#slowest;
    const readUpTo = minOf(this.#senders.map((sender) => sender.readUpTo));
    const limits = this.#senders.map(({ own, idleUpTo }) => (own === END_OF_TIME ? own : idleUpTo));
    if (limits.includes(undefined)) return { watermark, heldBy, readUpTo, idleUpTo: undefined };
    for (const sender of this.#senders) sender.idleUpTo = undefined;
    return { watermark, heldBy, readUpTo, idleUpTo: minOf(limits as number[]) };
  }

  /** Each report of an idle sender needs it, so it allocates nothing. */
  get #highest(): number {
    let highest = Number.NEGATIVE_INFINITY;
    for (const { own } of this.#senders) if (own > highest && own < END_OF_TIME) highest = own;
    return highest;
  }

  /** On a tie it is the sender to which the others were lifted. */
  get #slowest(): Sender {
    let slowest = this.#senders[0]!;
    for (const sender of this.#senders)
      if ((sender.effective - slowest.effective || slowest.own - sender.own) < 0) slowest = sender;
    return slowest;
  }
}
