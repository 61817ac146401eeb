import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { getOrCreate, maxOf } from '@moldau/core';
import { scheduler } from '@moldau/processing';
import { readThrough } from '../../kit/load/read-all.ts';
import type { ChildProgram } from '../../kit/programs/child-program.ts';
import { percentile } from '../../kit/statistics.ts';
import {
  centsOf,
  EPOCH,
  order,
  type ProcessingBench,
  type Row,
  seconds,
  TASKS,
  tasksOf,
  whole,
} from './processing-bench.ts';

const EXAMPLES = ['revenue', 'unpaid', 'calls'] as const;
/** Each batch has this many orders and repeats the first. Half of them are paid. */
const BATCH = 10;
const timeOf = (index: number) => EPOCH + index * 10_000;
const examples = (run: string) => ({
  input: 'shop',
  apps: Object.fromEntries(EXAMPLES.map((kind) => [`${run}-${kind}`, kind])),
});

/** Returns each key's values in order, and checks their total. */
export async function outputByKey({ client }: ProcessingBench, name: string, cents: number) {
  const values = new Map<string, string[]>();
  let total = 0;
  await readThrough(client, `${name}-out`, (record) => {
    getOrCreate(values, String(record.key), () => []).push(String(record.value));
    total += centsOf(record);
  });
  assert.equal(total, cents, `${name} has counted ${total} of ${cents}`);
  return values;
}

/** Three applications run through faults, and then read the same input undisturbed. */
export async function kills(bench: ProcessingBench): Promise<Row[]> {
  const outputs = ['faults', 'calm'].flatMap((run) => EXAMPLES.map((kind) => `${run}-${kind}-out`));
  await bench.createTopics(['shop-orders', 'shop-payments', ...outputs]);
  await bench.createCountries();
  let batches = 0;
  await using load = bench.repeat(async () => {
    const first = BATCH * batches++;
    const placed = (index: number) => order(index, { placedAt: timeOf(index) });
    const paid = (index: number) => ({ key: String(index), value: '{}', timestamp: timeOf(index + 30) });
    await Promise.all([
      bench.write('shop-orders', BATCH + 1, (at) => placed(first + Math.max(at - 1, 0))),
      bench.write('shop-payments', BATCH / 2, (at) => paid(first + 2 * at)),
      sleep(200),
    ]);
  });
  const { workers, rows } = await disturb(bench);
  await load[Symbol.asyncDispose]();
  // These keys reach every partition, so the last windows close and the last timers fire.
  const [orders, end] = [BATCH * batches, timeOf(BATCH * batches + 1000)];
  await bench.write('shop-orders', 40, (at) => order(-1 - at, { customer: 'customer-0', placedAt: end }));
  await bench.write('shop-payments', 40, (at) => ({ key: String(-1 - at), value: '{}', timestamp: end }));
  const totals = { revenue: orders + batches, unpaid: orders / 2, calls: orders + 40 };
  const finish = async (run: string, programs: readonly ChildProgram[]) => {
    for (const kind of EXAMPLES) {
      await using output = bench.follow(`${run}-${kind}-out`);
      await bench.until(`${run}-${kind} has counted ${totals[kind]}`, () => output.total >= totals[kind]);
    }
    await bench.stop(...programs);
    return await Promise.all(EXAMPLES.map((kind) => outputByKey(bench, `${run}-${kind}`, totals[kind])));
  };
  assert.deepEqual(await finish('faults', workers), await finish('calm', [bench.worker('calm', examples('calm'))]));
  return [[`each key's output for ${whole(orders)} orders`, 'as in an undisturbed run', 'the same'], ...rows];
}

