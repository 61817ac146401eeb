// Compares the CPU time of a mirror's first copy with that of MirrorMaker 2 and its target broker, from the same Kafka.
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openKafkaClient } from '../../packages/cli/src/client/open-kafka-client.ts';
import { LATEST, listOffsets } from '../../packages/kafka-client/src/index.ts';
import { type ApacheKafka, startKafka } from '../kit/clusters/apache-kafka.ts';
import { nodeUsage } from '../kit/clusters/node-usage.ts';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { mavenJars } from '../kit/installation.ts';
import { createTopics, WORKLOAD } from '../kit/mirroring/kafka-source.ts';
import { until } from '../kit/until.ts';
import { table } from './report.ts';

const PARTITIONS = 6;
const RECORD_BYTES = 1024;
const TIMEOUT_MS = 900_000;
const POLL_MS = 200;

interface Sample {
  readonly gigabytes: number;
  readonly cpuSeconds: number;
}

/** The CPU seconds per GB of the whole copy, and of its second half, in which the JIT compilers have less to do. */
interface Cost {
  readonly whole: number;
  readonly warm: number;
}

export async function measureMirroring(mebibytes: number): Promise<string> {
  await using source = await startKafka();
  await createTopics(source.bootstrap, [{ name: 'bench', partitions: PARTITIONS }]);
  await source.java([WORKLOAD, 'fill', source.bootstrap, `bench:${mebibytes}:none:plain`], TIMEOUT_MS);
  const records = mebibytes * 1024;
  const [moldau, kafka] = [await ofMoldau(source, records), await ofMirrorMaker(source, records)];
  const row = (name: string, { whole, warm }: Cost) => [name, whole.toFixed(2), warm.toFixed(2)];
  const ratio = { whole: moldau.whole / kafka.whole, warm: moldau.warm / kafka.warm };
  const rows = [row('Moldau', moldau), row('MirrorMaker 2 and its target broker', kafka), row('ratio', ratio)];
  return table([`CPU seconds per GB, ${mebibytes} MiB`, 'whole copy', 'second half'], rows, 1);
}

async function ofMoldau(source: ApacheKafka, records: number): Promise<Cost> {
  const cluster = await ProcessCluster.up(['--nodes', '1']);
  try {
    const create = () => cluster.command('mirror', 'create', 'old', '--source', source.bootstrap, '--topics', 'bench');
    const [cost] = await Promise.all([follow(cluster.bootstrap, cluster.pids, records), create()]);
    return cost;
  } finally {
    await cluster.close();
  }
}

/** MirrorMaker gets large batches and buffers, which make it much cheaper than its defaults. */
async function ofMirrorMaker(source: ApacheKafka, records: number): Promise<Cost> {
  const jars = await mavenJars('mirror-maker-4.3.1', join(import.meta.dirname, 'mirror-maker/pom.xml'));
  await using target = await startKafka({ jvmOptions: [] });
  const internal = ['config.storage', 'offset.storage', 'status.storage', 'checkpoints.topic', 'heartbeats.topic'];
  const settings = [
    ...['clusters=a,b', `a.bootstrap.servers=${source.bootstrap}`, `b.bootstrap.servers=${target.bootstrap}`],
    ...['a->b.enabled=true', 'a->b.topics=bench', 'b->a.emit.heartbeats.enabled=false', 'replication.factor=1'],
    ...[...internal, 'offset-syncs.topic'].map((topic) => `${topic}.replication.factor=1`),
    'replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy',
    ...['b.producer.batch.size=524288', 'b.producer.linger.ms=50', 'b.producer.send.buffer.bytes=-1'],
    ...['a.consumer.max.poll.records=5000', 'a.consumer.receive.buffer.bytes=-1'],
  ];
  const file = join(target.directory, 'mm2.properties');
  writeFileSync(file, settings.join('\n'));
  const words = ['-Xmx1G', '-cp', join(jars, '*'), 'org.apache.kafka.connect.mirror.MirrorMaker', file];
  const worker = spawn('java', words, { stdio: 'ignore', timeout: TIMEOUT_MS, killSignal: 'SIGKILL' });
  try {
    return await follow(target.bootstrap, [worker.pid!, target.pid!], records);
  } finally {
    worker.kill('SIGKILL');
  }
}

/** Watches the target until it has all records. The start of the processes does not count: the first sample has the topic. */
async function follow(bootstrap: string, pids: readonly number[], records: number): Promise<Cost> {
  const client = openKafkaClient({ bootstrapServers: [bootstrap] });
  const partitions = Array.from({ length: PARTITIONS }, (_, partition) => ({ topic: 'bench', partition }));
  const samples: Sample[] = [];
  const isDone = async () => {
    const copied = (await listOffsets(client, partitions, LATEST)).reduce((sum, end) => sum + end);
    const cpuSeconds = pids.reduce((sum, pid) => sum + nodeUsage(pid).cpuSeconds, 0);
    if (copied === 0) samples.length = 0;
    samples.push({ gigabytes: (copied * RECORD_BYTES) / 1e9, cpuSeconds });
    return copied >= records;
  };
  await until('the copy is complete', isDone, TIMEOUT_MS, POLL_MS).finally(() => client.close());
  const last = samples.at(-1)!;
  const since = (first: Sample) => (last.cpuSeconds - first.cpuSeconds) / (last.gigabytes - first.gigabytes);
  const middle = samples.findLast(({ gigabytes }) => gigabytes <= last.gigabytes / 2) ?? samples[0]!;
  return { whole: since(samples[0]!), warm: since(middle) };
}
