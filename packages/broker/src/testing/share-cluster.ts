import { type Configuration, Errors, type TopicId } from '@moldau/core';
import { metadataRecord, type RequestInputOf, type ResponseOf } from '@moldau/kafka-protocol';
import { ResourceType, SHARE_STATE_VERSION, SHARE_VERSION } from '@moldau/metadata';
import { batchBytes, type DecodedRecord, decodeBatch } from '@moldau/records';
import { OFFSETS_TOPIC } from '../coordination/groups/group-coordinator.ts';
import { BrokerCluster } from './broker-cluster.ts';
import type { KafkaClient } from './kafka-client.ts';
import { produceRequest } from './requests.ts';

export const JOBS = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
export const OFFSETS = 'AAAAAAAAAAAAAAAAAAAACQ' as TopicId;
export const GROUP = 'workers';
export const Ack = { GAP: 0, ACCEPT: 1, RELEASE: 2, REJECT: 3, RENEW: 4 } as const;

/** First offset, last offset, and one type or one for each offset. */
export type AckRange = readonly [first: number, last: number, ...types: number[]];

/**
 * Four brokers with the topic `jobs` on 1 and 2, and `__consumer_offsets` on 3 and 4, so that leader and coordinator
 * fail separately. The share group has one member, and begins at the earliest offset.
 */
export class ShareCluster extends BrokerCluster {
  constructor(configs: Record<string, string> = {}, configuration: Partial<Configuration> = {}, partitions = 1) {
    const lowMinimum = { 'group.share.min.partition.max.record.locks': 1 };
    super({
      brokers: 4,
      configuration: { ...lowMinimum, 'group.share.session.timeout.ms': 2 ** 30, ...configuration },
    });
    this.setFeature(SHARE_STATE_VERSION, 1);
    this.setFeature(SHARE_VERSION, 2);
    this.createTopic({ id: JOBS, name: 'jobs', replicas: [1, 2], partitions });
    for (let partition = 1; partition < partitions; partition += 2) this.elect(JOBS, partition, 1);
    this.createTopic({ id: OFFSETS, name: OFFSETS_TOPIC, replicas: [3, 4] });
    this.configure({ 'share.auto.offset.reset': 'earliest', ...configs });
    this.run(100);
    this.heartbeatOf('first', 0);
  }

  setFeature(name: string, featureLevel: number): void {
    this.controller.publish(metadataRecord('FeatureLevelRecord', { name, featureLevel }));
    this.run(5);
  }

  configure(
    configs: Record<string, string | null>,
    resourceType: number = ResourceType.GROUP,
    resourceName = GROUP,
  ): void {
    for (const [name, value] of Object.entries(configs))
      this.controller.publish(metadataRecord('ConfigRecord', { resourceType, resourceName, name, value }));
    this.run(5);
  }

  leaderOf(topicId: TopicId, partition = 0): number {
    return this.controller.image.partition(topicId, partition)!.leader;
  }

  /** A new connection to the group's coordinator. */
  coordinator(): KafkaClient {
    return this.broker(this.leaderOf(OFFSETS)).connect();
  }

  heartbeatOf(memberId: string, memberEpoch: number, topics = ['jobs']): ResponseOf<'shareGroupHeartbeat'> {
    const subscribedTopicNames = memberEpoch === 0 ? topics : null;
    return this.coordinator().call('shareGroupHeartbeat', {
      groupId: GROUP,
      memberId,
      memberEpoch,
      subscribedTopicNames,
    });
  }

  /** Produces one batch of `count` records. */
  produce(count: number, partition = 0, value = 'job'): void {
    const request = produceRequest(JOBS, new Array<string>(count).fill(value), { partition });
    const { responses } = this.broker(this.leaderOf(JOBS, partition)).connect().call('produce', request);
    if (responses[0]!.partitionResponses[0]!.errorCode !== Errors.NONE) throw new Error(JSON.stringify(responses));
  }

  /** A share consumer with a session on a broker, by default the leader of `jobs-0`. */
  consumer(memberId: string, brokerId = this.leaderOf(JOBS)): ShareConsumer {
    const partitions = this.controller.image.topics.get(JOBS)!.partitions.map(({ partition }) => partition);
    return new ShareConsumer(this.broker(brokerId).connect(), memberId, partitions);
  }

  /** The stored start offset and the lag of `jobs-0`. */
  progress(): [startOffset: number, lag: number] {
    const groups = [{ groupId: GROUP, topics: [{ topicName: 'jobs', partitions: [0] }] }];
    const { startOffset, lag } = this.coordinator().call('describeShareGroupOffsets', { groups }).groups[0]!.topics[0]!
      .partitions[0]!;
    return [startOffset, lag];
  }

