// The actions of load-program.ts through the SDK, and two of its own: `produce` at a fixed rate, and `connect`.
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import type * as Sdk from '@moldau/client';
import type { LoadResult } from './load.ts';
import {
  type Driver,
  finish,
  job,
  latencyOf,
  type NumberedRecord,
  nextRecord,
  openSender,
  runJob,
  startClocks,
} from './load-program.ts';

const TIMEOUT_MS = 60_000;

const { entryPoint, action, bootstrap, topic, partitions, amount, second: rate, settings } = job;
const sinceImport = startClocks();
const { connect } = (await import(pathToFileURL(entryPoint).href)) as typeof Sdk;
const cluster = await connect({ bootstrap, ...camelCased(settings) });
let producer: Sdk.Producer;

const driver: Driver = {
  async sender() {
    producer = cluster.producer();
    producer.on('error', (error) => {
      throw error;
    });
    return { sendOne: () => producer.send(nextRecord()), sendUntil };
  },
  async read(take) {
    const consumer = cluster.consumer({ topics: [topic], from: 'beginning', maxPollRecords: 10_000 });
    while (true) {
      const batch = await consumer.poll({ timeoutMs: TIMEOUT_MS });
      if (batch.length === 0) throw new Error('records are missing');
      for (const { partition, value } of batch) take(partition, value as Buffer);
    }
  },
};

if (action === 'connect') finish({ records: 0, ...sinceImport() });
else if (action === 'produce' && rate > 0) finish(await sendSteadily(amount));
else await runJob(driver);

function camelCased(settings: ReadonlyMap<string, string>): Sdk.ClusterOptions {
  const options = Array.from(settings, ([name, value]) => {
    const option = name.replace(/\.(\w)/g, (_, letter: string) => letter.toUpperCase());
    return [option, /^(\d+|true|false)$/.test(value) ? JSON.parse(value) : value];
  });
  return Object.fromEntries(options);
}

async function sendUntil(end: number): Promise<void> {
  while (performance.now() < end) if (!producer.enqueue(nextRecord())) await producer.room();
  await producer.flush();
}

/** Latency starts when a record was due, so it includes time in which the sender was blocked. */
async function sendSteadily(seconds: number): Promise<LoadResult> {
  await openSender(driver);
  const [begin, clocks] = [performance.now(), startClocks()];
  const latencies: number[] = [];
  const delivered: Sdk.Delivery<NumberedRecord & { due: number }> = (_error, _at, { due }) => {
    latencies.push(performance.now() - due);
  };
  for (let number = partitions; number < seconds * rate; number++) {
    const due = begin + ((number - partitions) * 1000) / rate;
    while (performance.now() < due) await sleep(1);
    producer.enqueue({ ...nextRecord(), due }, delivered);
  }
  await producer.flush();
  return { records: producer.metrics.acknowledged, ...clocks(), ...latencyOf(latencies) };
}
