import { AsyncLocalStorage } from 'node:async_hooks';
import type { Claim } from './transaction.ts';

const scopes = new AsyncLocalStorage<TransactionScope>();

/**
 * The async context of the callback of `producer.transaction`. A consumer uses it to find which transaction is calling.
 */
export class TransactionScope {
  readonly claims: readonly Claim[];
  readonly #interruption = new AbortController();
  private isRunning = true;

  constructor(claims: readonly Claim[]) {
    this.claims = claims;
  }

  /** The scope of the calling code. It is undefined outside a transaction's callback, and once that has returned. */
  static get current(): TransactionScope | undefined {
    const scope = scopes.getStore();
    return scope?.isRunning ? scope : undefined;
  }

  /** Aborts if the transaction fails, for example by a timeout, while its callback is still running. */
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
