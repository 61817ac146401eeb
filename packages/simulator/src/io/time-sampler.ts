import { type Profiler, Session } from 'node:inspector';
import type { TimeShares } from '../run/time-shares.ts';

const INTERVAL_US = 10_000;
const PACKAGE = /\/(?:packages|node_modules)\/((?:@[^/]+\/)?[^/]+)\/(?!.*\/node_modules\/)/;
/** V8's names for samples in which no JavaScript runs. */
const IDLE: ReadonlySet<string> = new Set(['(idle)', '(program)', '(root)']);

/** Samples this thread's stack every ten milliseconds and attributes the time to packages. */
export class TimeSampler {
  readonly #session = new Session();

  constructor() {
    this.#session.connect();
    this.#session.post('Profiler.enable');
    this.#session.post('Profiler.setSamplingInterval', { interval: INTERVAL_US });
    this.#session.post('Profiler.start');
  }

  /** Returns the sample count of each package. Time in Node.js itself is attributed to the calling package. */
  stop(): TimeShares {
    let shares: TimeShares = {};
    // The callback runs before `post` returns.
    this.#session.post('Profiler.stop', (error, result) => {
      if (error === null) shares = sharesOf(result.profile);
    });
    this.#session.disconnect();
    return shares;
  }
}

function sharesOf({ nodes }: Profiler.Profile): TimeShares {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const shares: Record<string, number> = {};
  const visit = (node: Profiler.ProfileNode, caller: string) => {
    const { functionName, url } = node.callFrame;
    const owner = functionName === '(garbage collector)' ? 'garbage collector' : (PACKAGE.exec(url)?.[1] ?? caller);
    if (node.hitCount && !IDLE.has(functionName)) shares[owner] = (shares[owner] ?? 0) + node.hitCount;
    for (const child of node.children ?? []) visit(byId.get(child)!, owner);
  };
  visit(nodes[0]!, 'node');
  return shares;
}
