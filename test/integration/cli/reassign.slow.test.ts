// Drains a broker of a real cluster while records are being produced.

import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { moldau, type Result, start } from '../../kit/programs/moldau.ts';

const cluster = new ProcessCluster({ options: ['--brokers', '4', '--controllers', '1'], quiet: true });
let bootstrap: string;

const run = (line: string, input = ''): Promise<Result> => moldau(line.split(' '), input, bootstrap);
const json = async (line: string) => JSON.parse((await run(`${line} --json`)).stdout);

beforeAll(async () => {
  await cluster.up();
  ({ bootstrap } = cluster);
});

afterAll(() => cluster.close());

test('elect-leaders rejects a partition without a topic', async () => {
  const { stdout, stderr } = await run('elect-leaders --partition 0 --unclean');
  expect([stdout, stderr]).toEqual(['', expect.stringContaining('--partition 0 needs a topic')]);
});

test('a drained broker ends empty, and nothing sent meanwhile is lost', async () => {
  await run('topics create web --partitions 8');
  const load = steadyLoad('web');

  const { reassignments: plan } = await json('reassign drain --broker 2');
  expect(plan).toHaveLength(6);
  expect(await json('reassign list')).toEqual({ reassignments: [] });

  const drained = await run('reassign drain --broker 2 --throttle 50MB --execute --wait --json');
  expect(drained.code).toBe(0);
  const { reassignments: moved } = JSON.parse(drained.stdout) as { reassignments: object[] };
  expect(moved).toMatchObject(plan.map(({ topic, partition }: never) => ({ topic, partition, bytesLeft: 0 })));
  const { brokers } = await json('brokers list');
  expect(brokers).toContainEqual(expect.objectContaining({ id: 2, leaders: 0, replicas: 0 }));
  expect(readdirSync(join(cluster.directory, 'node-2')).filter((name) => /^web-\d+$/.test(name))).toEqual([]);
  expect((await run('configs describe topic web')).stdout).not.toContain('throttled');
  const logs = readdirSync(cluster.directory).filter((name) => name.endsWith('.log'));
  const audited = logs.map((name) => readFileSync(join(cluster.directory, name), 'utf8')).join('');
  expect(audited).toContain('request = AlterPartitionReassignments');
  expect(audited).toContain('request = AlterBalancer with result = NONE: drain 2');

  const sent = await load.end();
  const { stdout } = await run(`consume web --from-beginning --max-messages ${sent.length} --timeout 10000`);
  expect(stdout.trimEnd().split('\n').sort()).toEqual(sent.sort());
});

/** Produces lines until `end` is called. `end` resolves to the acknowledged lines, which must be all of them. */
function steadyLoad(topic: string): { end(): Promise<string[]> } {
  const producer: ChildProcess = start(['produce', topic], bootstrap);
  const lines: string[] = [];
  const timer = setInterval(() => {
    lines.push(`line ${lines.length}`);
    producer.stdin!.write(`${lines.at(-1)}\n`);
  }, 5);
  return {
    async end() {
      clearInterval(timer);
      producer.stdin!.end();
      expect(await once(producer, 'close')).toEqual([0, null]);
      return lines;
    },
  };
}
