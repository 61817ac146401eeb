import { type Instant, instantAfter, type NodeId, type StreamAcceptor, type Timer, type Transport } from '@moldau/core';
import { type messages, methods, type PartSink, serveInParts } from '@moldau/rpc';
import type { ApiBroker } from '../api/api-broker.ts';
import { TrafficCounts } from '../api/client-traffic.ts';
import { runInSteps } from '../requests/run-in-steps.ts';
import { groupStats, topicsOfGroups } from './group-stats.ts';
import { LagHistory } from './lag-history.ts';
import { type ClusterOffsets, leaderOffsets } from './leader-offsets.ts';
import { OffsetAges } from './offset-ages.ts';
import { type LocalBroker, StatsCollector } from './stats-collector.ts';
import { SAMPLE_MS } from './topic-progress.ts';

type StatsSources = Pick<
  ApiBroker,
  'nodeId' | 'image' | 'replicas' | 'groups' | 'traffic' | 'requestScheduler' | 'clock' | 'timers' | 'logger'
>;

const NO_TRAFFIC = new TrafficCounts();

/**
 * Reports the stats of a broker's partitions and groups to the console and to monitoring. Long computations share the
 * event loop in the same way as requests.
 */
export class BrokerStats implements LocalBroker {
  readonly nodeId: NodeId;
  readonly #broker: StatsSources;
  readonly #collector: StatsCollector;
  readonly #history = new LagHistory();
  readonly #ages: OffsetAges;
  /** The timer of the next or the running lag sample. Undefined while no group on this broker has offsets. */
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(broker: StatsSources, transport: Transport) {
    const { nodeId, image, clock, timers } = broker;
    this.nodeId = nodeId;
    this.#broker = broker;
    this.#ages = new OffsetAges(clock);
    this.#collector = new StatsCollector({ image, transport, clock, timers }, this);
  }

  peerServices(): [path: string, acceptor: StreamAcceptor][] {
    const { Offsets, Groups } = methods.Figures;
    return [
      [Offsets.path, serveInParts(Offsets, (request, sink) => this.sendOffsets(request, sink))],
      [Groups.path, serveInParts(Groups, (request, sink) => this.sendGroups(request, sink))],
    ];
  }

  /** Returns this broker's share of a topic's size and traffic, or undefined if the topic does not exist. */
  topicStats(name: string): messages.peer.TopicFigures | undefined {
    const { image, replicas, traffic } = this.#broker;
    const topic = image.topicNamed(name);
    if (topic === undefined) return undefined;
    const { bytesIn, bytesOut, recordsIn, recordsOut } = traffic.topics.get(topic.id) ?? NO_TRAFFIC;
    const stats = { name, bytesIn, bytesOut, recordsIn, recordsOut, records: 0, leaderBytes: 0, replicaBytes: 0 };
    for (const { partition } of topic.partitions) {
      const replica = replicas.partition(topic.id, partition);
      const bytes = replica?.log.bytes ?? 0;
      stats.replicaBytes += bytes;
      if (replica?.role.kind !== 'leader') continue;
      stats.leaderBytes += bytes;
      stats.records += Math.max(0, replica.highWatermark - replica.logStartOffset);
    }
    return stats;
  }

  offsets(topics: readonly string[], done: (offsets: ClusterOffsets) => void): void {
    this.#collector.offsets(topics, done);
  }

  sendOffsets(request: messages.peer.LedOffsetsRequest, sink: PartSink<messages.peer.LedOffsets>): void {
    const steps = leaderOffsets(this.#broker, request, sink.part);
    this.#runInSteps(steps, sink, () => sink.end(true));
  }

  /** Sends the lag of the groups coordinated here, computed from the leaders' current high watermarks. */
  sendGroups(request: messages.peer.GroupFiguresRequest, sink: PartSink<messages.peer.CoordinatedGroups>): void {
    const { nodeId, image, groups, clock } = this.#broker;
    const surveys = groups.surveys();
    const loading = request.all ? groups.shards.loading > 0 : request.groups.some((id) => this.#isLoading(id));
    this.#runInSteps(topicsOfGroups(surveys, image, request), sink, (topics) =>
      this.#collector.offsets(topics, (offsets) => {
        const sources = {
          nodeId,
          surveys,
          image,
          history: this.#history,
          ages: this.#ages,
          offsets,
          now: clock.wall(),
        };
        const steps = groupStats(sources, request, (some) => sink.part({ groups: some, loading }));
        this.#runInSteps(steps, sink, () => sink.end(true));
      }),
    );
  }

  /** Starts sampling consumer lag. Sampling continues as long as a group on this broker has offsets. */
  watchLag(): void {
    if (this.#timer === undefined) this.#sampleAfter(this.#broker.clock.now());
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  #isLoading(groupId: string): boolean {
    const host = this.#broker.groups.shards.of(groupId);
    return typeof host === 'object' && !host.isServing;
  }

  #sampleAfter(last: Instant): void {
    if (!this.#isClosed) this.#timer = this.#broker.timers.at(instantAfter(last, SAMPLE_MS), () => this.#sample());
  }

  #sample(): void {
    const { groups, clock } = this.#broker;
    const began = clock.now();
    const end = () => {
      this.#timer = undefined;
      if (groups.surveys().some(({ hasOffsets }) => hasOffsets)) this.#sampleAfter(began);
    };
    this.#runInSteps(this.#history.choose(groups.surveys(), clock.wall()), { end }, (watched) => {
      const topics = [...new Set(watched.map(({ commits }) => commits.topic.name))];
      this.#collector.offsets(topics, (offsets) =>
        this.#runInSteps(this.#history.sample(watched, offsets, clock.wall()), { end }, end),
      );
    });
  }

  /** Runs `steps` without blocking the event loop. An exception is logged and ends `sink` as incomplete. */
  #runInSteps<Result>(
    steps: Iterator<undefined, Result>,
    sink: Pick<PartSink<never>, 'end'>,
    done: (result: Result) => void,
  ): void {
    const { requestScheduler, logger } = this.#broker;
    if (this.#isClosed) return sink.end(false);
    runInSteps(requestScheduler, steps, done, (error) => {
      logger.error('internal error while collecting stats of this broker', { stack: (error as Error).stack });
      sink.end(false);
    });
  }
}
