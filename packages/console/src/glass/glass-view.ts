import { getOrCreate } from '@moldau/core';
import { HttpError } from '@moldau/operations';
import type { ConsoleNode } from '../console-node.ts';
import { perNode } from '../per-node.ts';
import type { ClusterEvent } from '../shapes/events.ts';
import type { GlassFrame, GlassRow } from '../shapes/glass.ts';
import type { View } from '../views/view.ts';
import { type GlassSubscriber, PartitionGlass } from './partition-glass.ts';

/** An unchanged frame is resent at this interval, so that the page's timeline advances. */
const STILL_MS = 500;
/** The number of partitions that can be watched at once. Each one opens its own streams to other nodes. */
const GLASSES_MAX = 64;

/** The watched partitions of each node, keyed by `TOPIC-N`. */
const glassesOf = perNode((_: ConsoleNode) => new Map<string, PartitionGlass>());

/**
 * The `glass:TOPIC-N` view, which streams a partition's replication state. It needs Describe on the topic. The quorum's
 * state and events about nodes are included only with Describe on the cluster.
 */
export const glassView: View = {
  name: 'glass',
  needs: 'own',
  follow({ node, user, signal }, argument, notify) {
    const [, topic, index] = /^([\w.-]{1,249})-(0|[1-9]\d{0,8})$/.exec(argument) ?? [];
    if (topic === undefined)
      throw new HttpError(
        400,
        'INVALID_REQUEST',
        'the requested Glass view names no partition',
        '',
        'request a view such as glass:web-0',
      );
    user.authorize('describe', 'topic', topic);
    if (signal.aborted) return;
    const glasses = glassesOf(node);
    if (!glasses.has(argument) && glasses.size >= GLASSES_MAX)
      throw new HttpError(
        429,
        'TOO_MANY_GLASSES',
        `this node already shows ${GLASSES_MAX} partitions in the Glass, which is the limit`,
        '',
        'close one, or use another node',
      );
    const glass = getOrCreate(glasses, argument, () => new PartitionGlass(node, topic, Number(index)));
    const leave = () => {
      signal.removeEventListener('abort', leave);
      if (glass.remove(subscriber)) glasses.delete(argument);
    };
    const diff = createDiffer();
    const subscriber: GlassSubscriber = (frame, story) => {
      if (!user.may('describe', 'topic', topic)) {
        const error = {
          code: 'TOPIC_AUTHORIZATION_FAILED',
          what: `you need Describe on topic ${topic}`,
          why: '',
          do: '',
        };
        leave();
        return notify({ set: [], gone: [], error });
      }
      const isWhole = user.may('describe', 'cluster');
      const update = diff(isWhole ? frame : withoutQuorum(frame), isWhole ? story : story.filter((each) => each.topic));
      if (update !== undefined) notify(update);
    };
    signal.addEventListener('abort', leave);
    glass.add(subscriber);
  },
};

function withoutQuorum(frame: GlassFrame): GlassFrame {
  const holders = frame.nodes.filter(({ id }) => frame.agreed?.replicas.includes(id));
  return { ...frame, nodes: holders.map((node) => ({ ...node, votes: false, member: null })) };
}

/** Returns a function that computes what has not yet been sent on one stream. */
function createDiffer() {
  let last: { readonly text: string; readonly time: number } | undefined;
  let keys = new Set<string>();
  return (frame: GlassFrame, story: readonly ClusterEvent[]) => {
    const rows = story.map((event) => ({ key: String(event.offset), event }));
    const set: GlassRow[] = rows.filter(({ key }) => !keys.has(key));
    const present = new Set(rows.map(({ key }) => key));
    const gone = [...keys].filter((key) => !present.has(key));
    keys = present;
    const text = JSON.stringify([frame.agreed, frame.nodes]);
    if (set.length + gone.length === 0 && text === last?.text && Math.abs(frame.time - last.time) < STILL_MS) return;
    const first = last === undefined;
    last = { text, time: frame.time };
    return { set: [{ key: 'frame', frame }, ...set], gone, ...(first && { first }) };
  };
}