/** Kills a dynamic member, a static member and a broker in turn, and then suspends a member. */
async function disturb(bench: ProcessingBench): Promise<{ workers: ChildProgram[]; rows: Row[] }> {
  const options = { ...examples('faults'), maxPollIntervalMs: bench.scaled(300_000, 15_000) };
  const start = (id: number) => bench.worker(`worker-${id}`, { ...options, ...(id === 1 && { instanceId: 'static' }) });
  const [workers, tasks, count] = [[start(0), start(1)], EXAMPLES.length * TASKS, bench.scaled(20, 3)];
  await using readers = new AsyncDisposableStack();
  const outputs = EXAMPLES.map((kind) => readers.use(bench.follow(`faults-${kind}-out`)));
  const working = async (members: readonly ChildProgram[]) => {
    await bench.balanced(members, tasks);
    const before = outputs.map(({ total }) => total);
    await bench.until('every output grows', () => outputs.every(({ total }, at) => total > before[at]!));
  };
  await working(workers);
  const recoveries: number[] = [];
  for (let kill = 0; kill < count; kill++) {
    const [victim, node, killedAt] = [kill % 3, 1 + (Math.floor(kill / 3) % bench.options.nodes), Date.now()];
    if (victim < workers.length) {
      await bench.killSoon(workers[victim]!);
      workers[victim] = start(victim);
    } else {
      await bench.brokers.kill(node);
      await bench.brokers.start(node);
    }
    await working(workers);
    recoveries.push(Date.now() - killedAt);
  }
  const [suspended, suspendedAt] = [workers[0]!, Date.now()];
  process.kill(suspended.pid, 'SIGSTOP');
  await working(workers.slice(1));
  const movedMs = Date.now() - suspendedAt;
  process.kill(suspended.pid, 'SIGCONT');
  await working(workers);
  const rows: Row[] = [
    [`the longest recovery from ${count} kills`, seconds(maxOf(recoveries)), ''],
    ['the tasks of a suspended process move', seconds(movedMs), ''],
  ];
  return { workers, rows };
}

/** The jobs exceed the heap (SP8). One is due in each millisecond. A job's lateness ends when a consumer has it. */
export async function jobs(bench: ProcessingBench): Promise<Row[]> {
  const [count, killCount] = [bench.scaled(1_000_000, 30_000), bench.scaled(10, 2)];
  const app = scheduler('jobs', { partitions: TASKS });
  await app.createTopics(bench.client);
  await bench.createTopics(['due']);
  const heap = ['--max-old-space-size=128', '--max-semi-space-size=16'];
  const start = () => bench.worker('scheduler', { apps: { jobs: 'jobs' }, instanceId: 'static' }, heap);
  let worker = start();
  await bench.balanced([worker]);
  const firstAt = Date.now() + 10_000 + Math.round(count / 4);
  const lateness = new Array<number>(count).fill(-1);
  await using output = bench.follow('due', ({ value, timestamp }) => {
    const job = Number(String(value));
    assert.equal(lateness[job], -1, `job ${job} was written twice`);
    assert.ok(Math.min(timestamp, Date.now()) >= firstAt + job, `job ${job} was written early`);
    lateness[job] = Date.now() - firstAt - job;
    return 1;
  });
  const schedule = (job: number) =>
    app.schedule(bench.producer, { id: `job-${job}`, at: firstAt + job, record: { topic: 'due', value: String(job) } });
  for (let from = 0; from < count; from += 5000)
    await Promise.all(Array.from({ length: Math.min(5000, count - from) }, (_, at) => schedule(from + at)));
  await bench.committed('jobs', await bench.endsOf('jobs.requests'));
  const waiting = count - output.total;
  const outages: [from: number, to: number][] = [];
  for (let kill = 1; kill <= killCount; kill++) {
    await bench.until('the next kill is due', () => output.total >= (count * kill) / (killCount + 1));
    await bench.killSoon(worker);
    const from = Date.now() - firstAt;
    worker = start();
    await bench.until('the scheduler is restored', () => tasksOf(worker).length === TASKS);
    outages.push([from, Date.now() - firstAt]);
  }
  await bench.until('every job is written', () => output.total === count);
  await bench.stop(worker);
  let written = 0;
  await readThrough(bench.client, 'due', () => written++);
  assert.equal(written, count, 'a job was written twice');
  // A job that was due in the second before a kill was not yet late.
  const steady = lateness.filter((_, job) => outages.every(([from, to]) => job < from - 1000 || job > to));
  // The jobs after a restore wait behind those that became due during it.
  const caughtUp = lateness.filter((_, job) =>
    outages.every(([from, to]) => job < from - 1000 || job > to + lateness[to]!),
  );
  const times = (all: number[]) => [0.5, 0.99, 1].map((part) => seconds(percentile(all, part))).join(', ');
  return [
    ['jobs that wait at once, in a heap of 128 MB', whole(waiting), '1,000,000'],
    [`${whole(count)} jobs through ${killCount} kills`, 'each once, none early', 'the same'],
    [`lateness of the ${whole(steady.length)} outside restores: p50, p99, maximum`, times(steady), '≤ 1 s'],
    [`of the ${whole(caughtUp.length)} that no backlog of a restore precedes`, times(caughtUp), ''],
    ['the longest restart', seconds(maxOf(outages.map(([from, to]) => to - from))), ''],
  ];
}
