import {
  DeadlineScheduler,
  defaultConfiguration,
  type Errors,
  type LeaderEpoch,
  type MessageStream,
  type Offset,
  type StreamHandler,
  silentLogger,
  type Timestamp,
  type Transport,
} from '@moldau/core';
import { ClusterImage, ImageDelta, type PartitionRegistration } from '@moldau/metadata';
import { ReplicaManager, type ReplicaRole } from '@moldau/replication';
import { methods } from '@moldau/rpc';
import type { Actor } from '../actor-states.ts';
import { GuardedActor } from '../guarded-actor.ts';
import type {
  BrokerEvent,
  BrokerOutput,
  BrokerStart,
  BrokerView,
  Fetch,
  Metadata,
  PartitionFetchResult,
  Proposal,
  ProposalResponse,
} from './broker-events.ts';
import { FetchStream, SILENT } from './fetch-stream.ts';
import { ManualClock } from './manual-clock.ts';
import { TinyLog, TinyLogs } from './tiny-log.ts';

/** The epoch of the metadata quorum, which never changes in this model. */
const EPOCH = 1 as LeaderEpoch;
const LAG_MS = 30_000;
/** Longer than any retry backoff. */
const PAUSE_MS = 300;
/** With a selector, a leader sends each high watermark at once. The model has no timer that would end its lingering. */
const configuration = defaultConfiguration({
  'replica.lag.time.max.ms': LAG_MS,
  'replica.selector.class': 'RackAwareReplicaSelector',
});
const OK = 0 satisfies typeof Errors.NONE;

