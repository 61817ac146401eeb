import { randomBytes } from 'node:crypto';
import type { AdapterSession } from '../kit/clients/adapter-session.ts';
import { java, startJava } from '../kit/clients/java.ts';
import { sampleRecords } from '../kit/clients/sample-records.ts';
import { codecs, type SentRecord } from '../kit/clients/third-party-client.ts';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import type { ConformanceTest, TestContext } from './conformance-test.ts';
import { dumpFiles } from './dump-files.ts';
import { ReferenceClient } from './reference-client.ts';

interface Files {
  readonly what: string;
  /** A glob relative to the node's directory. */
  readonly pattern: string;
  readonly options: readonly string[];
  /** Each pattern must match the tool's output. */
  readonly prints: readonly RegExp[];
}

const metadataLog: Files = {
  what: 'metadata log',
  pattern: '__cluster_metadata-0/*.log',
  options: ['--cluster-metadata-decoder'],
  prints: [/LeaderChange: /, /"type":"TOPIC_RECORD".*"name":"kafka-dump"/, /"type":"PARTITION_CHANGE_RECORD"/],
};

const files: readonly Files[] = [
  {
    what: 'segments',
    pattern: '[!_]*/*.log',
    options: ['--deep-iteration'],
    prints: [
      /^Dumping .*kafka-dump-0\/0*[1-9]\d*\.log$/m,
      ...codecs.map((codec) => new RegExp(`compresscodec: ${codec} crc: \\d+ isvalid: true`)),
      /partitionLeaderEpoch: 0 /,
      /partitionLeaderEpoch: [1-9]/,
      /baseSequence: 0 .* producerId: \d+ producerEpoch: 0/,
      /keySize: -1 valueSize: \d+ sequence: \d+ headerKeys: \[again,again,empty,bytes,null\]/,
      /keySize: 1 valueSize: -1 /,
    ],
  },
  { what: 'offset indexes', pattern: '[!_]*/*.index', options: [], prints: [/^offset: \d+ position: \d+$/m] },
  { what: 'time indexes', pattern: '[!_]*/*.timeindex', options: [], prints: [/^timestamp: \d+ offset: \d+$/m] },
  {
    what: 'producer snapshots',
    pattern: '[!_]*/*.snapshot',
    options: [],
    prints: [
      /^producerId: \d+ producerEpoch: 0 /m,
      // The transactional producer: a marker of any coordinator epoch has ended its transaction.
      /producerEpoch: [1-9]\d* coordinatorEpoch: \d+ currentTxnFirstOffset: OptionalLong\.empty/,
    ],
  },
  {
    what: 'indexes of aborted transactions',
    pattern: '[!_]*/*.txnindex',
    options: [],
    prints: [/^version: 0 producerId: \d+ firstOffset: \d+ lastOffset: \d+ lastStableOffset: \d+$/m],
  },
  // The shared cluster takes snapshots so often that the killed node may download one, which empties its metadata log.
  { ...metadataLog, what: 'metadata logs of all nodes', pattern: `../*/${metadataLog.pattern}` },
  {
    what: 'metadata snapshot',
    pattern: '__cluster_metadata-0/*.checkpoint',
    options: ['--cluster-metadata-decoder'],
    prints: [/SnapshotHeader/, /"type":"REGISTER_BROKER_RECORD"/, /"type":"TOPIC_RECORD"/, /SnapshotFooter/],
  },
];

const TOPIC = 'kafka-dump';

/** Apache Kafka's DumpLogSegments reads the files of a node that was killed and came back. */
export const kafkaDump: ConformanceTest = {
  name: 'kafka-dump',
  install: () => java.install(),
  async begin({ cluster, reference }) {
    const dir = await writeAcrossKill({ cluster, reference });
    const session = await startJava();
    const steps = files.map((some) => ({
      scenario: `read ${some.what}`,
      apis: [],
      run: () => dump(session, dir, some),
    }));
    steps.push({ scenario: `read ${metadataLog.what}`, apis: [], run: () => dumpWholeMetadataLog(session) });
    return { steps, end: () => session.close() };
  },
};

/** With the default interval of snapshots, the killed node catches up from records and keeps its whole log. */
async function dumpWholeMetadataLog(session: AdapterSession): Promise<string> {
  await using cluster = await ProcessCluster.up();
  await using reference = await ReferenceClient.connect(cluster.bootstrap);
  return await dump(session, await writeAcrossKill({ cluster, reference }), metadataLog);
}

/** Writes several segments, with leader epochs before and after a kill. Returns the directory of the killed node. */
async function writeAcrossKill({ cluster, reference }: TestContext): Promise<string> {
  await reference.createTopic(TOPIC, { partitions: 1, configs: { 'segment.bytes': String(2 ** 20) } });
  for (const codec of codecs) await reference.write(TOPIC, codec, randomRecords());
  const samples = sampleRecords(Date.now()).filter(({ partition }) => partition === 0);
  await reference.write(TOPIC, 'none', samples);
  await reference.abort(TOPIC);
  const [leader] = await reference.leaders(TOPIC);
  await cluster.command('node', 'kill', String(leader));
  await reference.write(TOPIC, 'none', randomRecords());
  await cluster.start(leader!);
  await reference.inSync(TOPIC);
  await reference.write(TOPIC, 'none', randomRecords());
  return cluster.nodes.find(({ id }) => id === leader)!.dir;
}

/** Returns 800 KB of incompressible records. */
function randomRecords(): SentRecord[] {
  const parts = { partition: 0, key: null, headers: [], timestamp: undefined };
  return Array.from({ length: 100 }, () => ({ ...parts, value: randomBytes(8000) }));
}

async function dump(session: AdapterSession, dir: string, { pattern, options, prints }: Files): Promise<string> {
  const { files, output } = await dumpFiles(session, dir, pattern, options);
  const missing = prints.filter((wanted) => !wanted.test(output));
  if (missing.length > 0) throw new Error(`printed ${output.length} characters without ${missing.join(' and ')}`);
  return `${files} files`;
}
