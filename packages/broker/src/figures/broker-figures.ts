import type { Instant, NodeId, StreamAcceptor, Timer, Transport } from '@moldau/core';
import { type messages, methods, type PartSink, serveInParts } from '@moldau/rpc';
import type { ApiBroker } from '../api/api-broker.ts';
import { TrafficCounts } from '../api/client-traffic.ts';
import { answerInSteps } from '../requests/long-answers.ts';
import { FigureCalls, type OwnBroker } from './figure-calls.ts';
import { groupFigures, topicsOfGroups } from './group-figures.ts';
import { LagHistory } from './lag-history.ts';
import { ledOffsets } from './led-offsets.ts';
import { SAMPLE_MS } from './topic-progress.ts';

type Watched = Pick<
  ApiBroker,
  'nodeId' | 'image' | 'replicas' | 'groups' | 'traffic' | 'turns' | 'clock' | 'timers' | 'logger'
>;

const NO_TRAFFIC = new TrafficCounts();

/** What a broker tells the console and monitoring of its partitions and groups. Long work takes its turns like a request. */
export class BrokerFigures implements OwnBroker {
  readonly nodeId: NodeId;
  readonly #broker: Watched;
  readonly #calls: FigureCalls;
  readonly #history = new LagHistory();
  /** Of the next sample, or of the one under way. There is none while no group here has offsets. */
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(broker: Watched, transport: Transport) {
    const { nodeId, image, clock, timers } = broker;
    this.nodeId = nodeId;
    this.#broker = broker;
    this.#calls = new FigureCalls({ image, transport, clock, timers }, this);
  }

  peerServices(): [path: string, acceptor: StreamAcceptor][] {
    const { Offsets, Groups } = methods.Figures;
    return [
      [Offsets.path, serveInParts(Offsets, (request, sink) => this.tellOffsets(request, sink))],
      [Groups.path, serveInParts(Groups, (request, sink) => this.tellGroups(request, sink))],
    ];
  }

  /** This broker's share; undefined where there is no such topic. */
  ofTopic(name: string): messages.peer.TopicFigures | undefined {
    const { image, replicas, traffic } = this.#broker;
    const topic = image.topicNamed(name);
    if (topic === undefined) return undefined;
    const { bytesIn, bytesOut, recordsIn, recordsOut } = traffic.topics.get(topic.id) ?? NO_TRAFFIC;
    const figures = { name, bytesIn, bytesOut, recordsIn, recordsOut, records: 0, leaderBytes: 0, replicaBytes: 0 };
    for (const { partition } of topic.partitions) {
      const replica = replicas.partition(topic.id, partition);
      const bytes = replica?.log.bytes ?? 0;
      figures.replicaBytes += bytes;
      if (replica?.role.kind !== 'leader') continue;
      figures.leaderBytes += bytes;
      figures.records += Math.max(0, replica.highWatermark - replica.log.startOffset);
    }
    return figures;
  }

  tellOffsets(request: messages.peer.LedOffsetsRequest, sink: PartSink<messages.peer.LedOffsets>): void {
    const steps = ledOffsets(this.#broker, request, sink.part);
    this.#work(steps, sink, () => sink.end(true));
  }

  /** With high watermarks that are asked for now. */
  tellGroups(request: messages.peer.GroupFiguresRequest, sink: PartSink<messages.peer.CoordinatedGroups>): void {
    const { nodeId, groups, clock } = this.#broker;
    const surveys = groups.surveys();
    const loading = request.all ? groups.shards.loading > 0 : request.groups.some((id) => this.#isLoading(id));
    this.#work(topicsOfGroups(surveys, request), sink, (topics) =>
      this.#calls.offsets(topics, (offsets) => {
        const sources = { nodeId, surveys, history: this.#history, offsets, now: clock.wall() };
        const steps = groupFigures(sources, request, (some) => sink.part({ groups: some, loading }));
        this.#work(steps, sink, () => sink.end(true));
      }),
    );
  }

  /** Samples the lag of the groups here, from now on and for as long as one has offsets. */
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
    if (!this.#isClosed) this.#timer = this.#broker.timers.at((last + SAMPLE_MS) as Instant, () => this.#sample());
  }

  #sample(): void {
    const { groups, clock } = this.#broker;
    const began = clock.now();
    const end = () => {
      this.#timer = undefined;
      if (groups.surveys().some(({ hasOffsets }) => hasOffsets)) this.#sampleAfter(began);
    };
    this.#work(this.#history.choose(groups.surveys(), clock.wall()), { end }, (watched) => {
      const topics = [...new Set(watched.map(({ commits }) => commits.topic.name))];
      this.#calls.offsets(topics, (offsets) =>
        this.#work(this.#history.sample(watched, offsets, clock.wall()), { end }, end),
      );
    });
  }

  /** A fault of ours ends `whole`, and not the broker. */
  #work<Result>(
    steps: Iterator<undefined, Result>,
    whole: Pick<PartSink<never>, 'end'>,
    done: (result: Result) => void,
  ): void {
    const { turns, logger } = this.#broker;
    if (this.#isClosed) return whole.end(false);
    answerInSteps(turns, steps, done, (error) => {
      logger.error('internal error while gathering figures', { stack: (error as Error).stack });
      whole.end(false);
    });
  }
}
