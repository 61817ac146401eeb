// Sets up and reads a cluster through the Kafka protocol, whether it is Apache Kafka or Moldau.
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { join } from 'node:path';
import { openKafkaClient } from '../../../packages/cli/src/client/open-kafka-client.ts';
import { type KafkaClient, LATEST, listOffsets } from '../../../packages/kafka-client/src/index.ts';
import { debianPackage } from '../installation.ts';
import { runProgram } from '../run-program.ts';
import { until } from '../until.ts';

/** The Java clients, for `ApacheKafka.java`. */
export const WORKLOAD = join(import.meta.dirname, 'Workload.java');

export interface NewTopic {
  readonly name: string;
  readonly partitions: number;
  readonly configs?: Readonly<Record<string, string>>;
}

export async function withClient<Result>(bootstrap: string, use: (client: KafkaClient) => Promise<Result>) {
  const client = openKafkaClient({ bootstrapServers: bootstrap.split(',') });
  try {
    return await use(client);
  } finally {
    client.close();
  }
}

/** Resolves when every partition has a leader that serves it. */
export async function createTopics(bootstrap: string, wanted: readonly NewTopic[]): Promise<void> {
  const topics = wanted.map(({ name, partitions, configs = {} }) => ({
    name,
    numPartitions: partitions,
    replicationFactor: -1,
    assignments: [],
    configs: Object.entries(configs).map(([name, value]) => ({ name, value })),
  }));
  const response = await withClient(bootstrap, (client) =>
    client.request('createTopics', { topics, timeoutMs: 60_000 }),
  );
  const failed = response.topics.find(({ errorCode }) => errorCode !== 0);
  if (failed !== undefined) throw new Error(`cannot create ${failed.name}: ${failed.errorMessage}`);
  for (const { name, partitions } of wanted) await endOffsets(bootstrap, name, partitions);
}

/** Sets the default `consumer_byte_rate` of all client ids, or removes it. */
export function setConsumerQuota(bootstrap: string, bytesPerSecond: number | undefined): Promise<void> {
  return setQuota(bootstrap, 'consumer_byte_rate', bytesPerSecond);
}

/** Sets a default quota of all client ids, or removes it. */
export async function setQuota(bootstrap: string, key: string, value: number | undefined): Promise<void> {
  const ops = [{ key, value: value ?? 0, remove: value === undefined }];
  const request = { entries: [{ entity: [{ entityType: 'client-id', entityName: null }], ops }], validateOnly: false };
  const [result] = (await withClient(bootstrap, (client) => client.request('alterClientQuotas', request))).entries;
  if (result!.errorCode !== 0) throw new Error(`cannot set the quota: ${result!.errorMessage}`);
}

export function endOffsets(bootstrap: string, topic: string, partitions: number): Promise<number[]> {
  const all = Array.from({ length: partitions }, (_, partition) => ({ topic, partition }));
  return withClient(bootstrap, (client) => until(`${topic} has leaders`, () => listOffsets(client, all, LATEST)));
}

export async function kcat(bootstrap: string, words: readonly string[], input?: string): Promise<string> {
  await debianPackage('kcat', 'kcat', '-V');
  const options = { timeoutMs: 180_000, input: input === undefined ? undefined : Buffer.from(input) };
  return String(await runProgram('kcat', ['-b', bootstrap, ...words], options));
}

export async function produceLines(bootstrap: string, topic: string, lines: readonly string[]): Promise<void> {
  await kcat(bootstrap, ['-P', '-t', topic, '-p', '0'], `${lines.join('\n')}\n`);
}

/** The values of a topic under `read_committed`. */
export async function committedValues(bootstrap: string, topic: string): Promise<string[]> {
  return (await kcat(bootstrap, ['-C', '-e', '-q', '-t', topic])).split('\n').slice(0, -1);
}

/** Hashes all that kcat prints for a partition: offsets, timestamps, keys and values. */
export async function partitionDigest(bootstrap: string, topic: string, partition: number, isolation: string) {
  await debianPackage('kcat', 'kcat', '-V');
  const words = ['-C', '-e', '-q', '-t', topic, '-p', String(partition), '-f', '%o %T %k %S %s\n'];
  const settings = ['-X', `isolation.level=${isolation}`, '-X', 'fetch.wait.max.ms=50'];
  const child = spawn('kcat', ['-b', bootstrap, ...words, ...settings], {
    stdio: ['ignore', 'pipe', 'inherit'],
    timeout: 300_000,
  });
  const hash = createHash('sha1');
  let bytes = 0;
  child.stdout.on('data', (chunk: Buffer) => {
    bytes += chunk.length;
    hash.update(chunk);
  });
  const [code] = await once(child, 'close');
  if (code !== 0) throw new Error(`kcat could not read ${topic}-${partition} from ${bootstrap}`);
  return { bytes, hash: hash.digest('hex') };
}
