import type { FinalRead, HistoryCheck, Read, Send } from './client-history.ts';

/** P28: a record that was definitively rejected is never read. */
export class RejectedIsNeverRead implements HistoryCheck {
  readonly name = 'P28 a refused record stays away';
  compared = 0;
  readonly #rejected = new Set<number>();

  rejected(send: Send): undefined {
    this.#rejected.add(send.number);
  }

  read({ send }: Read): string | undefined {
    return this.#checkAbsent(send);
  }

  finalRead({ records }: FinalRead): string | undefined {
    for (const { send } of records) {
      const problem = this.#checkAbsent(send);
      if (problem !== undefined) return problem;
    }
    return undefined;
  }

  #checkAbsent(send: Send): string | undefined {
    this.compared++;
    return this.#rejected.has(send.number) ? `record ${send.number} was rejected but later read` : undefined;
  }
}
