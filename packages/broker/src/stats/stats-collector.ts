import { distinctIds, IdMap, shardOf } from '@moldau/coordinator';
import { type Clock, NO_LEADER, type NodeId, type Timers, type Transport } from '@moldau/core';
import { type ClusterImage, peerAddress } from '@moldau/metadata';
import { callInParts, type Method, type messages, methods, type PartSink, type Sendable } from '@moldau/rpc';
import { OFFSETS_TOPIC } from '../coordination/groups/group-coordinator.ts';
import type { ClusterOffsets } from './leader-offsets.ts';
import { UNKNOWN } from './topic-progress.ts';

/** How long to wait for a partition leader's offsets. */
const OFFSETS_TIMEOUT_MS = 2000;
/** Longer than `OFFSETS_TIMEOUT_MS`, because a coordinator queries the partition leaders before it responds. */
const GROUPS_TIMEOUT_MS = 4000;

/** The broker on this node, which is called directly. */
export interface LocalBroker {
  readonly nodeId: NodeId;
  sendOffsets(request: messages.peer.LedOffsetsRequest, sink: PartSink<messages.peer.LedOffsets>): void;
  sendGroups(request: messages.peer.GroupFiguresRequest, sink: PartSink<messages.peer.CoordinatedGroups>): void;
}

export interface StatsCollectorPorts {
  readonly image: ClusterImage;
  readonly transport: Transport;
  readonly clock: Clock;
  readonly timers: Timers;
}

export interface GroupStatsQuery {
  /** The groups to report; all of them by default. */
  readonly groups?: readonly string[] | undefined;
  readonly partitions?: boolean;
  readonly history?: boolean;
}

export interface ClusterGroups {
  readonly groups: messages.peer.GroupFigures[];
  /** The coordinators that did not respond or are still loading; -1 if some groups have no coordinator. */
  readonly missing: NodeId[];
}

/**
 * Collects stats from partition leaders and group coordinators. Each method calls `done` once, possibly synchronously,
 * with the results that arrived in time.
 */
export class StatsCollector {
  readonly #ports: StatsCollectorPorts;
  readonly #local: LocalBroker | undefined;

  constructor(ports: StatsCollectorPorts, local: LocalBroker | undefined) {
    this.#ports = ports;
    this.#local = local;
  }

  /** Collects the log start offsets and high watermarks of the named topics, or of all topics. */
  offsets(names: readonly string[] | undefined, done: (offsets: ClusterOffsets) => void): void {
    const { image } = this.#ports;
    const topics = names?.flatMap((name) => image.topicNamed(name) ?? []) ?? image.topics.values();
    const leaders = new Set<NodeId>();
    for (const { partitions } of topics) for (const { leader } of partitions) leaders.add(leader);
    const offsets = new Map<string, { logStartOffsets: number[]; highWatermarks: number[] }>();
    const merge = ({ name, partitions, logStartOffsets, highWatermarks }: messages.peer.TopicOffsets) => {
      const unknown = () => image.topicNamed(name)?.partitions.map(() => UNKNOWN) ?? [];
      const known = offsets.get(name) ?? { logStartOffsets: unknown(), highWatermarks: unknown() };
      offsets.set(name, known);
      for (const [index, partition] of partitions.entries()) {
        // If two brokers claim to be the leader, the deposed one has the lower high watermark.
        if (!(highWatermarks[index]! > known.highWatermarks[partition]!)) continue;
        known.highWatermarks[partition] = highWatermarks[index]!;
        known.logStartOffsets[partition] = logStartOffsets[index] ?? UNKNOWN;
      }
    };
    const request = { all: names === undefined, topics: [...(names ?? [])] };
    const query = (id: NodeId, sink: PartSink<messages.peer.LedOffsets>) =>
      id === this.#local?.nodeId
        ? this.#local.sendOffsets(request, sink)
        : this.#call(id, methods.Figures.Offsets, request, OFFSETS_TIMEOUT_MS, sink);
    queryAll(
      leaders,
      query,
      ({ topics }) => topics.forEach(merge),
      () => done(offsets),
    );
  }

  groups(
    { groups: ids, partitions = false, history = false }: GroupStatsQuery,
    done: (found: ClusterGroups) => void,
  ): void {
    const shards = this.#ports.image.topicNamed(OFFSETS_TOPIC)?.partitions;
    if (shards === undefined) return done({ groups: [], missing: [] });
    const coordinatorOf = (id: string) => shards[shardOf(id, shards.length)]?.leader ?? NO_LEADER;
    const coordinators = new Set(ids?.map(coordinatorOf) ?? shards.map(({ leader }) => leader));
    const found = new IdMap<messages.peer.GroupFigures>();
    const loading: NodeId[] = [];
    const merge = (part: messages.peer.CoordinatedGroups, from: NodeId) => {
      if (part.loading) loading.push(from);
      for (const stats of part.groups)
        if (!found.has(stats.group) || coordinatorOf(stats.group) === from) found.set(stats.group, stats);
    };
    const request = { all: ids === undefined, groups: distinctIds(ids ?? []), partitions, history };
    const query = (id: NodeId, sink: PartSink<messages.peer.CoordinatedGroups>) =>
      id === this.#local?.nodeId
        ? this.#local.sendGroups(request, sink)
        : this.#call(id, methods.Figures.Groups, request, GROUPS_TIMEOUT_MS, sink);
    queryAll(coordinators, query, merge, (unresponsive) =>
      done({ groups: [...found.values()], missing: [...new Set([...unresponsive, ...loading])] }),
    );
  }

  #call<Request, Part>(
    id: NodeId,
    method: Method<Request, Part>,
    request: Sendable<Request>,
    timeoutMs: number,
    sink: PartSink<Part>,
  ): void {
    const { image, transport, clock, timers } = this.#ports;
    const address = peerAddress(image.brokers.get(id));
    if (address === undefined) sink.end(false);
    else callInParts(transport, address, method, request, { timeoutMs, clock, timers, traffic: 'data' }, sink);
  }
}

/** Queries the brokers concurrently. `done` receives those whose response was missing or incomplete. */
function queryAll<Part>(
  brokers: ReadonlySet<NodeId>,
  query: (id: NodeId, sink: PartSink<Part>) => void,
  merge: (part: Part, from: NodeId) => void,
  done: (unresponsive: NodeId[]) => void,
): void {
  const unresponsive: NodeId[] = [];
  let awaited = brokers.size;
  if (awaited === 0) return done(unresponsive);
  for (const id of brokers)
    query(id, {
      part: (part) => merge(part, id),
      end(isComplete) {
        if (!isComplete) unresponsive.push(id);
        if (--awaited === 0) done(unresponsive);
      },
    });
}
