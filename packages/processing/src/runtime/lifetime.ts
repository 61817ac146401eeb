import { MoldauError } from '@moldau/client';
import { CLOSE_TIMEOUT_MS, type LibraryClient } from '@moldau/client/internal';
import { runAfter, type Timer } from '@moldau/core';

export const LEAVE_TIMEOUT_MS = 3000;

/** Ends the run of a topology or a connector when its signal aborts, its client closes, or a part of it fails. */
export class Lifetime {
  readonly #client: LibraryClient;
  readonly #name: string;
  readonly #ending = new AbortController();
  readonly #abandoned = new AbortController();
  readonly #deadlines: Timer[] = [];
  readonly #ended = Promise.withResolvers<void>();
  #failure: { readonly error: unknown } | undefined;
  /** Aborts when the run begins to end. */
  readonly ending: AbortSignal = this.#ending.signal;
  /** Aborts when the run no longer waits for its last commit. */
  readonly abandoned: AbortSignal = this.#abandoned.signal;
  isRunning = true;

  constructor(client: LibraryClient, name: string) {
    this.#client = client;
    this.#name = name;
  }

  get failure(): { readonly error: unknown } | undefined {
    return this.#failure;
  }

  /** Waits for `work`, and then rejects with the first failure, if there was one. */
  async run(signal: AbortSignal | undefined, work: () => Promise<void>): Promise<void> {
    const end = () => this.#end(CLOSE_TIMEOUT_MS);
    signal?.addEventListener('abort', end);
    this.#client.runs.add(this);
    try {
      if (!signal?.aborted) await work();
    } finally {
      this.isRunning = false;
      for (const deadline of this.#deadlines) deadline.cancel();
      this.#client.runs.delete(this);
      signal?.removeEventListener('abort', end);
      this.#ended.resolve();
    }
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  /** Called when the client closes. The caller of `run` receives any error. */
  close({ timeoutMs }: { readonly timeoutMs: number }): Promise<void> {
    this.#end(timeoutMs);
    return this.#ended.promise;
  }

  readonly fail = (error: unknown): void => {
    const { aborted, reason } = this.ending;
    if (!aborted || error !== reason) this.#failure ??= { error };
    this.#end(CLOSE_TIMEOUT_MS);
  };

  #end(timeoutMs: number): void {
    if (!this.isRunning) return;
    this.#ending.abort();
    const abandon = () => {
      const what = `'${this.#name}' has ended before its last transaction was confirmed`;
      const hint = 'its output and offsets are committed or aborted together, so the next run continues correctly';
      this.#abandoned.abort(new MoldauError('REQUEST_TIMED_OUT', what, { hint, isLocal: true }));
    };
    this.#deadlines.push(runAfter(this.#client.ports, timeoutMs, abandon));
  }
}
