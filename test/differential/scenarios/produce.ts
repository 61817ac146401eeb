import type { ProducerId, Timestamp, TopicId } from '@moldau/core';
import type { RequestInputOf } from '@moldau/kafka-protocol';
import { encodeBatch } from '@moldau/records';
import { batchOf, FIXTURE_TIME } from '../fixture.ts';
import { type Fixture, newest, type RequestBuilder, scenario } from '../scenario.ts';

type Batch = Parameters<typeof encodeBatch>[0];
type Partitions = RequestInputOf<'produce'>['topicData'][number]['partitionData'];

const UNKNOWN_ID = 'AAAAAAAAAAAAAAAAAAAB_w' as TopicId;
const TIMEOUT_MS = 10_000;
const PRODUCER = 4_000_000 as ProducerId;

const record = (value: string | null) => ({
  timestamp: FIXTURE_TIME as Timestamp,
  value: value === null ? null : Buffer.from(value),
});

function to(
  partitionData: Partitions,
  options: { acks?: number; transactionalId?: string } = {},
): RequestBuilder<'produce'> {
  return ({ topic, topicId }) => request([{ name: topic, topicId, partitionData }], options);
}

function request(
  topicData: RequestInputOf<'produce'>['topicData'],
  options: { acks?: number; transactionalId?: string } = {},
): RequestInputOf<'produce'> {
  return { acks: -1, timeoutMs: TIMEOUT_MS, topicData, ...options };
}

function batch(options: Partial<Batch>): RequestBuilder<'produce'> {
  return to([{ index: 1, records: encodeBatch({ records: [record('x'), record('y')], ...options }) }]);
}

function from(producerId: ProducerId, baseSequence: number, producerEpoch = 0): RequestBuilder<'produce'> {
  return to([{ index: 2, records: encodeBatch({ records: [record('p')], producerId, producerEpoch, baseSequence }) }]);
}

function damaged(damage: (batch: Buffer) => Buffer): RequestBuilder<'produce'> {
  return to([{ index: 1, records: damage(batchOf(['damaged'])) }]);
}

function withByte(at: number, value: number): (batch: Buffer) => Buffer {
  return (whole) => {
    whole[at] = value;
    return whole;
  };
}

const unknown = ({ version }: Fixture) => ({ name: `unknown-${version}`, topicId: UNKNOWN_ID });

export const produce = scenario('produce', {
  'one record': to([{ index: 0, records: batchOf(['one']) }]),
  'acks 1': to([{ index: 0, records: batchOf(['one']) }], { acks: 1 }),
  'acks 2': to([{ index: 0, records: batchOf(['one']) }], { acks: 2 }),
  'several partitions, one of them unknown': newest(
    to([
      { index: 1, records: batchOf(['a']) },
      { index: 9, records: batchOf(['b']) },
      { index: 0, records: batchOf(['c']) },
    ]),
  ),
  'a negative partition': to([{ index: -1, records: batchOf(['a']) }]),
  'an unknown topic': (fixture) =>
    request([{ ...unknown(fixture), partitionData: [{ index: 0, records: batchOf(['a']) }] }]),
  'no topics': () => request([]),
  'a topic without partitions': to([]),
  'records empty': to([{ index: 0, records: Buffer.alloc(0) }]),
  'two batches in one': to([{ index: 0, records: Buffer.concat([batchOf(['a']), batchOf(['b'])]) }]),
  gzip: batch({ compression: 'gzip' }),
  snappy: batch({ compression: 'snappy' }),
  lz4: batch({ compression: 'lz4' }),
  zstd: batch({ compression: 'zstd' }),
  'a null value and a null key': batch({ records: [record(null)] }),
  'a batch without records': batch({ records: [] }),
  'a wrong checksum': damaged(withByte(66, 0x7f)),
  'a wrong magic': damaged(withByte(16, 7)),
  'a batch cut short': damaged((whole) => whole.subarray(0, whole.length - 3)),
  'fewer bytes than a header': damaged((whole) => whole.subarray(0, 20)),
  'a control batch': batch({ control: true }),
  'a transactional batch without a transaction': batch({
    transactional: true,
    producerId: PRODUCER,
    producerEpoch: 0,
    baseSequence: 0,
  }),
  'larger than max.message.bytes': to([{ index: 0, records: batchOf(['x'.repeat(1_100_000)]) }]),
  'the first of a producer': from(PRODUCER, 0),
  'the same again': newest(from(PRODUCER, 0)),
  'the next': from(PRODUCER, 1),
  'a gap in the sequence': from(PRODUCER, 5),
  'a newer epoch that does not begin at 0': from(PRODUCER, 3, 1),
  'a newer epoch': from(PRODUCER, 0, 1),
  'an older epoch': from(PRODUCER, 2, 0),
  'a producer unknown here that does not begin at 0': from((PRODUCER + 1) as ProducerId, 7),
});
