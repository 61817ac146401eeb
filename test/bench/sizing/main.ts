// `npm run bench:sizing`: what one node does in a second of a processor, and what it keeps in memory (docs/sizing.md).
import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { connect } from '@moldau/client';
import { commandLine } from '../../command-line.ts';
import { Peer } from '../../differential/peer.ts';
import { machine } from '../calibration.ts';
import { touchMemory } from '../page-cache.ts';
import { table } from '../report.ts';
import { mean, spread } from '../statistics.ts';
import { usageOf } from '../systems/node-usage.ts';
import { startMoldau } from '../systems/start-moldau.ts';
import type { System } from '../systems/system.ts';
import { batchOf, Crowd, greet } from './crowd.ts';

const { port } = commandLine('bench:sizing', {
  port: { type: 'number', default: 0, describe: 'the first of the nodes; 0 takes free ones' },
} as const);

/** Of those that count; one more comes first. */
const RUNS = 3;
const LARGE = { clients: 6, requests: 25, records: 900, valueBytes: 1024 };
const SMALL = { clients: 30, requests: 300, records: 1, valueBytes: 100 };
const RECONNECTS = 50;
const MANY = 5000;
const IDLE_SECONDS = 5;

const work: string[][] = [];
const kept: string[][] = [];
await withNodes(1, (system) => measureWork(system, 'one node'));
await withNodes(3, (system) => measureWork(system, 'each of three replicas'));
await withNodes(1, measureConnections);
await withNodes(1, measurePartitions);
process.stdout.write(`${machine()}

${table(['work', 'of', 'in a second of the loop', 'least, most', 'all threads, to the loop'], work, 2)}
${table(['idle', 'memory', 'of a core'], kept, 1)}`);

async function withNodes(nodes: number, measure: (system: System) => Promise<void>): Promise<void> {
  const system = await startMoldau(nodes, 'fsync', {}, { port });
  try {
    await measure(system);
  } finally {
    await system.stop();
  }
}

async function measureWork(system: System, who: string): Promise<void> {
  const isAlone = system.pids.length === 1;
  const row = async (what: string, amount: number, run: (number: number) => Promise<void>) =>
    work.push([what, who, ...(await rate(system, amount, run))]);
  for (const shape of [LARGE, SMALL]) {
    const { clients, requests, records, valueBytes } = shape;
    using crowd = await Crowd.gather(system.bootstrap, `of-${records}`, clients);
    const batch = batchOf(records, valueBytes);
    const megabytes = (clients * requests * records * valueBytes) / 1e6;
    const [unit, amount] = shape === LARGE ? ['MB', megabytes] : ['requests', clients * requests];
    await row(`produce, ${unit}`, amount, () => {
      if (shape === LARGE) touchMemory(1.5e6 * megabytes * system.pids.length);
      return crowd.produce(batch, requests);
    });
    if (!isAlone) continue;
    await row(`fetch, ${unit}`, amount, (number) => crowd.fetch(batch, number * requests, (number + 1) * requests));
    if (shape === SMALL) await row('new connections', clients * RECONNECTS, () => crowd.reconnect(RECONNECTS));
  }
}

async function rate(system: System, amount: number, run: (number: number) => Promise<void>): Promise<string[]> {
  const [rates, factors]: [number[], number[]] = [[], []];
  await run(0);
  for (let number = 1; number <= RUNS; number++) {
    const [loopBefore, allBefore] = [loopSeconds(system), usageOf(system).cpuSeconds];
    await run(number);
    const loop = loopSeconds(system) - loopBefore;
    rates.push(amount / loop);
    factors.push((usageOf(system).cpuSeconds - allBefore) / loop);
  }
  const { median, min, max } = spread(rates);
  return [rounded(median), `${rounded(min)}, ${rounded(max)}`, spread(factors).median.toFixed(1)];
}

/** Of the first thread, as the mean of all nodes. */
function loopSeconds({ pids }: System): number {
  return mean(pids.map((pid) => Number.parseInt(readFileSync(`/proc/${pid}/schedstat`, 'utf8'), 10) / 1e9));
}

async function measureConnections(system: System): Promise<void> {
  const empty = await idle(system);
  kept.push(['a node', `${rounded(empty.bytes / 1e6)} MB`, percent(empty.share)]);
  const peers = Array.from({ length: MANY }, () => new Peer('node', system.bootstrap));
  try {
    for (const peer of peers) await greet(peer);
    kept.push(grown(`with ${rounded(MANY)} connections`, empty, await idle(system)));
  } finally {
    for (const peer of peers) peer.close();
  }
}

async function measurePartitions(system: System): Promise<void> {
  const empty = await idle(system);
  await using cluster = await connect({ bootstrap: system.bootstrap });
  await cluster.admin.createTopic({ name: 'many', partitions: MANY });
  await using producer = cluster.producer({ acks: 'all' });
  await producer.sendMany(Array.from({ length: MANY }, (_, partition) => ({ topic: 'many', partition, value: 'one' })));
  kept.push(grown(`with ${rounded(MANY)} partitions of one record`, empty, await idle(system)));
}

interface Idle {
  readonly bytes: number;
  /** Of a core. */
  readonly share: number;
}

async function idle(system: System): Promise<Idle> {
  await setTimeout(IDLE_SECONDS * 1000); // for what happened last
  const before = usageOf(system);
  await setTimeout(IDLE_SECONDS * 1000);
  const { cpuSeconds, residentBytes } = usageOf(system);
  return { bytes: residentBytes, share: (cpuSeconds - before.cpuSeconds) / IDLE_SECONDS };
}

function grown(what: string, empty: Idle, full: Idle): string[] {
  return [what, `${rounded((full.bytes - empty.bytes) / MANY / 1e3)} kB more for each`, percent(full.share)];
}

function percent(share: number): string {
  return `${(100 * share).toFixed(1)} %`;
}

function rounded(figure: number): string {
  return figure.toLocaleString('en-US', { maximumSignificantDigits: 2 });
}
