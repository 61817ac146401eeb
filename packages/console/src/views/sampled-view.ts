import type { Cluster } from '@moldau/client';
import type { Failure } from '@moldau/operations';
import { HttpError, toHttpError } from '@moldau/operations';
import type { Looking } from '../api/route.ts';
import type { ConsoleNode } from '../console-node.ts';
import { connectAs } from '../forwarding.ts';
import { perNode } from '../per-node.ts';
import { pause, turnsOf, whenAborted } from '../turns.ts';
import type { Visitor } from '../visitor.ts';
import type { View, ViewNews } from './view.ts';

export interface Sampled<Row> extends Pick<View, 'name' | 'needs'> {
  /** From the end of one look to the next. */
  readonly everyMs: number;
  /** Throws an HttpError for a visitor that may not see it. */
  readonly admit?: (visitor: Visitor) => void;
  readonly keyOf: (row: Row) => string;
  readonly rows: (looking: Looking) => Promise<readonly Row[]>;
}

type Tell = (news: ViewNews) => void;

/** A view of what can be asked for again and again. Visitors that see the same share each look, and nobody looks for nobody. */
export function sampledView<Row>(sampled: Sampled<Row>): View {
  const samplersOf = perNode((_: ConsoleNode) => new Map<string, Sampler<Row>>());
  return {
    name: sampled.name,
    needs: sampled.needs,
    follow({ node, visitor, signal }, _argument, tell) {
      sampled.admit?.(visitor);
      const samplers = samplersOf(node);
      const key = `${visitor.key} ${visitor.calledHost}`;
      const sampler = samplers.get(key) ?? new Sampler(sampled, node, visitor);
      samplers.set(key, sampler);
      sampler.join(tell);
      whenAborted(signal, () => sampler.leave(tell) && samplers.delete(key));
    },
  };
}

class Sampler<Row> {
  readonly #sampled: Sampled<Row>;
  readonly #node: ConsoleNode;
  readonly #followers = new Set<Tell>();
  readonly #ending = new AbortController();
  #cluster: Cluster | undefined;
  /** Undefined before the first look. */
  #rows: readonly Row[] | undefined;
  #byKey = new Map<string, Row>();
  #error: Failure | undefined;

  constructor(sampled: Sampled<Row>, node: ConsoleNode, visitor: Visitor) {
    this.#sampled = sampled;
    this.#node = node;
    const connect = () => (this.#cluster ??= connectAs(node, visitor));
    void this.#run({
      node,
      visitor,
      get cluster() {
        return connect();
      },
    });
  }

  join(tell: Tell): void {
    this.#followers.add(tell);
    if (this.#rows !== undefined)
      tell({ set: this.#rows, gone: [], first: true, ...(this.#error && { error: this.#error }) });
  }

  /** True for the last one. */
  leave(tell: Tell): boolean {
    this.#followers.delete(tell);
    if (this.#followers.size > 0) return false;
    this.#ending.abort();
    void this.#cluster?.close({ timeoutMs: 0 });
    return true;
  }

  async #run(looking: Looking): Promise<void> {
    const { signal } = this.#ending;
    await turnsOf(this.#node).next();
    for (; !signal.aborted; await pause(this.#node, this.#sampled.everyMs, signal)) {
      try {
        await this.#compare(await this.#sampled.rows(looking));
      } catch (error) {
        if (!signal.aborted) this.#fail(error);
      }
    }
  }

  async #compare(rows: readonly Row[]): Promise<void> {
    if (rows === this.#rows && this.#error === undefined) return;
    const turns = turnsOf(this.#node);
    const byKey = new Map<string, Row>();
    const set: Row[] = [];
    const gone: string[] = [];
    await turns.each(rows, (row) => {
      const key = this.#sampled.keyOf(row);
      const former = this.#byKey.get(key);
      byKey.set(key, row);
      if (former === undefined || (former !== row && JSON.stringify(former) !== JSON.stringify(row))) set.push(row);
    });
    await turns.each(this.#byKey.keys(), (key) => byKey.has(key) || gone.push(key));
    const isFirst = this.#rows === undefined;
    const isNews = isFirst || set.length + gone.length > 0 || this.#error !== undefined;
    [this.#rows, this.#byKey, this.#error] = [rows, byKey, undefined];
    if (isNews) this.#tell({ set, gone, ...(isFirst && { first: true }) });
  }

  #fail(thrown: unknown): void {
    const known = toHttpError(thrown);
    const { failure: error } =
      known ?? new HttpError(500, 'UNKNOWN_SERVER_ERROR', 'the view has failed', '', 'see the log of the node');
    if (error.what === this.#error?.what) return;
    if (known === undefined)
      this.#node.logger.error('a view of the console failed', { reason: (thrown as Error).stack });
    const isFirst = this.#rows === undefined;
    [this.#rows, this.#error] = [this.#rows ?? [], error];
    this.#tell({ set: [], gone: [], ...(isFirst && { first: true }), error });
  }

  #tell(news: ViewNews): void {
    for (const tell of this.#followers) tell(news);
  }
}
