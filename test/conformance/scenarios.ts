import { compareRecords } from './compare-records.ts';
import { codecs, type ForeignClient, type SentRecord, type Session } from './foreign-client.ts';
import { PARTITIONS } from './sample-records.ts';
import { Unsayable } from './trial.ts';
import type { Witness } from './witness.ts';

export interface Scene {
  readonly client: ForeignClient;
  readonly session: Session;
  readonly witness: Witness;
}

export interface Scenario {
  readonly name: string;
  /** The API under test is the first of these that the client sends. */
  readonly apis: readonly string[];
  /** Throws if the scenario fails. */
  run(scene: Scene): Promise<void>;
}

/** How many records a member consumes before it leaves and another one joins. */
const READ_AT_ONCE = 100;

/** The scenarios that every client runs, in this order. */
export const scenarios: readonly Scenario[] = [
  { name: 'create a topic', apis: ['CreateTopics'], run: createTopic },
  { name: 'list topics', apis: ['Metadata'], run: listTopics },
  { name: 'find the leaders', apis: ['DescribeTopicPartitions', 'Metadata'], run: findLeaders },
  ...codecs.flatMap((codec): Scenario[] => [
    { name: `write and read back, ${codec}`, apis: ['Produce'], run: (scene) => writeAndReadBack(scene, codec) },
    { name: `read what our client wrote, ${codec}`, apis: ['Fetch'], run: (scene) => readOurs(scene, codec) },
  ]),
  { name: 'write to a topic nobody created', apis: ['Produce'], run: writeToNewTopic },
  { name: 'write more than a batch may hold', apis: ['Produce'], run: writeTooMuchAtOnce },
  { name: 'go on where its group stopped', apis: ['OffsetCommit'], run: goOnInGroup },
  { name: 'seek by time', apis: ['ListOffsets'], run: seekByTime },
  { name: 'change a setting', apis: ['IncrementalAlterConfigs', 'AlterConfigs'], run: changeSetting },
  { name: 'read a setting', apis: ['DescribeConfigs'], run: readSetting },
  { name: 'add partitions', apis: ['CreatePartitions'], run: addPartitions },
  { name: 'delete a topic', apis: ['DeleteTopics'], run: deleteTopic },
];

async function createTopic({ client, session, witness }: Scene): Promise<void> {
  const topic = `${client.name}.created`;
  await able(session, 'createTopic')(topic, PARTITIONS, { 'retention.ms': '86400001' });
  expectSame('partitions', (await witness.leaders(topic)).length, PARTITIONS);
  expectSame('retention.ms', await witness.config(topic, 'retention.ms'), '86400001');
}

async function listTopics({ session, witness }: Scene): Promise<void> {
  const topics = await session.topics();
  const missing = codecs.map((codec) => witness.written(codec)).filter((topic) => !topics.includes(topic));
  expectSame('missing topics', missing.join(), '');
}

async function findLeaders({ session, witness }: Scene): Promise<void> {
  const topic = witness.written('none');
  expectSame('leaders', (await session.leaders(topic)).join(), (await witness.leaders(topic)).join());
}

async function writeAndReadBack({ client, session, witness }: Scene, codec: (typeof codecs)[number]): Promise<void> {
  const topic = `${client.name}.${codec}`;
  const records = witness.records.map((record) => sayable(client, record));
  await witness.createTopic(topic);
  await session.produce(topic, codec, records);
  const seen = Map.groupBy(await witness.read(topic, records.length), ({ partition }) => partition);
  for (const [partition, sent] of Map.groupBy(records, ({ partition }) => partition)) {
    compareRecords(sent, seen.get(partition) ?? []);
    compareRecords(sent, await session.consume(topic, partition, sent.length));
  }
}

async function readOurs({ session, witness }: Scene, codec: (typeof codecs)[number]): Promise<void> {
  for (const [partition, sent] of Map.groupBy(witness.records, ({ partition }) => partition))
    compareRecords(sent, await session.consume(witness.written(codec), partition, sent.length));
}

