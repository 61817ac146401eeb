import { PARTITIONS } from '../kit/clients/sample-records.ts';
import { codecs, type SentRecord, type Session, type ThirdPartyClient } from '../kit/clients/third-party-client.ts';
import { compareRecords } from './compare-records.ts';
import { Unsupported } from './conformance-test.ts';
import type { ReferenceClient } from './reference-client.ts';

export interface ScenarioContext {
  readonly client: ThirdPartyClient;
  readonly session: Session;
  readonly reference: ReferenceClient;
}

export interface Scenario {
  readonly name: string;
  /** The API under test is the first of these that the client sends. */
  readonly apis: readonly string[];
  /** Throws if the scenario fails. */
  run(context: ScenarioContext): Promise<void>;
}

/** How many records a member consumes before it leaves and another one joins. */
const READ_AT_ONCE = 100;

/** The scenarios that every client runs, in this order. */
export const scenarios: readonly Scenario[] = [
  { name: 'create a topic', apis: ['CreateTopics'], run: createTopic },
  { name: 'list topics', apis: ['Metadata'], run: listTopics },
  { name: 'find the leaders', apis: ['DescribeTopicPartitions', 'Metadata'], run: findLeaders },
  ...codecs.flatMap((codec): Scenario[] => [
    { name: `write and read back, ${codec}`, apis: ['Produce'], run: (context) => writeAndReadBack(context, codec) },
    { name: `read what the SDK wrote, ${codec}`, apis: ['Fetch'], run: (context) => readSdkRecords(context, codec) },
  ]),
  { name: 'write to an auto-created topic', apis: ['Produce'], run: writeToNewTopic },
  { name: 'write more than max.message.bytes at once', apis: ['Produce'], run: writeOversizedBatch },
  { name: "resume at the group's committed offsets", apis: ['OffsetCommit'], run: resumeInGroup },
  { name: 'seek by time', apis: ['ListOffsets'], run: seekByTime },
  { name: 'change a setting', apis: ['IncrementalAlterConfigs', 'AlterConfigs'], run: changeSetting },
  { name: 'read a setting', apis: ['DescribeConfigs'], run: readSetting },
  { name: 'add partitions', apis: ['CreatePartitions'], run: addPartitions },
  { name: 'delete a topic', apis: ['DeleteTopics'], run: deleteTopic },
];

async function createTopic({ client, session, reference }: ScenarioContext): Promise<void> {
  const topic = `${client.name}.created`;
  await operationOf(session, 'createTopic')(topic, PARTITIONS, { 'retention.ms': '86400001' });
  expectSame('partitions', (await reference.leaders(topic)).length, PARTITIONS);
  expectSame('retention.ms', await reference.config(topic, 'retention.ms'), '86400001');
}

async function listTopics({ session, reference }: ScenarioContext): Promise<void> {
  const topics = await session.topics();
  const missing = codecs.map((codec) => reference.written(codec)).filter((topic) => !topics.includes(topic));
  expectSame('missing topics', missing.join(), '');
}

async function findLeaders({ session, reference }: ScenarioContext): Promise<void> {
  const topic = reference.written('none');
  expectSame('leaders', (await session.leaders(topic)).join(), (await reference.leaders(topic)).join());
}

async function writeAndReadBack(
  { client, session, reference }: ScenarioContext,
  codec: (typeof codecs)[number],
): Promise<void> {
  const topic = `${client.name}.${codec}`;
  const records = reference.records.map((record) => toSupported(client, record));
  await reference.createTopic(topic);
  await session.produce(topic, codec, records);
  const seen = Map.groupBy(await reference.read(topic, records.length), ({ partition }) => partition);
  for (const [partition, sent] of Map.groupBy(records, ({ partition }) => partition)) {
    compareRecords(sent, seen.get(partition) ?? []);
    compareRecords(sent, await session.consume(topic, partition, sent.length));
  }
}

async function readSdkRecords({ session, reference }: ScenarioContext, codec: (typeof codecs)[number]): Promise<void> {
  for (const [partition, sent] of Map.groupBy(reference.records, ({ partition }) => partition))
    compareRecords(sent, await session.consume(reference.written(codec), partition, sent.length));
}

