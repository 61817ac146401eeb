import { type Instant, type Ports, type StreamAcceptor, type Timer, uuidFromBytes } from '@moldau/core';
import { type messages, methods, serveStream, type TypedHandler, type TypedStream } from '@moldau/rpc';
import { type WatchedNode, watchedState } from './watched-state.ts';

const PARTITIONS_MAX = 1000;
const PAUSE_MIN_MS = 20;
const HEARTBEAT_MS = 250;

type Time = Pick<Ports, 'clock' | 'timers'>;

/**
 * Serves `Broker.Watch`, which streams the offsets and roles of replicas to a viewer. It polls the node with a timer,
 * so replication does no extra work for watchers.
 */
export function watchService(node: WatchedNode, time: Time): [path: string, acceptor: StreamAcceptor] {
  const { Watch } = methods.Broker;
  return [Watch.path, serveStream(Watch, (stream) => watcher(node, stream, time))];
}

function watcher(
  node: WatchedNode,
  stream: TypedStream<messages.peer.WatchResponse>,
  { clock, timers }: Time,
): TypedHandler<messages.peer.WatchRequest> {
  let timer: Timer | undefined;
  let hasCredit = true;
  let lastSent = { text: '', at: 0 };
  const poll = (partitions: Parameters<typeof watchedState>[1], pauseMs: number) => {
    const now = clock.now();
    // Polls are aligned to the wall clock, so that all nodes sample together and no follower appears ahead of its
    // leader.
    const late = (clock.wall() + pauseMs / 2) % pauseMs;
    timer = timers.at((now + 1.5 * pauseMs - late) as Instant, () => poll(partitions, pauseMs));
    if (!hasCredit) return;
    const state = watchedState(node, partitions);
    const text = JSON.stringify(state);
    if (text === lastSent.text && now + pauseMs <= lastSent.at + HEARTBEAT_MS) return;
    lastSent = { text, at: now };
    hasCredit = stream.send(state);
  };
  return {
    message: ({ partitions, pauseMs }) => {
      timer?.cancel();
      if (partitions.length > PARTITIONS_MAX)
        return stream.cancel(
          `the request names ${partitions.length} partitions in one Watch; the limit is ${PARTITIONS_MAX}`,
        );
      const named = partitions.map((each) => ({ ...each, topicId: uuidFromBytes(each.topicId) }));
      poll(named, Math.max(PAUSE_MIN_MS, pauseMs));
    },
    drained: () => {
      hasCredit = true;
    },
    closed: () => timer?.cancel(),
  };
}
