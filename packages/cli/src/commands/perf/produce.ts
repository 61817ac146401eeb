import { randomBytes } from 'node:crypto';
import type { MoldauError } from '@moldau/core';
import { findTopic } from '@moldau/operations';
import { clientSettingOptions, givenClientSettings } from '../../client/client-settings.ts';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import type { Arguments, Help } from '../../command.ts';
import { Exit } from '../../command-failure.ts';
import { parseByteSize } from '../../terminal/byte-size.ts';
import { printNotice } from '../../terminal/print.ts';
import { printRate } from './print-rate.ts';

export const options = {
  ...connectOptions,
  ...clientSettingOptions,
  records: { type: 'number', default: 1_000_000, describe: 'The number of records to produce' },
  size: { type: 'string', default: '100', describe: 'The size of each value, in bytes or with a unit such as 10kB' },
  rate: { type: 'number', describe: 'The maximum number of records per second', defaultDescription: 'unlimited' },
} as const;

export const help: Help = {
  positionals: { topic: 'The topic to produce to' },
  examples: [['Produce 10,000 records of 1 kB', 'moldau perf produce orders --records 10000 --size 1kB']],
};

const SLICE_MS = 5;
const PERCENTILES = [50, 95, 99, 99.9];

/** Produces random records as fast as possible, or at `--rate`, and prints throughput and latency percentiles. */
export async function run(args: Arguments<typeof options, { readonly topic: string }>): Promise<number> {
  const size = parseByteSize('size', args.size);
  const { records, topic, rate = Number.POSITIVE_INFINITY } = args;
  await using cluster = await connectCluster(args, givenClientSettings(args));
  await findTopic(cluster, topic);
  const producer = cluster.producer();
  producer.on('error', ({ message }, count) => printNotice(`${count} records: ${message}`));
  const value = randomBytes(size);
  const latencies = new Float64Array(records);
  let acknowledged = 0;
  let lastAcknowledgedAt = 0;
  let isUnreachable = false;
  const start = performance.now();
  for (let i = 0; i < records; i++) {
    if (isUnreachable) {
      printNotice(`stopped after ${i} of ${records} records, because none was acknowledged for delivery.timeout.ms`);
      break;
    }
    if (i >= ((performance.now() - start + SLICE_MS) * rate) / 1000)
      await new Promise((resolve) => setTimeout(resolve, SLICE_MS));
    const sent = performance.now();
    const record = { topic, value, sent };
    const delivery = (error: MoldauError | undefined) => {
      if (error === undefined) {
        lastAcknowledgedAt = performance.now();
        latencies[acknowledged++] = lastAcknowledgedAt - sent;
      } else if (error.retriable && lastAcknowledgedAt < sent) isUnreachable = true;
    };
    if (!producer.enqueue(record, delivery)) await producer.room();
  }
  await producer.flush();
  printRate(acknowledged, acknowledged * size, performance.now() - start);
  const sorted = latencies.subarray(0, acknowledged).sort();
  const at = (percentile: number) => sorted[Math.floor((sorted.length * percentile) / 100)]?.toFixed(1);
  process.stdout.write(
    `latency ${PERCENTILES.map((percentile) => `p${percentile} ${at(percentile)} ms`).join(', ')}\n`,
  );
  return acknowledged === records ? 0 : Exit.failed;
}