  reset(startOffset: number): ResponseOf<'alterShareGroupOffsets'> {
    const topics = [{ topicName: 'jobs', partitions: [{ partitionIndex: 0, startOffset }] }];
    return this.coordinator().call('alterShareGroupOffsets', { groupId: GROUP, topics });
  }

  /** The committed records of a topic's first partition. */
  recordsOf(topicId: TopicId): DecodedRecord[] {
    const log = this.broker(this.leaderOf(topicId)).log(topicId);
    const read = log.read(log.startOffset, log.highWatermark, Number.POSITIVE_INFINITY, true);
    return read.kind === 'served' ? read.batches.flatMap((batch) => decodeBatch(batch)) : [];
  }
}

/** Sends the requests of one share session, with the right epochs. */
export class ShareConsumer {
  readonly client: KafkaClient;
  readonly memberId: string;
  readonly partitions: readonly number[];
  epoch = 0;

  constructor(client: KafkaClient, memberId: string, partitions: readonly number[]) {
    this.client = client;
    this.memberId = memberId;
    this.partitions = partitions;
  }

  /** The next ShareFetch. Its acknowledgements are for the first partition. */
  fetchRequest(fields: Partial<RequestInputOf<'shareFetch'>> = {}, acks: readonly AckRange[] = []) {
    const limits = { maxWaitMs: 200, minBytes: 1, maxRecords: 500, batchSize: 500, shareAcquireMode: 1 };
    return { ...this.#request(this.partitions, acks), ...limits, forgottenTopicsData: [], ...fields };
  }

  /** Fetches, and returns what `acquiredIn` does. */
  fetch(fields: Partial<RequestInputOf<'shareFetch'>> = {}, acks: readonly AckRange[] = []): string[] {
    return acquiredIn(this.client.call('shareFetch', this.fetchRequest(fields, acks)));
  }

  acknowledgeRequest(acks: readonly AckRange[]) {
    const isRenewAck = acks.some(([, , ...types]) => types.includes(Ack.RENEW));
    return { ...this.#request(this.partitions.slice(0, 1), acks), isRenewAck };
  }

  /** Returns the error code of the request or of its partition. */
  acknowledge(...acks: AckRange[]): number {
    const { errorCode, responses } = this.client.call('shareAcknowledge', this.acknowledgeRequest(acks));
    return errorCode || responses[0]!.partitions[0]!.errorCode;
  }

  #request(indexes: readonly number[], acks: readonly AckRange[]) {
    const batches = acks.map(([firstOffset, lastOffset, ...acknowledgeTypes]) => ({
      firstOffset,
      lastOffset,
      acknowledgeTypes,
    }));
    const partitions = indexes.map((partitionIndex, i) => ({
      partitionIndex,
      acknowledgementBatches: i === 0 ? batches : [],
    }));
    const topics = [{ topicId: JOBS, partitions }];
    return { groupId: GROUP, memberId: this.memberId, shareSessionEpoch: this.epoch++, topics };
  }
}

/** Describes a response: `3-5#2` for offsets 3 to 5 in their second delivery, with `p1:` for partition 1, and errors. */
export function acquiredIn(response: unknown): string[] {
  const { errorCode, responses } = response as ResponseOf<'shareFetch'>;
  if (errorCode !== Errors.NONE) return [`error ${errorCode}`];
  return responses
    .flatMap(({ partitions }) => partitions)
    .flatMap(({ partitionIndex, errorCode, acknowledgeErrorCode, acquiredRecords }) =>
      [
        ...(acknowledgeErrorCode === Errors.NONE ? [] : [`acknowledgement error ${acknowledgeErrorCode}`]),
        ...(errorCode === Errors.NONE ? [] : [`partition error ${errorCode}`]),
        ...acquiredRecords.map((range) => `${range.firstOffset}-${range.lastOffset}#${range.deliveryCount}`),
      ].map((text) => (partitionIndex === 0 ? text : `p${partitionIndex}:${text}`)),
    );
}

/** The offsets of the records in the first partition of a response, whether acquired or not. */
export function offsetsIn({ responses }: ResponseOf<'shareFetch'>): number[] {
  const records = responses[0]!.partitions[0]!.records;
  const offsets: number[] = [];
  for (let at = 0; at < records.length; at += batchBytes(records, at))
    for (const { offset } of decodeBatch(records, at)) offsets.push(offset);
  return offsets;
}
