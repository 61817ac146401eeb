// The simulator proves something about mirrors only if its source responds as Apache Kafka does. Each test gives both
// the same history, and sends both the same requests.
import { statSync, truncateSync, writeFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { Errors } from '@moldau/core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import {
  commitsOffsets,
  committedOffsets,
  EARLIEST,
  type KafkaClient,
  type KafkaClientError,
  LATEST,
  listGroups,
  topicConfigs,
} from '../../packages/kafka-client/src/index.ts';
import type { ResponseOf } from '../../packages/kafka-protocol/src/index.ts';
import { baseOffset, decodeBatch, isControl, maxTimestamp, nextOffset } from '../../packages/records/src/index.ts';
import { compactSource } from '../../packages/simulator/src/source/compact-source.ts';
import type { SourceProducer } from '../../packages/simulator/src/source/source-log.ts';
import { sourceHandlers } from '../../packages/simulator/src/source/source-responses.ts';
import { type ApacheKafka, startKafka } from '../kit/clusters/apache-kafka.ts';
import { firstSegment, forceRecovery, messageV1 } from '../kit/mirroring/kafka-files.ts';
import { createTopics, endOffsets, setConsumerQuota, setQuota, withClient } from '../kit/mirroring/kafka-source.ts';
import { startScriptedBroker } from '../kit/mirroring/scripted-broker.ts';
import { until } from '../kit/until.ts';

const TIMEOUT_MS = 60_000;
/** The last versions that name topics by name, and that leave a producer's epoch alone at the end of a transaction. */
const [FETCH_BY_NAME, PRODUCE] = [{ maxVersion: 12 }, { maxVersion: 11 }];

let kafka: ApacheKafka;
let scripted: Awaited<ReturnType<typeof startScriptedBroker>>;

beforeAll(async () => {
  scripted = await startScriptedBroker();
  kafka = await startKafka({ settings: { 'log.cleaner.backoff.ms': 100, 'log.retention.ms': -1 } });
});

afterAll(async () => {
  scripted?.stop();
  await kafka?.stop();
});

test('a response ends inside a batch, but has the first one whole', async () => {
  await create('partial');
  for (const value of ['a', 'b', 'c']) await write('partial', [`key=${value}`]);
  const bytes = logOf('partial').batches[0]!.stored!.length;
  for (const limit of [1, bytes, bytes + 20, 3 * bytes]) {
    const { records } = await same((client) => fetch(client, 'partial', { fetchOffset: 0, partitionMaxBytes: limit }));
    expect(records.length).toBe(Math.max(limit, bytes));
  }
  expect(await same((client) => fetch(client, 'partial', { fetchOffset: 3 }))).toMatchObject({ errorCode: 0 });
});

test('an offset out of range comes without the start and the end, and the start may lie inside a batch', async () => {
  await create('expired');
  for (const keys of ['abc', 'def']) await write('expired', [...keys]);
  const topics = [{ name: 'expired', partitions: [{ partitionIndex: 0, offset: 4 }] }];
  await onKafka((client) => client.request('deleteRecords', { topics, timeoutMs: TIMEOUT_MS }));
  Object.assign(logOf('expired'), { startOffset: 4 });
  const outOfRange = { errorCode: Errors.OFFSET_OUT_OF_RANGE, highWatermark: -1, logStartOffset: -1 };
  for (const fetchOffset of [0, 3, 7])
    expect(await same((client) => fetch(client, 'expired', { fetchOffset }))).toMatchObject(outOfRange);
  const { records, logStartOffset } = await same((client) => fetch(client, 'expired', { fetchOffset: 4 }));
  expect([baseOffset(records), logStartOffset]).toEqual([3, 4]);
  expect(await same((client) => offsetAt(client, 'expired', EARLIEST))).toEqual([0, 4]);
  expect(await same((client) => offsetAt(client, 'expired', LATEST))).toEqual([0, 6]);
});

