// An input topic, an output topic and a dead-letter topic for one test of a transactional run.
import type { ConsumerOptions, ConsumerRecord, RunTransaction } from '@moldau/client';
import type { TestCluster } from '@moldau/testing';
import { expect, onTestFinished } from 'vitest';
import { until } from '../../kit/until.ts';

export const INPUT = ['0', '1', '2', '3', '4', '5', '6', '7'];

export interface PipelineOptions {
  readonly input?: readonly (string | Buffer)[];
  readonly partitions?: number;
  /** The configs of the output topic and the dead-letter topic. */
  readonly configs?: Readonly<Record<string, string>>;
}

let pipelines = 0;

/** Automatic commits are frequent, so that they would pass an unfinished record if they could. */
export async function startPipeline(
  cluster: TestCluster,
  { input = INPUT, partitions = 1, configs = {} }: PipelineOptions = {},
) {
  const name = `run-${++pipelines}`;
  const client = await cluster.client({ autoCommitIntervalMs: 10 });
  onTestFinished(() => client.close({ timeoutMs: 200 }));
  const [output, letters] = [`${name}-out`, `${name}-failed`];
  await client.admin.createTopics([
    { name, partitions },
    { name: output, configs },
    { name: letters, configs },
  ]);
  await client
    .producer()
    .sendMany(input.map((value, index) => ({ topic: name, partition: index % partitions, value })));
  const subscription = { group: name, from: 'beginning' } as const;
  const join = (own: Partial<ConsumerOptions> = {}, of = client) =>
    of.consumer({ ...subscription, topics: [name], ...own });
  const copy = (tx: RunTransaction, ...records: ConsumerRecord[]) => {
    for (const { value } of records) tx.send({ topic: output, value });
  };
  const committed = async () => (await client.admin.groupOffsets(name)).reduce((sum, { offset }) => sum + offset, 0);
  /** The committed output and dead letters, once the group has committed this many records. */
  const results = async (count = input.length) => {
    await until(`${count} records are committed`, async () => (await committed()) >= count);
    await until('no transaction is open', async () => {
      const open = (await client.admin.listTransactions()).filter(({ state }) => /Ongoing|Prepare/.test(state));
      return !open.some(({ transactionalId }) => transactionalId.startsWith(`${name}/`));
    });
    expect(await committed()).toBe(count);
    const read = async (from: string) => (await cluster.records(from)).map(({ value }) => String(value));
    return await Promise.all([read(output), read(letters)]);
  };
  const options = { transactionalId: `${name}/1`, deadLetterTopic: letters };
  return { name, client, output, letters, subscription, join, copy, committed, results, options };
}
