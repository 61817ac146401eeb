import { HttpError } from '@moldau/operations';
import type { ConsoleNode } from './console-node.ts';
import { perNode } from './per-node.ts';
import { whenAborted } from './time-slicer.ts';

/** The number of operations of each kind that one node runs concurrently. */
const LIMITS = { searches: 2, streams: 64, 'reads of single records': 8, 'reads of jobs': 8, plans: 2 } as const;

type Kind = keyof typeof LIMITS;

const takenOf = perNode((_: ConsoleNode) => new Map<Kind, number>());

/** Holds a concurrency slot until the signal aborts. Throws an HttpError if none is free. */
export function acquireSlot(node: ConsoleNode, kind: Kind, signal: AbortSignal): void {
  const taken = takenOf(node);
  const count = taken.get(kind) ?? 0;
  if (count >= LIMITS[kind]) {
    const what = `node ${node.nodeId} has ${count} ${kind} under way`;
    throw new HttpError(
      429,
      'TOO_MANY',
      what,
      'more would slow down its Kafka clients',
      'try again in a moment, or use another node',
    );
  }
  taken.set(kind, count + 1);
  whenAborted(signal, () => taken.set(kind, taken.get(kind)! - 1));
}