test('only the id shows that a topic was created again', async () => {
  await create('recreated');
  await write('recreated', ['old']);
  const idOf = async (client: KafkaClient) => (await client.metadata(['recreated'])).topics.get('recreated')!.topicId;
  const [real, script] = await Promise.all([kafka, scripted].map(({ bootstrap }) => withClient(bootstrap, idOf)));
  const deletion = { topicNames: ['recreated'], timeoutMs: TIMEOUT_MS };
  await onKafka((client) => client.request('deleteTopics', deletion, { maxVersion: 5 }));
  scripted.source.topics.delete('recreated');
  const described = async (client: KafkaClient) => (await client.metadata(['recreated'])).topics.get('recreated')!;
  await until('the topic is gone', async () => (await onKafka(described)).errorCode !== Errors.NONE);
  expect(await same(async (client) => (await described(client)).errorCode)).toBe(Errors.UNKNOWN_TOPIC_OR_PARTITION);

  await create('recreated');
  for (const key of ['new', 'newer']) await write('recreated', [key]);
  const byName = await same((client) => fetch(client, 'recreated', { fetchOffset: 1, currentLeaderEpoch: 0 }));
  expect(String(decodeBatch(byName.records)[0]!.key)).toBe('newer');
  const byOldId = await same(async (client, isKafka) => {
    const topics = [{ topicId: (isKafka ? real : script)!, partitions: [{ partition: 0, ...FROM_START }] }];
    const { responses } = await client.request('fetch', { maxWaitMs: 0, minBytes: 0, topics });
    return responses[0]!.partitions[0]!.errorCode;
  });
  expect(byOldId).toBe(Errors.UNKNOWN_TOPIC_ID);
});

test('compaction leaves gaps between and inside batches, and empties an abort marker', async () => {
  const eager = { 'delete.retention.ms': '1', 'min.cleanable.dirty.ratio': '0', 'segment.ms': '1' };
  // Segments roll by the timestamps of their batches, and those of the scripted source are older than Kafka's marker.
  await create('compacted', { 'cleanup.policy': 'compact', 'message.timestamp.type': 'LogAppendTime', ...eager });
  const log = logOf('compacted');
  // A first batch without a newer value, so that both keep the log start.
  await write('compacted', ['first']);
  await write('compacted', ['a=1']);
  await write('compacted', ['b=1', 'a=2', 'deleted=', 'c=1']);
  const producer = await beginTransaction('compacted');
  await write('compacted', ['b=aborted'], producer);
  const layout = (client: KafkaClient) => layoutOf(client, 'compacted');
  expect(await same(async (client) => (await layout(client)).at(-1))).toBe('6-6: 6'); // An open transaction is served.
  await initProducer(); // The new epoch aborts it.
  log.endTransaction(producer.producerId, 'abort');
  await write('compacted', ['a=3']);
  compactSource(log, 0, 0, { chance: () => false });
  compactSource(log, 1, 0, { chance: () => true });
  const expected = await withClient(scripted.bootstrap, layout);
  expect(expected).toEqual(['0-0: 0', '2-5: 2,5', '7-7: marker', '8-8: 8']);
  // Kafka compacts only closed segments, and again only after more records.
  let actual: string[] = [];
  const isCompacted = async () => {
    await write('compacted', ['later']);
    actual = (await onKafka(layout)).slice(0, expected.length);
    return isDeepStrictEqual(actual, expected);
  };
  await until('Kafka has compacted the log', isCompacted, TIMEOUT_MS, 500).catch(() => {});
  expect(actual).toEqual(expected);
});

