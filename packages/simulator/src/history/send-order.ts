import type { FinalRead, HistoryCheck, Send } from './client-history.ts';

/**
 * I2, P20: the records of an idempotent producer appear in send order, and a record sent after another was acknowledged
 * has a higher offset.
 */
export class SendOrder implements HistoryCheck {
  readonly name = 'I2 P20 order of sends';
  compared = 0;
  /** The largest acknowledged offset of each partition. */
  readonly #acknowledgedTo: number[] = [];
  /** For each send, the value of `acknowledgedTo` when it was sent. */
  readonly #floors: number[] = [];

  sent(send: Send): undefined {
    this.#floors[send.number] = this.#acknowledgedTo[send.partition] ?? -1;
  }

  acknowledged(send: Send, offset: number): string | undefined {
    if (offset < 0 || send.acks !== 'all') return undefined;
    this.#acknowledgedTo[send.partition] = Math.max(this.#acknowledgedTo[send.partition] ?? -1, offset);
    return this.#checkAboveFloor(send, offset);
  }

  finalRead({ partition, records }: FinalRead): string | undefined {
    const lastOf = new Map<number, number>();
    for (const { send, offset } of records) {
      const last = lastOf.get(send.producer) ?? -1;
      lastOf.set(send.producer, send.number);
      if (send.idempotent && send.number < last)
        return `producer ${send.producer} sent record ${send.number} before ${last}, which precedes it in partition ${partition}`;
      const problem = this.#checkAboveFloor(send, offset);
      if (problem !== undefined) return problem;
    }
    return undefined;
  }

  #checkAboveFloor(send: Send, offset: number): string | undefined {
    this.compared++;
    const floor = this.#floors[send.number] ?? -1;
    if (offset > floor) return undefined;
    return `record ${send.number} is at offset ${offset}, though ${floor} was acknowledged before it was sent`;
  }
}
