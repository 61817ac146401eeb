import { printNotice } from '../terminal/print.ts';
import { type Cluster, type ClusterNode, changePid } from './cluster-file.ts';
import { type CommonSettings, startNode } from './node-process.ts';

/** A node that cannot live, as on a broken disk, is tried less and less often. */
const PAUSE_MIN_MS = 1000;
const PAUSE_MAX_MS = 60_000;

interface Attempt {
  readonly at: number;
  /** Before the next one. */
  readonly pauseMs: number;
}

/** Starts nodes again that have ended without being told to. */
export class NodeReviver {
  readonly #directory: string;
  readonly #common: CommonSettings;
  readonly #last = new Map<number, Attempt>();

  constructor(directory: string, common: CommonSettings) {
    this.#directory = directory;
    this.#common = common;
  }

  /** For a node that does not run. Does nothing while its last start is too recent. */
  revive(cluster: Cluster, node: ClusterNode): void {
    const attempt = nextAttempt(this.#last.get(node.id), performance.now());
    if (attempt === undefined) return;
    this.#last.set(node.id, attempt);
    const complain = ({ message }: Error) => printNotice(`node ${node.id} cannot be started: ${message}`);
    let child: ReturnType<typeof startNode> | undefined;
    try {
      child = startNode(cluster, node, this.#common).on('error', complain);
      changePid(this.#directory, node.id, child.pid ?? null);
    } catch (error) {
      child?.kill(); // no command would find it
      complain(error as Error);
    }
  }
}

/** Undefined while it is too early. A node that has lived for long begins with the shortest pause again. */
export function nextAttempt(last: Attempt | undefined, now: number): Attempt | undefined {
  if (last === undefined || now - last.at > 2 * PAUSE_MAX_MS) return { at: now, pauseMs: PAUSE_MIN_MS };
  return now - last.at < last.pauseMs ? undefined : { at: now, pauseMs: Math.min(2 * last.pauseMs, PAUSE_MAX_MS) };
}
