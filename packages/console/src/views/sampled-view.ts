import type { Cluster } from '@moldau/client';
import { getOrCreate } from '@moldau/core';
import type { Failure } from '@moldau/operations';
import { HttpError, toHttpError } from '@moldau/operations';
import type { UserContext } from '../api/route.ts';
import type { ConsoleNode } from '../console-node.ts';
import type { ConsoleUser } from '../console-user.ts';
import { connectAs } from '../forwarding.ts';
import { perNode } from '../per-node.ts';
import { sleepAtMost, slicerOf, whenAborted } from '../time-slicer.ts';
import type { View, ViewUpdate } from './view.ts';

export interface Sampled<Row> extends Pick<View, 'name' | 'needs'> {
  /** The pause between the end of one sample and the start of the next. */
  readonly everyMs: number;
  /** Throws an HttpError if the user may not see the view. */
  readonly admit?: (user: ConsoleUser) => void;
  readonly keyOf: (row: Row) => string;
  readonly rows: (context: UserContext) => Promise<readonly Row[] | Sample<Row>>;
}

interface Sample<Row> {
  readonly rows: readonly Row[];
  /** The nodes whose rows are missing. */
  readonly silent: readonly number[];
}

type Notify = (update: ViewUpdate) => void;

/**
 * Creates a view that polls for its rows. Users with the same permissions share each sample, and polling stops without
 * subscribers.
 */
export function sampledView<Row>(sampled: Sampled<Row>): View {
  const samplersOf = perNode((_: ConsoleNode) => new Map<string, Sampler<Row>>());
  return {
    name: sampled.name,
    needs: sampled.needs,
    follow({ node, user, signal }, _argument, notify) {
      sampled.admit?.(user);
      const samplers = samplersOf(node);
      const key = `${user.key} ${user.calledHost}`;
      const sampler = getOrCreate(samplers, key, () => new Sampler(sampled, node, user));
      sampler.join(notify);
      whenAborted(signal, () => sampler.leave(notify) && samplers.delete(key));
    },
  };
}

class Sampler<Row> {
  readonly #sampled: Sampled<Row>;
  readonly #node: ConsoleNode;
  readonly #subscribers = new Set<Notify>();
  readonly #ending = new AbortController();
  #cluster: Cluster | undefined;
  /** Undefined before the first sample. */
  #rows: readonly Row[] | undefined;
  #byKey = new Map<string, Row>();
  #silent: readonly number[] = [];
  #error: Failure | undefined;

  constructor(sampled: Sampled<Row>, node: ConsoleNode, user: ConsoleUser) {
    this.#sampled = sampled;
    this.#node = node;
    const connect = () => (this.#cluster ??= connectAs(node, user));
    void this.#run({
      node,
      user,
      get cluster() {
        return connect();
      },
    });
  }

  join(notify: Notify): void {
    this.#subscribers.add(notify);
    if (this.#rows !== undefined)
      notify(this.#withSilent({ set: this.#rows, gone: [], first: true, ...(this.#error && { error: this.#error }) }));
  }

  /** Returns true if that was the last subscriber. */
  leave(notify: Notify): boolean {
    this.#subscribers.delete(notify);
    if (this.#subscribers.size > 0) return false;
    this.#ending.abort();
    void this.#cluster?.close({ timeoutMs: 0 });
    return true;
  }

  async #run(context: UserContext): Promise<void> {
    const { signal } = this.#ending;
    await slicerOf(this.#node).next();
    for (; !signal.aborted; await sleepAtMost(this.#node, this.#sampled.everyMs, signal)) {
      try {
        const sample = await this.#sampled.rows(context);
        await this.#compare('rows' in sample ? sample : { rows: sample, silent: [] });
      } catch (error) {
        if (!signal.aborted) this.#fail(error);
      }
    }
  }

  async #compare({ rows, silent }: Sample<Row>): Promise<void> {
    const hasOtherState = this.#error !== undefined || silent.join() !== this.#silent.join();
    if (rows === this.#rows && !hasOtherState) return;
    const slicer = slicerOf(this.#node);
    const byKey = new Map<string, Row>();
    const set: Row[] = [];
    const gone: string[] = [];
    await slicer.each(rows, (row) => {
      const key = this.#sampled.keyOf(row);
      const previous = this.#byKey.get(key);
      byKey.set(key, row);
      if (previous === undefined || (previous !== row && JSON.stringify(previous) !== JSON.stringify(row)))
        set.push(row);
    });
    await slicer.each(this.#byKey.keys(), (key) => byKey.has(key) || gone.push(key));
    const isFirst = this.#rows === undefined;
    const isNews = isFirst || set.length + gone.length > 0 || hasOtherState;
    [this.#rows, this.#byKey, this.#silent, this.#error] = [rows, byKey, silent, undefined];
    if (isNews) this.#notify({ set, gone, ...(isFirst && { first: true }) });
  }

  #fail(thrown: unknown): void {
    const known = toHttpError(thrown);
    const { failure: error } =
      known ??
      new HttpError(500, 'UNKNOWN_SERVER_ERROR', 'the console could not refresh its data', '', 'see the node log');
    if (error.what === this.#error?.what) return;
    if (known === undefined)
      this.#node.logger.error('the console could not refresh its data', {
        view: this.#sampled.name,
        reason: (thrown as Error).stack,
      });
    const isFirst = this.#rows === undefined;
    [this.#rows, this.#error] = [this.#rows ?? [], error];
    this.#notify({ set: [], gone: [], ...(isFirst && { first: true }), error });
  }

  #notify(update: ViewUpdate): void {
    for (const notify of this.#subscribers) notify(this.#withSilent(update));
  }

  #withSilent(update: ViewUpdate): ViewUpdate {
    return this.#silent.length === 0 ? update : { ...update, silent: this.#silent };
  }
}