test('only the epochs show that a log was truncated and has grown again, and an old format is served as stored', async () => {
  for (const name of ['truncated', 'ancient']) await create(name);
  const log = logOf('truncated');
  await write('truncated', ['a', 'b']);
  const kept = statSync(firstSegment(kafka, 'truncated')).size;
  await write('truncated', ['lost']);
  const old = messageV1('old');
  await kafka.kill('SIGTERM');
  truncateSync(firstSegment(kafka, 'truncated'), kept);
  writeFileSync(firstSegment(kafka, 'ancient'), old);
  forceRecovery(kafka, ['truncated', 'ancient']);
  await kafka.start();
  for (const name of ['truncated', 'ancient']) await endOffsets(kafka.bootstrap, name, 1);
  const { topics } = await onKafka((client) => client.metadata(['truncated']));
  const { leaderEpoch } = topics.get('truncated')!.partitions[0]!;
  while (log.leaderEpoch < leaderEpoch) log.elect(log.leader, 1);
  for (const key of ['x', 'y']) await write('truncated', [key]);

  const at = (currentLeaderEpoch: number) =>
    same((client) => fetch(client, 'truncated', { fetchOffset: 3, currentLeaderEpoch }));
  expect(String(decodeBatch((await at(-1)).records)[0]!.key)).toBe('y');
  expect((await at(0)).errorCode).toBe(Errors.FENCED_LEADER_EPOCH);
  expect((await at(leaderEpoch + 1)).errorCode).toBe(Errors.UNKNOWN_LEADER_EPOCH);
  const ends = [];
  for (let epoch = 0; epoch <= leaderEpoch + 1; epoch++) ends.push(await same((client) => endOfEpoch(client, epoch)));
  expect([ends[0], ...ends.slice(-2)].map((end) => end!.endOffset)).toEqual([2, 4, -1]);

  logOf('ancient').write([{ key: Buffer.from('old'), value: null }]);
  logOf('ancient').commit();
  logOf('ancient').batches[0]!.stored = old;
  expect((await same((client) => fetch(client, 'ancient', {}))).records).toEqual(old);
});

test('read_committed ends at the first open transaction, and lists the aborted ones', async () => {
  // Kafka reads from one segment at a time, and would begin another for its marker.
  await create('isolated', { 'segment.ms': String(2 ** 50) });
  const log = logOf('isolated');
  await write('isolated', ['plain']);
  const producer = await beginTransaction('isolated');
  await write('isolated', ['aborted'], producer);
  await write('isolated', ['behind']);
  const read = (fetchOffset: number, isolationLevel: number) =>
    same(async (client) => {
      const topics = [{ topic: 'isolated', partitions: [{ partition: 0, ...FROM_START, fetchOffset }] }];
      const request = { maxWaitMs: 0, minBytes: 0, isolationLevel, topics };
      const fetched = (await client.request('fetch', request, FETCH_BY_NAME)).responses[0]!.partitions[0]!;
      const { highWatermark, lastStableOffset, abortedTransactions, records } = fetched;
      const aborted = (abortedTransactions ?? []).map(({ producerId, firstOffset }) => [producerId, firstOffset]);
      return { highWatermark, lastStableOffset, aborted, bytes: (records as Buffer).length };
    });
  const sizes = log.batches.map(({ stored }) => stored!.length);
  expect(await read(0, 1)).toEqual({ highWatermark: 3, lastStableOffset: 1, aborted: [], bytes: sizes[0] });
  expect(await read(2, 1)).toMatchObject({ bytes: 0 });
  expect(await read(2, 0)).toMatchObject({ lastStableOffset: 1, bytes: sizes[2] });
  expect(await same((client) => offsetAt(client, 'isolated', LATEST, 1))).toEqual([0, 1]);
  const time = maxTimestamp(log.batches[2]!.stored!);
  expect(await same((client) => offsetAt(client, 'isolated', time, 1))).toEqual([0, -1]);
  expect(await same((client) => offsetAt(client, 'isolated', time))).toEqual([0, 2]);
  expect(await same((client) => offsetAt(client, 'isolated', time + 1))).toEqual([0, -1]);

  await initProducer();
  log.endTransaction(producer.producerId, 'abort');
  await write('isolated', ['after']);
  await until('the abort is stable', async () => (await onKafka((c) => offsetAt(c, 'isolated', LATEST, 1)))[1] === 5);
  for (const offset of [0, 2, 3]) expect((await read(offset, 1)).aborted).toEqual([[producer.producerId, 1]]);
  expect(await read(4, 1)).toMatchObject({ lastStableOffset: 5, aborted: [] });
  expect(await read(0, 0)).toMatchObject({ aborted: [] });
});

