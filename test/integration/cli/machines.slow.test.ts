// Three machines of two nodes each, simulated by three `moldau up` processes. The tests share one cluster and run in
// order.
import type { ChildProcess } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { connect } from '@moldau/client';
import { splitAddress } from '@moldau/core';
import { WAIT } from '@moldau/test-kit';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { Cluster } from '../../../packages/cli/src/cluster/cluster-file.ts';
import { addressesFrom, type NodeAddresses, takenAddresses } from '../../../packages/cli/src/cluster/free-ports.ts';
import { FIRST as FIRST_OF_TESTS } from '../../../packages/testing/src/free-ports.ts';
import { moldau, type Result, start } from '../../kit/programs/moldau.ts';

const directory = mkdtempSync(join(tmpdir(), 'moldau-test-'));
const MACHINES = [0, 1, 2];
const ups: ChildProcess[] = [];
/** The client port of each machine's first node. */
let firsts: NodeAddresses[];

const dirOf = (machine: number) => join(directory, String(machine));
const machineOf = (id: number) => Math.floor(id / 100);
const clusterOf = (machine: number) =>
  JSON.parse(readFileSync(join(dirOf(machine), 'cluster.json'), 'utf8')) as Cluster;
const run = (line: string, input = ''): Promise<Result> => moldau(line.split(' '), input, firsts[0]!.client);
const portOf = (machine: number) => firsts[machine]!.client.split(':')[1];
const voters = () => firsts.map(({ peer }, machine) => `${machine * 100 + 1}@${peer}`).join();

async function up(machine: number, options: string): Promise<void> {
  const line = `up --dir ${dirOf(machine)} --port ${portOf(machine)} --set broker.rack=m${machine} --json ${options}`;
  const child = start(line.trim().split(' '));
  ups[machine] = child;
  const complaints = text(child.stderr!);
  for await (const _ of createInterface({ input: child.stdout! })) return;
  throw new Error(`machine ${machine} did not start: ${await complaints}`);
}

/** The balancer would separate the racks before `doctor` looks at them. */
const upFromScratch = (machine: number) =>
  up(machine, `--nodes 2 --first-id ${machine * 100 + 1} --voters ${voters()} --restart --set balancer.mode=off`);

/** For each partition, the number of machines that have a replica. */
async function machinesOf(topic: string): Promise<number[]> {
  await using cluster = await connect({ bootstrap: firsts[0]!.client });
  const { topics } = await cluster.admin.metadata({ topics: [topic] });
  return topics[0]!.partitions.map(({ replicas }) => new Set(replicas.map(machineOf)).size);
}

/**
 * These ports are below the range of other tests, because the third machine's must stay free until it starts. They are
 * above 6697, because `fetch` blocks that port and several lower ones.
 */
async function lastingAddresses(): Promise<NodeAddresses[]> {
  const addresses = addressesFrom('127.0.0.1', randomInt(6700, 7500), 6);
  expect(splitAddress(addresses.at(-1)!.http).port).toBeLessThan(FIRST_OF_TESTS);
  return (await takenAddresses(addresses)).length === 0 ? addresses : await lastingAddresses();
}

beforeAll(async () => {
  firsts = (await lastingAddresses()).filter((_, index) => index % 2 === 0);
  await Promise.all([upFromScratch(0), upFromScratch(1)]);
});

afterAll(async () => {
  await Promise.all(MACHINES.map((machine) => moldau(['down', '--dir', dirOf(machine)])));
  rmSync(directory, { recursive: true });
});

test("a machine that would reuse another machine's ids is rejected before anything is written", async () => {
  const rejected = await run(`up --dir ${dirOf(2)} --port ${portOf(2)} --nodes 2 --voters ${voters()}`);
  expect(rejected).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/^moldau: --voters lists 1@.*--first-id.*\n$/),
  });
  expect(existsSync(dirOf(2))).toBe(false);
});

test('doctor finds replicas that were placed before the third machine joined, and balance repairs them', async () => {
  expect(await run('topics create early --partitions 2')).toMatchObject({ code: 0 });
  await upFromScratch(2);
  expect(new Set(MACHINES.map((machine) => clusterOf(machine).clusterId)).size).toBe(1);
  expect(clusterOf(2).nodes).toMatchObject([
    { id: 201, roles: ['broker', 'controller'] },
    { id: 202, roles: ['broker'] },
  ]);
  expect(await run('doctor')).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/6 brokers.*two replicas in one rack while another has none: early-0, early-1/s),
  });
  expect(await run('reassign balance --execute --wait')).toMatchObject({ code: 0 });
  expect(await machinesOf('early')).toEqual([3, 3]);
  expect((await run('doctor')).stdout).not.toContain('rack');
});

test('new partitions span all machines, and a plan that undoes this prints a warning', async () => {
  await run('topics create web --partitions 3');
  await run('topics alter web --partitions 5');
  await vi.waitFor(async () => expect(await machinesOf('web')).toEqual([3, 3, 3, 3, 3]), WAIT);
  expect(await run('reassign drain --broker 2')).toMatchObject({ code: 0, stderr: '' });
  expect((await run('reassign topic web --replicas-to 1,2,101')).stderr).toBe(
    'web-0 and 4 more will have two replicas in one rack while another has none\n',
  );
});

test('a crashed node is restarted, and a node that was stopped on purpose is not', async () => {
  const [crashing] = clusterOf(1).nodes;
  expect(await run(`node kill 102 --dir ${dirOf(1)}`)).toMatchObject({ code: 0 });
  process.kill(crashing!.pid!, 'SIGKILL');
  await vi.waitFor(() => expect([null, crashing!.pid]).not.toContain(clusterOf(1).nodes[0]!.pid), WAIT);
  expect(clusterOf(1).nodes[1]).toMatchObject({ pid: null, dismissed: true });
  expect(await run(`node start 102 --dir ${dirOf(1)}`)).toMatchObject({ code: 0 });
  expect(clusterOf(1).nodes[1]).not.toHaveProperty('dismissed');
});

test('all partitions survive the loss of a whole machine', async () => {
  await using cluster = await connect({ bootstrap: firsts[0]!.client });
  await using producer = cluster.producer({ acks: 'all' });
  const send = (value: string) =>
    producer.sendMany([0, 1, 2, 3, 4].map((partition) => ({ topic: 'web', partition, value })));
  await send('before');
  ups[2]!.kill('SIGKILL');
  await once(ups[2]!, 'exit');
  for (const { pid } of clusterOf(2).nodes) process.kill(pid!, 'SIGKILL');
  await send('after');
  const seen: string[] = [];
  await using consumer = cluster.consumer({ topics: ['web'], from: 'beginning' });
  for await (const { partition, value } of consumer) if (seen.push(`${partition} ${value}`) === 10) break;
  expect(seen.sort()).toEqual([0, 1, 2, 3, 4].flatMap((partition) => [`${partition} after`, `${partition} before`]));
});

test('a machine restarts with the configuration stored in its directory', async () => {
  await up(2, '');
  await using cluster = await connect({ bootstrap: firsts[2]!.client });
  const inSync = async () =>
    (await cluster.admin.metadata({ topics: ['web'] })).topics[0]!.partitions.map(({ isr }) => isr.length);
  await vi.waitFor(async () => expect(await inSync()).toEqual([3, 3, 3, 3, 3]), WAIT);
});
