import { printNotice } from '../terminal/print.ts';
import { type Cluster, type ClusterNode, changePid } from './cluster-file.ts';
import { type CommonSettings, startNode } from './node-process.ts';

/** Restarts back off exponentially, for a node that keeps crashing, as on a broken disk. */
const PAUSE_MIN_MS = 1000;
const PAUSE_MAX_MS = 60_000;

interface Attempt {
  readonly at: number;
  /** The minimum time until the next attempt. */
  readonly pauseMs: number;
}

/** Restarts nodes that have crashed. */
export class NodeRestarter {
  readonly #directory: string;
  readonly #common: CommonSettings;
  readonly #last = new Map<number, Attempt>();

  constructor(directory: string, common: CommonSettings) {
    this.#directory = directory;
    this.#common = common;
  }

  /** Starts a stopped node, unless its back-off has not elapsed. */
  restart(cluster: Cluster, node: ClusterNode): void {
    const attempt = nextAttempt(this.#last.get(node.id), performance.now());
    if (attempt === undefined) return;
    this.#last.set(node.id, attempt);
    const reportError = ({ message }: Error) => printNotice(`node ${node.id} cannot be started: ${message}`);
    let child: ReturnType<typeof startNode> | undefined;
    try {
      child = startNode(cluster, node, this.#common).on('error', reportError);
      changePid(this.#directory, node.id, child.pid ?? null);
    } catch (error) {
      child?.kill(); // without a stored pid, no command could stop it
      reportError(error as Error);
    }
  }
}

/** Returns the restart attempt to make now, or undefined during the back-off, which resets after a long run. */
export function nextAttempt(last: Attempt | undefined, now: number): Attempt | undefined {
  if (last === undefined || now - last.at > 2 * PAUSE_MAX_MS) return { at: now, pauseMs: PAUSE_MIN_MS };
  return now - last.at < last.pauseMs ? undefined : { at: now, pauseMs: Math.min(2 * last.pauseMs, PAUSE_MAX_MS) };
}