async function writeToNewTopic({ client, session, reference }: ScenarioContext): Promise<void> {
  const topic = `${client.name}.unknown`;
  const record = { partition: 0, key: null, value: Buffer.from('first'), headers: [], timestamp: undefined };
  await session.produce(topic, 'none', [record]);
  compareRecords([record], await reference.read(topic, 1));
}

/** Some clients split a rejected batch while later batches are in flight. The others must fail with a clear error. */
async function writeOversizedBatch({ client, session, reference }: ScenarioContext): Promise<void> {
  const topic = `${client.name}.small-batches`;
  await reference.createTopic(topic, { partitions: 1, configs: { 'max.message.bytes': '10000' } });
  const records = Array.from({ length: 200 }, (_, number): SentRecord => {
    const value = Buffer.from(`${number} `.padEnd(100, '.'));
    return { partition: 0, key: null, value, headers: [], timestamp: undefined };
  });
  try {
    await session.produce(topic, 'none', records);
  } catch (error) {
    if (/too.?large|larger than/i.test(String(error))) return;
    throw error;
  }
  compareRecords(records, await reference.read(topic, records.length));
}

/** A new member of the same group consumes each part of the topic. */
async function resumeInGroup({ client, session, reference }: ScenarioContext): Promise<void> {
  const topic = `${client.name}.group`;
  const readSome = operationOf(session, 'readInGroup');
  await reference.createTopic(topic);
  const written = await reference.spread(topic, 3 * READ_AT_ONCE, PARTITIONS);
  const seen: string[] = [];
  for (let left = written.length; left > 0; left = written.length - seen.length) {
    const positions = await readSome(topic, topic, Math.min(left, READ_AT_ONCE));
    seen.push(...positions.map(({ partition, offset }) => `${partition}:${offset}`));
  }
  const missing = written.filter(({ partition, offset }) => !seen.includes(`${partition}:${offset}`));
  expectSame('records read twice', seen.length - new Set(seen).size, 0);
  expectSame('records never read', missing.length, 0);
}

async function seekByTime({ session, reference }: ScenarioContext): Promise<void> {
  const [first, second] = reference.records as [SentRecord, SentRecord];
  const topic = reference.written('gzip');
  // The second record is older than the first, so a binary search by timestamp would fail.
  expectSame('offset at a time', await session.offsetAt(topic, 0, second.timestamp!), 0);
  expectSame('offset after a time', await session.offsetAt(topic, 0, first.timestamp! + 1), 2);
  const end = reference.records.filter(({ partition }) => partition === 0).length;
  const later = await session.offsetAt(topic, 0, Date.now());
  expectSame('offset after the last record', later, later === end ? end : -1);
}

async function changeSetting({ client, session, reference }: ScenarioContext): Promise<void> {
  const topic = `${client.name}.created`;
  await operationOf(session, 'alterConfig')(topic, 'max.message.bytes', '2000000');
  expectSame('max.message.bytes', await reference.config(topic, 'max.message.bytes'), '2000000');
}

async function readSetting({ session, reference }: ScenarioContext): Promise<void> {
  const value = await operationOf(session, 'describeConfig')(reference.written('none'), 'min.insync.replicas');
  expectSame('min.insync.replicas', value, '2');
}

async function addPartitions({ client, session, reference }: ScenarioContext): Promise<void> {
  const topic = `${client.name}.created`;
  await operationOf(session, 'addPartitions')(topic, PARTITIONS + 2);
  expectSame('partitions', (await reference.leaders(topic)).length, PARTITIONS + 2);
}

async function deleteTopic({ client, session, reference }: ScenarioContext): Promise<void> {
  const topic = `${client.name}.created`;
  await operationOf(session, 'deleteTopic')(topic);
  expectSame('partitions', (await reference.leaders(topic)).length, 0);
}

function operationOf<Name extends keyof Session>(session: Session, name: Name): NonNullable<Session[Name]> {
  const operation = session[name];
  if (operation === undefined) throw new Unsupported('the client does not support this operation');
  return operation.bind(session) as NonNullable<Session[Name]>;
}

function toSupported({ toSupported }: ThirdPartyClient, record: SentRecord): SentRecord {
  return toSupported?.(record) ?? record;
}

function expectSame(what: string, found: unknown, expected: unknown): void {
  if (found !== expected) throw new Error(`${what}: ${found}, should be ${expected}`);
}
