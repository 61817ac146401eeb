import type { ShareOperation, ShareResult } from '@moldau/coordinator';
import {
  type DeadlineScheduler,
  type Expiring,
  type Instant,
  type IterationTask,
  instantAfter,
  type WheelEntry,
} from '@moldau/core';

/** One share-partition's side of the calls to the coordinator. */
export interface StateClient {
  /** Called again without `completed` if the outcome of a call is unknown. */
  nextOperation(now: Instant): ShareOperation | undefined;
  completed(result: ShareResult): void;
}

export interface StateWriterOptions {
  readonly scheduler: Pick<DeadlineScheduler, 'now' | 'at' | 'cancel' | 'atIterationEnd'>;
  /** `done` receives undefined if the outcome is unknown. */
  call(operations: readonly ShareOperation[], done: (results: readonly ShareResult[] | undefined) => void): void;
  written(durationMs: number): void;
}

/** The longest time that a change waits for a call if no client waits for it. */
const LINGER_MS = 90;
const RETRY_MS = 100;
/** Limits the size of a call and its response, in ranges. An opened state is assumed to be large. */
const RANGES_MAX = 64_000;
const RANGES_PER_OPEN = 2000;

/** Makes one group's calls to its coordinator. One is in flight at a time, and the next gathers all that is due by then. */
export class StateWriter implements IterationTask, Expiring {
  readonly #options: StateWriterOptions;
  #due = new Set<StateClient>();
  #state: 'idle' | 'calling' | 'backing-off' = 'idle';
  #isUrgent = false;
  #timer: WheelEntry | undefined;

  constructor(options: StateWriterOptions) {
    this.#options = options;
  }

  schedule(client: StateClient, isUrgent: boolean): void {
    this.#due.add(client);
    this.#isUrgent ||= isUrgent;
    this.#plan();
  }

  onIterationEnd(): void {
    if (this.#state === 'idle') this.#call();
  }

  expired(): void {
    this.#timer = undefined;
    this.#call();
  }

  #plan(): void {
    const { scheduler } = this.#options;
    if (this.#state !== 'idle' || this.#due.size === 0) return;
    if (this.#isUrgent) scheduler.atIterationEnd(this);
    else this.#timer ??= scheduler.at(instantAfter(scheduler.now(), LINGER_MS), this);
  }

  #call(): void {
    const { scheduler, call, written } = this.#options;
    if (this.#timer !== undefined) scheduler.cancel(this.#timer);
    this.#timer = undefined;
    const began = scheduler.now();
    const { clients, operations } = this.#takeOperations(began);
    this.#isUrgent = this.#due.size > 0;
    this.#state = operations.length > 0 ? 'calling' : 'idle';
    if (operations.length === 0) return;
    call(operations, (results) => {
      if (results?.length !== operations.length) {
        this.#due = new Set([...clients, ...this.#due]);
        this.#state = 'backing-off';
        this.#timer = scheduler.at(instantAfter(scheduler.now(), RETRY_MS), this);
        return;
      }
      if (operations.some(({ write }) => write !== undefined)) written(scheduler.now() - began);
      for (const [index, client] of clients.entries()) client.completed(results[index]!);
      this.#state = 'idle';
      this.#plan();
    });
  }

  #takeOperations(now: Instant): { clients: StateClient[]; operations: ShareOperation[] } {
    const clients: StateClient[] = [];
    const operations: ShareOperation[] = [];
    let ranges = 0;
    for (const client of this.#due) {
      if (ranges >= RANGES_MAX) break;
      this.#due.delete(client);
      const operation = client.nextOperation(now);
      if (operation === undefined) continue;
      clients.push(client);
      operations.push(operation);
      ranges += operation.open ? RANGES_PER_OPEN : (operation.write?.ranges.length ?? 0);
    }
    return { clients, operations };
  }
}
