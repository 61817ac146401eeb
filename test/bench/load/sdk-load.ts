// The `produce` and `consume` modes of kafka-load.c, through the SDK, with the same arguments and output.
import { setTimeout as sleep } from 'node:timers/promises';
import { type Cluster, type ClusterOptions, connect, type Delivery, type Producer } from '@moldau/client';
import { percentile } from '../../kit/statistics.ts';
import type { LoadResult } from './load.ts';
import { parseArguments, startClocks } from './load-program.ts';

const TIMEOUT_MS = 60_000;

const { action, bootstrap, topic, partitions, records, amount, rate, settings } = parseArguments(process.argv.slice(2));

const cluster = await connect({ bootstrap, ...camelCased(settings) });
const result = action === 'produce' ? await produce(cluster, amount, rate) : await consume(cluster, amount);
process.stdout.write(`${JSON.stringify(result)}\n`);
await cluster.close();

function camelCased(settings: readonly (readonly [string, string])[]): ClusterOptions {
  const options = settings.map(([name, value]) => {
    const option = name.replace(/\.(\w)/g, (_, letter: string) => letter.toUpperCase());
    return [option, Number.isNaN(Number(value)) ? value : Number(value)];
  });
  return Object.fromEntries(options);
}

async function produce(cluster: Cluster, seconds: number, rate: number): Promise<LoadResult> {
  const producer = cluster.producer();
  producer.on('error', (error) => {
    throw error;
  });
  for (let number = 0; number < partitions; number++)
    await producer.send({ topic, partition: number, value: records.value(number) }); // before the clocks start
  const [begin, clocks] = [performance.now(), startClocks()];
  const latencies = rate > 0 ? await sendSteadily(producer, begin, seconds, rate) : [];
  if (rate === 0) await sendAll(producer, begin + seconds * 1000);
  await producer.flush();
  const result = { records: producer.metrics.acknowledged, ...clocks() };
  if (rate === 0) return result;
  const at = (part: number) => percentile(latencies, part);
  return { ...result, p50Ms: at(0.5), p99Ms: at(0.99), p999Ms: at(0.999), longestMs: at(1) };
}

async function sendAll(producer: Producer, end: number): Promise<void> {
  for (let number = partitions; performance.now() < end; number++) {
    const record = { topic, partition: records.partitionOf(number), value: records.value(number) };
    if (!producer.enqueue(record)) await producer.room();
  }
}

/** Latency starts when a record was due, so it includes time in which the sender was blocked. */
async function sendSteadily(producer: Producer, begin: number, seconds: number, rate: number): Promise<number[]> {
  const latencies: number[] = [];
  const delivered: Delivery<{ topic: string; value: Buffer; due: number }> = (_error, _at, { due }) => {
    latencies.push(performance.now() - due);
  };
  for (let number = partitions; number < seconds * rate; number++) {
    const due = begin + ((number - partitions) * 1000) / rate;
    while (performance.now() < due) await sleep(1);
    producer.enqueue({ topic, partition: records.partitionOf(number), value: records.value(number), due }, delivered);
  }
  return latencies;
}

async function consume(cluster: Cluster, expected: number): Promise<LoadResult> {
  const clocks = startClocks();
  const consumer = cluster.consumer({ topics: [topic], from: 'beginning', maxPollRecords: 10_000 });
  let read = 0;
  while (read < expected) {
    const batch = await consumer.poll({ timeoutMs: TIMEOUT_MS });
    if (batch.length === 0) throw new Error('records are missing');
    for (const { partition, value } of batch) records.expectNext(partition, value);
    read += batch.length;
  }
  return { records: read, ...clocks() };
}
