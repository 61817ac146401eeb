import { Errors, type TopicId } from '@moldau/core';
import type { ApiName, RequestInputOf, ResponseOf } from '@moldau/kafka-protocol';
import { ResourceType } from '@moldau/metadata';
import { until } from '../until.ts';
import { Peer } from './peer.ts';

const MOVED: readonly number[] = [
  Errors.COORDINATOR_LOAD_IN_PROGRESS,
  Errors.COORDINATOR_NOT_AVAILABLE,
  Errors.NOT_COORDINATOR,
];

/** Sends the Kafka requests of one share group. Each call waits until a broker is ready for it. */
export class ShareGroupClient {
  readonly groupId: string;
  readonly #addresses: readonly string[];

  constructor(bootstrap: string, groupId: string) {
    this.groupId = groupId;
    this.#addresses = bootstrap.split(',');
  }

  async configure(values: Readonly<Record<string, string>>): Promise<void> {
    const configs = Object.entries(values).map(([name, value]) => ({ name, configOperation: 0, value }));
    const resources = [{ resourceType: ResourceType.GROUP, resourceName: this.groupId, configs }];
    await this.#atAnyBroker('configured', async (peer) => {
      const { responses } = await peer.request('incrementalAlterConfigs', { resources, validateOnly: false });
      return responses[0]!.errorCode === Errors.NONE;
    });
  }

  join(memberId: string, topic: string): Promise<ResponseOf<'shareGroupHeartbeat'>> {
    const request = { groupId: this.groupId, memberId, memberEpoch: 0, subscribedTopicNames: [topic] };
    return this.#atCoordinator('shareGroupHeartbeat', request, ({ errorCode }) => errorCode);
  }

  /** The start offset and the lag of each partition. */
  async progress(): Promise<{ readonly startOffset: number; readonly lag: number }[]> {
    const request = { groups: [{ groupId: this.groupId, topics: null }] };
    const { groups } = await this.#atCoordinator(
      'describeShareGroupOffsets',
      request,
      ({ groups }) => groups[0]!.errorCode,
    );
    return groups[0]!.topics.flatMap(({ partitions }) =>
      partitions.map(({ startOffset, lag }) => ({ startOffset, lag })),
    );
  }

  async untilDrained(): Promise<void> {
    await until(`${this.groupId} has no lag`, async () => {
      const partitions = await this.progress();
      return partitions.length > 0 && partitions.every(({ lag }) => lag === 0);
    });
  }

  /** Acquires records of partition 0 and disconnects. Resolves to the ranges, such as `3-5#2` for a second delivery. */
  acquire(memberId: string, topicId: TopicId): Promise<string[]> {
    return this.#atAnyBroker('served', async (peer) => {
      const { responses } = await peer.request('shareFetch', {
        groupId: this.groupId,
        memberId,
        shareSessionEpoch: 0,
        forgottenTopicsData: [],
        maxWaitMs: 5000,
        minBytes: 1,
        maxRecords: 1000,
        batchSize: 1000,
        topics: [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches: [] }] }],
      });
      const ranges = responses[0]?.partitions[0]?.acquiredRecords ?? [];
      return ranges.length > 0 && ranges.map((each) => `${each.firstOffset}-${each.lastOffset}#${each.deliveryCount}`);
    });
  }

  #atCoordinator<Name extends ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    errorOf: (response: ResponseOf<Name>) => number,
  ): Promise<ResponseOf<Name>> {
    return this.#atAnyBroker('coordinated', async (peer) => {
      await peer.request('findCoordinator', { coordinatorKeys: [this.groupId] }); // It creates `__consumer_offsets`.
      const response = await peer.request(name, request);
      return !MOVED.includes(errorOf(response)) && response;
    });
  }

  #atAnyBroker<Result>(what: string, send: (peer: Peer) => Promise<Result | false>): Promise<Result> {
    let attempts = 0;
    return until(`${this.groupId} is ${what}`, async () => {
      const peer = new Peer('moldau', this.#addresses[attempts++ % this.#addresses.length]!);
      return await send(peer).finally(() => peer.close());
    });
  }
}