test('topics, configs and groups are described alike, and so are unknown ones', async () => {
  await create('described', CONFIGS);
  await write('described', ['a', 'b']);
  const partitions = [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }];
  const commit = { groupId: 'readers', memberId: '', topics: [{ name: 'described', partitions }] };
  const errorOf = ({ topics }: ResponseOf<'offsetCommit'>) => topics[0]!.partitions[0]!.errorCode;
  await onKafka((client) =>
    client.retrying(TIMEOUT_MS, () =>
      client.toCoordinator('group', 'readers', 'offsetCommit', commit, errorOf, { maxVersion: 9 }),
    ),
  );
  scripted.source.groups.set('readers', new Map([['described', [1]]]));
  const topics = await same(async (client) =>
    Array.from((await client.metadata(['described', 'unknown'])).topics.values(), ({ name, errorCode, partitions }) => [
      name,
      errorCode,
      partitions.length,
    ]).sort(),
  );
  expect(topics).toEqual([
    ['described', Errors.NONE, 1],
    ['unknown', Errors.UNKNOWN_TOPIC_OR_PARTITION, 0],
  ]);
  const configs = await same(async (client) => {
    const found = await topicConfigs(client, ['described', 'unknown']);
    const [own, unknown] = [found.get('described') as Map<string, string>, found.get('unknown') as KafkaClientError];
    return [...Object.keys(CONFIGS).map((name) => own.get(name)), unknown.error];
  });
  expect(configs).toEqual([...Object.values(CONFIGS), 'UNKNOWN_TOPIC_OR_PARTITION']);
  // Kafka gives no protocol type to a group that has never had a member.
  const groups = await same(async (client) =>
    (await listGroups(client)).map((each) => [each.groupId, each.state, commitsOffsets(each)]),
  );
  expect(groups).toEqual([['readers', 'Empty', true]]);
  expect(await same((client) => committedOffsets(client, 'readers'))).toMatchObject([
    { topic: 'described', offset: 1 },
  ]);
  expect(await same((client) => committedOffsets(client, 'unknown'))).toEqual([]);
  const unknown = Errors.UNKNOWN_TOPIC_OR_PARTITION;
  expect(await same((client) => offsetAt(client, 'unknown', LATEST))).toEqual([unknown, -1]);
  expect(await same((client) => fetch(client, 'unknown', {}))).toMatchObject({ errorCode: unknown });
});

test('a response to a client that is over its quota has a throttle time and no partitions', async () => {
  await create('limited');
  await write('limited', [`key=${'v'.repeat(100_000)}`]);
  await setConsumerQuota(kafka.bootstrap, 1000);
  scripted.source.isThrottling = true;
  onTestFinished(async () => {
    scripted.source.isThrottling = false;
    await setConsumerQuota(kafka.bootstrap, undefined);
  });
  const topics = [{ topic: 'limited', partitions: [{ partition: 0, ...FROM_START }] }];
  const probe = async (client: KafkaClient) => {
    const { throttleTimeMs, ...rest } = await client.request(
      'fetch',
      { maxWaitMs: 0, minBytes: 0, topics },
      FETCH_BY_NAME,
    );
    return { isThrottled: throttleTimeMs > 0, ...rest };
  };
  await until('Kafka applies the quota', async () => (await onKafka(probe)).isThrottled);
  expect(await same(probe)).toMatchObject({ isThrottled: true, errorCode: Errors.NONE, responses: [] });
  expect(await same((client) => offsetAt(client, 'limited', LATEST))).toEqual([Errors.NONE, 1]);
});

