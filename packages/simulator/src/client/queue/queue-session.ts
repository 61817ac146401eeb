import { Errors } from '@moldau/core';
import type { ResponseOf } from '@moldau/kafka-protocol';
import { baseOffset, batchBytes, decodeBatch, isControl, lastOffset, recordCountOf } from '@moldau/records';
import { fail } from '../../checks/violation.ts';
import { valueText } from '../../history/committed-records.ts';
import { KafkaConnection } from '../kafka-connection.ts';
import type { QueueClient, QueuePartition } from './queue-client.ts';

export const AckType = { gap: 0, accept: 1, release: 2, reject: 3, renew: 4 } as const;

export interface AcquiredRecord extends QueuePartition {
  readonly offset: number;
  /** Undefined if compaction has removed the record from its batch. */
  readonly value: string | undefined;
}

export interface Acknowledged {
  readonly record: AcquiredRecord;
  readonly type: keyof typeof AckType;
}

export interface Exchange {
  readonly records: readonly AcquiredRecord[];
  /** The error of each acknowledgement, in their order. */
  readonly errors: readonly number[];
  readonly hasFailedPartitions: boolean;
}

type FetchedPartition = ResponseOf<'shareFetch'>['responses'][number]['partitions'][number];

/** One share session on one connection, as a Kafka client keeps it. */
export class QueueSession {
  readonly connection: KafkaConnection;
  readonly #client: QueueClient;
  readonly #memberId: string;
  #partitions: readonly QueuePartition[] = [];
  #epoch = 0;

  constructor(client: QueueClient, broker: string, memberId: string) {
    this.connection = new KafkaConnection(client.ports, broker);
    this.#client = client;
    this.#memberId = memberId;
  }

  get isNew(): boolean {
    return this.#epoch === 0;
  }

  /** Resolves to undefined if the session has ended. */
  async fetch(
    partitions: readonly QueuePartition[],
    acks: readonly Acknowledged[],
    minBytes = 1,
  ): Promise<Exchange | undefined> {
    const { random } = this.#client.ports;
    const named = [...partitions, ...acks.map(({ record }) => record)];
    const forgotten = distinct([...this.#partitions, ...named]).filter((each) => !partitions.some(isSame(each)));
    const added = partitions.filter((each) => !this.#partitions.some(isSame(each)));
    this.#partitions = partitions;
    const response = await this.#client.send(this.connection, 'shareFetch', {
      ...this.#request(added, acks),
      maxWaitMs: 700,
      minBytes,
      batchSize: 100,
      shareAcquireMode: random.integer(2),
      maxRecords: [1, 5, 100][random.integer(3)]!,
      maxBytes: [500, 1 << 20][random.integer(2)]!,
      forgottenTopicsData: forgotten.map(({ topicId, partition }) => ({ topicId, partitions: [partition] })),
    });
    if (response?.errorCode !== Errors.NONE) return this.drop();
    const resultOf = (target: QueuePartition) => resultIn(response.responses, target);
    return {
      records: partitions.flatMap((target) => acquiredIn(target, resultOf(target))),
      errors: acks.map(({ record }) => resultOf(record)!.acknowledgeErrorCode),
      hasFailedPartitions: partitions.some((target) => resultOf(target)?.errorCode),
    };
  }

  /** Resolves to the error of each acknowledgement, or to undefined if the session has ended. */
  async acknowledge(acks: readonly Acknowledged[], closes = false): Promise<readonly number[] | undefined> {
    if (closes) this.#epoch = -1;
    const isRenewAck = acks.some(({ type }) => type === 'renew');
    const request = { ...this.#request([], acks), isRenewAck };
    const response = await this.#client.send(this.connection, 'shareAcknowledge', request);
    if (response?.errorCode !== Errors.NONE) return this.drop();
    if (closes) this.drop();
    return acks.map(({ record }) => resultIn(response.responses, record)!.errorCode);
  }

  /** Closes the connection without ending the session first, as a crash does. */
  drop(): undefined {
    this.connection.close();
    return undefined;
  }

  #request(added: readonly QueuePartition[], acks: readonly Acknowledged[]) {
    const topics = distinct([...added, ...acks.map(({ record }) => record)]).map((target) => {
      const acknowledgementBatches = acks
        .filter(({ record }) => isSame(target)(record))
        .map(({ record: { offset }, type }) => ({
          firstOffset: offset,
          lastOffset: offset,
          acknowledgeTypes: [AckType[type]],
        }))
        .sort((a, b) => a.firstOffset - b.firstOffset);
      return { topicId: target.topicId, partitions: [{ partitionIndex: target.partition, acknowledgementBatches }] };
    });
    return { groupId: this.#client.groupId, memberId: this.#memberId, shareSessionEpoch: this.#epoch++, topics };
  }
}

function isSame(a: QueuePartition): (b: QueuePartition) => boolean {
  return (b) => a.topicId === b.topicId && a.partition === b.partition;
}

function distinct(partitions: readonly QueuePartition[]): QueuePartition[] {
  return partitions.filter((each, at) => partitions.findIndex(isSame(each)) === at);
}

function resultIn<Result extends { readonly partitionIndex: number }>(
  responses: readonly { readonly topicId: string; readonly partitions: readonly Result[] }[],
  { topicId, partition }: QueuePartition,
): Result | undefined {
  const topic = responses.find((each) => each.topicId === topicId);
  return topic?.partitions.find(({ partitionIndex }) => partitionIndex === partition);
}

/** Throws if an acquired offset is not inside a batch that has records. */
function acquiredIn(target: QueuePartition, result: FetchedPartition | undefined): AcquiredRecord[] {
  if (result === undefined) return [];
  const { records, acquiredRecords } = result;
  const values = new Map<number, string | undefined>();
  for (let at = 0; at < records.length; at += batchBytes(records, at)) {
    if (isControl(records, at) || recordCountOf(records, at) === 0) continue;
    for (let offset = baseOffset(records, at); offset <= lastOffset(records, at); offset++)
      values.set(offset, undefined);
    for (const { offset, value } of decodeBatch(records, at)) values.set(offset, valueText(value));
  }
  return acquiredRecords.flatMap(({ firstOffset, lastOffset }) =>
    Array.from({ length: lastOffset - firstOffset + 1 }, (_, index) => {
      const offset = firstOffset + index;
      const what = `offset ${offset} of ${target.topic}-${target.partition} is acquired without a batch of records`;
      if (!values.has(offset)) fail('Q1 only records are delivered', what);
      return { ...target, offset, value: values.get(offset) };
    }),
  );
}