/** The production ReplicaManager with one partition. Every fetch uses a new stream. */
export class BrokerActor
  extends GuardedActor<BrokerEvent, BrokerOutput>
  implements Actor<BrokerEvent, BrokerOutput, BrokerView>
{
  readonly #start: BrokerStart;
  readonly #clock = new ManualClock();
  readonly #image = new ClusterImage();
  readonly #logs = new TinyLogs();
  readonly #manager: ReplicaManager;
  readonly #streams: FetchStream[] = [];
  #proposal:
    | { readonly request: Proposal; readonly done: (response: ProposalResponse | undefined) => void }
    | undefined;
  readonly #waiting = new Set<number>();
  readonly #followerEpochs = new Map<number, number>();
  #initialRole: object | undefined;

  constructor(start: BrokerStart) {
    super();
    this.#start = start;
    const { records, offset } = start.metadata;
    for (const record of records) this.#image.replay(record, { offset, epoch: EPOCH });
    const [topic] = this.#image.topics.values();
    if (topic !== undefined && start.records !== undefined)
      this.#logs.log = new TinyLog({ topicId: topic.id, topicName: topic.name, partition: 0 }, start.records);
    this.#manager = new ReplicaManager({
      nodeId: start.id,
      configuration,
      image: this.#image,
      logs: this.#logs,
      controller: {
        alterPartition: (request, done) => {
          this.#proposal = { request, done };
        },
      },
      transport: this.#transport(),
      scheduler: new DeadlineScheduler({ clock: this.#clock, timers: this.#clock }),
      logger: silentLogger,
      corrupt: () => {},
    });
  }

  start(): readonly BrokerOutput[] {
    this.#manager.registered(this.#start.epoch);
    this.#clock.pass(0);
    return [];
  }

  protected take(event: BrokerEvent): void {
    this.#apply(event);
    this.#clock.pass(0);
  }

  #apply(event: BrokerEvent): void {
    if (event === 'lag') this.#clock.pass(2 * LAG_MS);
    else if (event === 'persist') this.#logs.log?.persist();
    else if (event === 'emit') this.#emitMessages();
    else if (event.type === 'metadata') this.#learn(event);
    else if (event.type === 'append') this.#append(event.value);
    else if (event.type === 'fetch') this.#serve(event.request);
    else if (event.type === 'fetched') this.#fetched(event.result);
    else {
      const proposal = this.#proposal;
      this.#proposal = undefined;
      proposal?.done(event.response);
      this.#clock.pass(PAUSE_MS);
    }
  }

  #learn({ records, offset }: Metadata): void {
    const delta = new ImageDelta();
    for (const record of records) this.#image.replay(record, { offset, epoch: EPOCH }, delta);
    this.#manager.imageChanged(delta);
    const { id, epoch } = this.#start;
    if (this.#initialRole !== undefined || this.#image.brokers.get(id)?.epoch !== epoch) return;
    const { leader, leaderEpoch } = this.#registration ?? {};
    this.#initialRole = { leader, leaderEpoch };
  }

  #append(value: number): void {
    const [topicId] = this.#image.topics.keys();
    const partitions = [{ topicId: topicId!, topicName: 'web', partition: 0, batches: Buffer.from([0, value]) }];
    this.#waiting.add(value);
    this.#manager.append({ acks: -1, timeoutMs: 1e9, partitions }, 0 as Timestamp, ([result]) => {
      this.#waiting.delete(value);
      if (result!.error === OK) this.outputs.push({ type: 'acknowledged', value });
    });
  }

  #emitMessages(): void {
    const { id } = this.#start;
    const [topicId] = this.#image.topics.keys();
    const end = topicId && this.#manager.flushedPosition(topicId, 0);
    const known = end && { lastEpoch: end.lastEpoch, flushedOffset: end.flushedOffset };
    this.outputs.push({ type: 'heartbeat', id, applied: this.#image.endOffset, end: known });
    if (this.#proposal !== undefined) this.outputs.push({ type: 'proposal', request: this.#proposal.request });
    const request = this.#nextFetch();
    if (request !== undefined) this.outputs.push({ type: 'fetch', request: withKey(request, 1) });
  }

  /**
   * Forces the follower to reconnect, and returns its first fetch on the new stream, which is a full, not incremental
   * one.
   */
  #nextFetch(): Fetch | undefined {
    for (const stream of this.#streams.splice(0)) stream.break();
    this.#clock.pass(PAUSE_MS);
    return this.#streams.at(-1)?.request;
  }

  #fetched(result: PartitionFetchResult): void {
    const key = this.#nextFetch()?.partitions[0]?.key;
    this.#streams.at(-1)?.handler?.message(methods.Replication.Fetch.response.encode(withKey(result, key ?? 0)));
  }

  #serve(request: Fetch): void {
    let handler: StreamHandler | undefined;
    const stream: MessageStream = {
      ...SILENT,
      receive: (receiver) => {
        handler = receiver;
      },
      send: (bytes) => {
        const result = withoutCompaction(methods.Replication.Fetch.response.decode(bytes));
        return this.outputs.push({ type: 'fetched', result }) > 0;
      },
    };
    this.#followerEpochs.set(
      request.replicaId,
      Math.max(request.brokerEpoch, this.#followerEpochs.get(request.replicaId) ?? 0),
    );
    this.#manager.acceptFollower(stream, { address: 'follower' });
    handler?.message(methods.Replication.Fetch.request.encode(request));
    this.#clock.pass(0);
    handler?.closed({ kind: 'cancelled' });
  }

  #transport(): Transport {
    return {
      open: () => {
        const stream = new FetchStream();
        this.#streams.push(stream);
        return stream;
      },
    };
  }

  get #registration(): PartitionRegistration | undefined {
    const [topic] = this.#image.topics.values();
    return topic?.partitions[0];
  }

  view(): BrokerView {
    const { id, epoch } = this.#start;
    const partition = [...this.#manager.partitions()][0];
    const role = partition?.role;
    const log = this.#logs.log;
    const none = 0 as Offset;
    return {
      id,
      epoch,
      applied: this.#image.endOffset,
      partition: this.#registration,
      brokers: Array.from(this.#image.brokers.values(), ({ epoch: known, fenced }) => ({ known, fenced })),
      leads: role?.kind === 'leader' ? role.leaderEpoch : undefined,
      follows: role?.kind === 'follower' ? role.leader : undefined,
      role: role && this.#describe(role),
      records: log?.records ?? [],
      stored: log?.stored ?? [],
      epochs: log?.epochs ?? [],
      written: log?.writtenOffset ?? none,
      flushed: log?.flushedOffset ?? none,
      safe: log?.safeOffset ?? none,
      highWatermark: log?.highWatermark ?? none,
      isBusy: log?.isBusy ?? false,
      proposal: this.#proposal?.request,
      waiting: [...this.#waiting],
      initialRole: this.#initialRole,
      followerEpochs: [...this.#followerEpochs].sort(),
      broken: this.broken,
    };
  }

  /** Reduces the role to plain data for the view. Timestamps are replaced by whether each follower lags. */
  #describe(role: ReplicaRole): object {
    if (role.kind !== 'leader') return role;
    const { epochStart, isr, replicas } = role;
    const now = this.#clock.now();
    const known = replicas.map(({ id, writtenOffset, flushedOffset, brokerEpoch, caughtUpAt }) => {
      return [id, writtenOffset, flushedOffset, brokerEpoch, now - caughtUpAt > LAG_MS];
    });
    return { epochStart, isr, known };
  }
}

/** Overwrites each partition's key in the fetch session. Keys keep growing, so equivalent messages would differ. */
function withKey<Message extends { readonly partitions: readonly { readonly key: number }[] }>(
  message: Message,
  key: number,
): Message {
  return { ...message, partitions: message.partitions.map((partition) => ({ ...partition, key })) };
}

/** Only compaction uses `allHave`. The model never compacts, so the view leaves that offset out. */
function withoutCompaction(result: PartitionFetchResult): PartitionFetchResult {
  return { ...result, partitions: result.partitions.map((partition) => ({ ...partition, allHave: 0 as Offset })) };
}