test('under a request quota every response has a throttle time, and only that of Fetch lacks its results', async () => {
  await create('busy', CONFIGS);
  await write('busy', ['a']);
  await onKafka((client) => client.retrying(TIMEOUT_MS, () => committedOffsets(client, 'idle')));
  const at = (fields: object) => [
    { name: 'busy', topic: 'busy', partitions: [{ partition: 0, partitionIndex: 0, ...fields }] },
  ];
  const requests = {
    apiVersions: { clientSoftwareName: 'test', clientSoftwareVersion: '1' },
    metadata: { topics: [{ name: 'busy' }], allowAutoTopicCreation: false },
    listOffsets: { replicaId: -1, topics: at({ timestamp: LATEST }) },
    offsetForLeaderEpoch: { replicaId: -1, topics: at({ leaderEpoch: 0 }) },
    describeConfigs: { resources: [{ resourceType: 2, resourceName: 'busy', configurationKeys: null }] },
    findCoordinator: { key: 'idle', keyType: 0 },
    listGroups: {},
    offsetFetch: { groupId: 'idle', topics: null },
    fetch: { maxWaitMs: 0, minBytes: 0, topics: at(FROM_START) },
  };
  expect(Object.keys(requests).sort()).toEqual([...Object.keys(sourceHandlers), 'fetch'].sort());
  const send = async (bootstrap: string, name: string) => {
    const maxVersion = { fetch: 12, findCoordinator: 2, offsetFetch: 5 }[name];
    const request = requests[name as keyof typeof requests] as never;
    const response = await withClient(bootstrap, async (client) =>
      (await client.connect(bootstrap)).request(name as 'metadata', request, maxVersion ? { maxVersion } : {}),
    );
    const { throttleTimeMs, ...rest } = response;
    // That epoch of ApiVersions rises with Kafka's metadata log.
    return { isThrottled: throttleTimeMs > 0, rest: { ...rest, finalizedFeaturesEpoch: 0 } };
  };
  const sendAll = (bootstrap: string) => Promise.all(Object.keys(requests).map((name) => send(bootstrap, name)));
  const brokers = [kafka.bootstrap, scripted.bootstrap];
  const before = await Promise.all(brokers.map(sendAll));
  await setQuota(kafka.bootstrap, 'request_percentage', 0.0001);
  Object.assign(scripted.source, { isThrottling: true, limitsRequests: true });
  onTestFinished(async () => {
    Object.assign(scripted.source, { isThrottling: false, limitsRequests: false });
    await setQuota(kafka.bootstrap, 'request_percentage', undefined);
  });
  await until('Kafka applies the quota', async () => (await send(kafka.bootstrap, 'listOffsets')).isThrottled);
  for (const [index, bootstrap] of brokers.entries()) {
    const expected = before[index]!.map(({ rest }) => ({
      isThrottled: true,
      rest: 'responses' in rest ? { ...rest, responses: [] } : rest,
    }));
    expect(await sendAll(bootstrap)).toEqual(expected);
  }
});

const CONFIGS = { 'cleanup.policy': 'delete', 'retention.ms': '-1' };
const FROM_START = { fetchOffset: 0, partitionMaxBytes: 1 << 20, currentLeaderEpoch: -1 };

function logOf(topic: string) {
  return scripted.source.log(topic, 0)!;
}

function onKafka<Result>(use: (client: KafkaClient) => Promise<Result>): Promise<Result> {
  return withClient(kafka.bootstrap, use);
}

/** Sends the requests to both brokers, and returns the result if it is the same. */
async function same<Result>(probe: (client: KafkaClient, isKafka: boolean) => Promise<Result>): Promise<Result> {
  const real = await onKafka((client) => probe(client, true));
  expect(await withClient(scripted.bootstrap, (client) => probe(client, false))).toEqual(real);
  return real;
}

async function create(name: string, configs: Record<string, string> = {}): Promise<void> {
  await createTopics(kafka.bootstrap, [{ name, partitions: 1, configs }]);
  scripted.source.createTopic(name, 1, configs);
}

