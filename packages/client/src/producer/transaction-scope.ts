import { AsyncLocalStorage } from 'node:async_hooks';
import type { Claim } from './transaction.ts';

const scopes = new AsyncLocalStorage<TransactionScope>();

/** Lets a consumer recognize the calls that come from the function of a transaction. */
export class TransactionScope {
  readonly claims: readonly Claim[];
  readonly #interruption = new AbortController();
  private isRunning = true;

  constructor(claims: readonly Claim[]) {
    this.claims = claims;
  }

  /** The scope of the calling code. Background work that outlives the function has none. */
  static get current(): TransactionScope | undefined {
    const scope = scopes.getStore();
    return scope?.isRunning ? scope : undefined;
  }

  /** Aborts when the transaction is rejected while its function is still running. */
  get interrupted(): AbortSignal {
    return this.#interruption.signal;
  }

  interrupt(error: Error): void {
    if (this.isRunning) this.#interruption.abort(error);
  }

  async run<Result>(work: () => Promise<Result> | Result): Promise<Result> {
    try {
      return await scopes.run(this, work);
    } finally {
      this.isRunning = false;
    }
  }
}
