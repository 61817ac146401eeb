import type { HandlerContext } from './run-options.ts';

/** What an attempt needs of its run. */
export interface AttemptWatcher<Work> {
  /** Called when a handler first reads its signal. Until then the run does not track the attempt. */
  watch(attempt: Attempt<Work>): void;
}

/** One call of a handler. The signal is created on demand, because that costs more than handling a small record. */
export class Attempt<Work> implements HandlerContext {
  readonly attempt: number;
  readonly isLastAttempt: boolean;
  readonly #work: Work;
  #watcher: AttemptWatcher<Work> | undefined;
  #controller: AbortController | undefined;

  constructor(attempt: number, isLastAttempt: boolean, work: Work, watcher: AttemptWatcher<Work>) {
    this.attempt = attempt;
    this.isLastAttempt = isLastAttempt;
    this.#work = work;
    this.#watcher = watcher;
  }

  get signal(): AbortSignal {
    if (this.#controller === undefined) {
      this.#controller = new AbortController();
      this.#watcher?.watch(this);
    }
    return this.#controller.signal;
  }

  // The following are static, so that handlers do not find them on their context.

  static workOf<Work>(attempt: Attempt<Work>): Work {
    return attempt.#work;
  }

  static abort<Work>(attempt: Attempt<Work>, reason: Error): void {
    attempt.#controller ??= new AbortController();
    attempt.#controller.abort(reason);
  }

  /** Marks the attempt as ended. Returns its signal, if that was ever read or aborted. */
  static end<Work>(attempt: Attempt<Work>): AbortSignal | undefined {
    attempt.#watcher = undefined;
    return attempt.#controller?.signal;
  }
}