/** Writes one batch to the scripted source, and the same bytes to Kafka. A record is `key`, `key=value` or `key=`. */
async function write(name: string, texts: readonly string[], producer?: SourceProducer): Promise<void> {
  const log = logOf(name);
  const parse = ([key, value = key]: string[]) => ({
    key: Buffer.from(key!),
    value: value ? Buffer.from(value) : null,
  });
  const [offset, parsed] = [log.endOffset, texts.map((text) => parse(text.split('=')))];
  await until('Kafka has reached the offset', async () => (await endOffsets(kafka.bootstrap, name, 1))[0] === offset);
  log.write(parsed, producer, producer !== undefined);
  log.commit();
  const records = Buffer.from(log.batches.at(-1)!.stored!).fill(0, 0, 8); // A producer sends the base offset 0.
  const topicData = [{ name, partitionData: [{ index: 0, records }] }];
  const request = { transactionalId: producer ? 'writer' : null, acks: -1, timeoutMs: TIMEOUT_MS, topicData };
  const { responses } = await onKafka((client) => client.request('produce', request, PRODUCE));
  expect(responses[0]!.partitionResponses[0]).toMatchObject({ errorCode: Errors.NONE, baseOffset: offset });
}

function initProducer(): Promise<SourceProducer> {
  return until('Kafka has a transaction coordinator', () =>
    onKafka(async (client) => {
      const coordinator = await client.coordinator('transaction', 'writer');
      const request = { transactionalId: 'writer', transactionTimeoutMs: 10 * TIMEOUT_MS };
      const { errorCode, producerId, producerEpoch } = await coordinator.request('initProducerId', request);
      return errorCode === Errors.NONE && { producerId, producerEpoch };
    }),
  );
}

async function beginTransaction(name: string): Promise<SourceProducer> {
  const producer = await initProducer();
  const request = {
    v3AndBelowTransactionalId: 'writer',
    v3AndBelowTopics: [{ name, partitions: [0] }],
    v3AndBelowProducerId: producer.producerId,
    v3AndBelowProducerEpoch: producer.producerEpoch,
  };
  await onKafka((client) => client.request('addPartitionsToTxn', request, { maxVersion: 3 }));
  return producer;
}

async function fetch(client: KafkaClient, topic: string, position: Partial<typeof FROM_START>) {
  const topics = [{ topic, partitions: [{ partition: 0, ...FROM_START, ...position }] }];
  const { responses } = await client.request('fetch', { maxWaitMs: 0, minBytes: 0, topics }, FETCH_BY_NAME);
  const { errorCode, highWatermark, logStartOffset, records } = responses[0]!.partitions[0]!;
  return { errorCode, highWatermark, logStartOffset, records: Buffer.from((records as Buffer | null) ?? []) };
}

async function offsetAt(client: KafkaClient, name: string, timestamp: number, isolationLevel = 0): Promise<number[]> {
  const topics = [{ name, partitions: [{ partitionIndex: 0, timestamp }] }];
  const { errorCode, offset } = (await client.request('listOffsets', { replicaId: -1, isolationLevel, topics }))
    .topics[0]!.partitions[0]!;
  return [errorCode, offset];
}

async function endOfEpoch(client: KafkaClient, leaderEpoch: number) {
  const topics = [{ topic: 'truncated', partitions: [{ partition: 0, leaderEpoch }] }];
  return (await client.request('offsetForLeaderEpoch', { replicaId: -1, topics })).topics[0]!.partitions[0]!;
}

/** The offsets that each batch spans, and those of its records. Kafka changes other bytes when it compacts a batch. */
async function layoutOf(client: KafkaClient, topic: string, fetchOffset = 0): Promise<string[]> {
  const { records: batch } = await fetch(client, topic, { fetchOffset, partitionMaxBytes: 1 });
  if (batch.length === 0) return [];
  const contents = [...(isControl(batch) ? ['marker'] : []), ...decodeBatch(batch).map(({ offset }) => offset)];
  const next = nextOffset(batch);
  return [`${baseOffset(batch)}-${next - 1}: ${contents}`, ...(await layoutOf(client, topic, next))];
}
