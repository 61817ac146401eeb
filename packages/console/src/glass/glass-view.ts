import { HttpError } from '@moldau/operations';
import type { ConsoleNode } from '../console-node.ts';
import { perNode } from '../per-node.ts';
import type { ClusterEvent } from '../shapes/events.ts';
import type { GlassFrame, GlassRow } from '../shapes/glass.ts';
import type { View } from '../views/view.ts';
import { type Looker, PartitionGlass } from './partition-glass.ts';

/** Time goes on in the page also while nothing moves. */
const STILL_MS = 500;
/** Each has streams to other nodes. */
const GLASSES_MAX = 64;

/** Of each node, by `TOPIC-N`. */
const glassesOf = perNode((_: ConsoleNode) => new Map<string, PartitionGlass>());

/** `glass:TOPIC-N`. It takes Describe on the topic; the quorum and decisions about nodes take it on the cluster too. */
export const glassView: View = {
  name: 'glass',
  needs: 'own',
  follow({ node, visitor, signal }, argument, tell) {
    const [, topic, index] = /^([\w.-]{1,249})-(0|[1-9]\d{0,8})$/.exec(argument) ?? [];
    if (topic === undefined)
      throw new HttpError(400, 'INVALID_REQUEST', 'the view glass names no partition', '', 'ask for glass:web-0');
    visitor.demand('describe', 'topic', topic);
    if (signal.aborted) return;
    const glasses = glassesOf(node);
    if (!glasses.has(argument) && glasses.size >= GLASSES_MAX)
      throw new HttpError(
        429,
        'TOO_MANY_GLASSES',
        `${GLASSES_MAX} partitions are watched here`,
        '',
        'close one, or ask another node',
      );
    const glass = glasses.get(argument) ?? new PartitionGlass(node, topic, Number(index));
    glasses.set(argument, glass);
    const leave = () => {
      signal.removeEventListener('abort', leave);
      if (glass.remove(looker)) glasses.delete(argument);
    };
    const news = newsOf();
    const looker: Looker = (frame, story) => {
      if (!visitor.may('describe', 'topic', topic)) {
        const error = {
          code: 'TOPIC_AUTHORIZATION_FAILED',
          what: `you need Describe on topic ${topic}`,
          why: '',
          do: '',
        };
        leave();
        return tell({ set: [], gone: [], error });
      }
      const isWhole = visitor.may('describe', 'cluster');
      const told = news(isWhole ? frame : withoutQuorum(frame), isWhole ? story : story.filter((each) => each.topic));
      if (told !== undefined) tell(told);
    };
    signal.addEventListener('abort', leave);
    glass.add(looker);
  },
};

function withoutQuorum(frame: GlassFrame): GlassFrame {
  const holders = frame.nodes.filter(({ id }) => frame.agreed?.replicas.includes(id));
  return { ...frame, nodes: holders.map((node) => ({ ...node, votes: false, member: null })) };
}

/** Answers what one stream has not been told yet. */
function newsOf() {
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