async function writeToNewTopic({ client, session, witness }: Scene): Promise<void> {
  const topic = `${client.name}.unknown`;
  const record = { partition: 0, key: null, value: Buffer.from('first'), headers: [], timestamp: undefined };
  await session.produce(topic, 'none', [record]);
  compareRecords([record], await witness.read(topic, 1));
}

/** Some clients split a rejected batch while later batches are in flight. The others must fail with a clear error. */
async function writeTooMuchAtOnce({ client, session, witness }: Scene): Promise<void> {
  const topic = `${client.name}.small-batches`;
  await witness.createTopic(topic, { partitions: 1, configs: { 'max.message.bytes': '10000' } });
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
  compareRecords(records, await witness.read(topic, records.length));
}

/** A new member of the same group consumes each part of the topic. */
async function goOnInGroup({ client, session, witness }: Scene): Promise<void> {
  const topic = `${client.name}.group`;
  const readSome = able(session, 'readInGroup');
  await witness.createTopic(topic);
  const written = await witness.spread(topic, 3 * READ_AT_ONCE, PARTITIONS);
  const seen: string[] = [];
  for (let left = written.length; left > 0; left = written.length - seen.length) {
    const places = await readSome(topic, topic, Math.min(left, READ_AT_ONCE));
    seen.push(...places.map(({ partition, offset }) => `${partition}:${offset}`));
  }
  const missing = written.filter(({ partition, offset }) => !seen.includes(`${partition}:${offset}`));
  expectSame('records read twice', seen.length - new Set(seen).size, 0);
  expectSame('records that nobody read', missing.length, 0);
}

async function seekByTime({ session, witness }: Scene): Promise<void> {
  const [first, second] = witness.records as [SentRecord, SentRecord];
  const topic = witness.written('gzip');
  // The second record is older than the first, so a binary search by timestamp would fail.
  expectSame('offset at a time', await session.offsetAt(topic, 0, second.timestamp!), 0);
  expectSame('offset after a time', await session.offsetAt(topic, 0, first.timestamp! + 1), 2);
  const end = witness.records.filter(({ partition }) => partition === 0).length;
  const later = await session.offsetAt(topic, 0, Date.now());
  expectSame('offset after the last record', later, later === end ? end : -1);
}

async function changeSetting({ client, session, witness }: Scene): Promise<void> {
  const topic = `${client.name}.created`;
  await able(session, 'alterConfig')(topic, 'max.message.bytes', '2000000');
  expectSame('max.message.bytes', await witness.config(topic, 'max.message.bytes'), '2000000');
}

async function readSetting({ session, witness }: Scene): Promise<void> {
  const value = await able(session, 'describeConfig')(witness.written('none'), 'min.insync.replicas');
  expectSame('min.insync.replicas', value, '2');
}

async function addPartitions({ client, session, witness }: Scene): Promise<void> {
  const topic = `${client.name}.created`;
  await able(session, 'addPartitions')(topic, PARTITIONS + 2);
  expectSame('partitions', (await witness.leaders(topic)).length, PARTITIONS + 2);
}

async function deleteTopic({ client, session, witness }: Scene): Promise<void> {
  const topic = `${client.name}.created`;
  await able(session, 'deleteTopic')(topic);
  expectSame('partitions', (await witness.leaders(topic)).length, 0);
}

function able<Name extends keyof Session>(session: Session, name: Name): NonNullable<Session[Name]> {
  const act = session[name];
  if (act === undefined) throw new Unsayable('the client has no way to say it');
  return act.bind(session) as NonNullable<Session[Name]>;
}

function sayable({ sayable }: ForeignClient, record: SentRecord): SentRecord {
  return sayable?.(record) ?? record;
}

function expectSame(what: string, found: unknown, wanted: unknown): void {
  if (found !== wanted) throw new Error(`${what}: ${found}, should be ${wanted}`);
}
