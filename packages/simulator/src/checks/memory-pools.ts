import type { ClusterMember, RunningNode } from '../cluster/cluster-member.ts';
import type { Scheduler } from '../kernel/scheduler.ts';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';
import { fail } from './violation.ts';

/** A pool admits one message beyond its limit for each log directory. */
const MESSAGES_BEYOND = 3;
/** It also counts what the node writes itself, such as markers, and the parts of uploads. */
const OWN_BYTES = 64 * 1024;
/** A response counts with the whole buffers that it refers to, such as the slabs of the batch cache. */
const RESPONSE_OVERSHOOT_BYTES = 2 << 20;
/** Requests that wait at a broker outlive their client by less than this. */
const RELEASE_MS = 35_000;
const LOOK_MS = 50;

interface Cluster {
  readonly clients: readonly SimulatedMachine[];
  readonly members: readonly ClusterMember[];
  readonly scheduler: Scheduler;
}

/** B1: no pool of the node exceeds its limit by more than the items that it admits one at a time. */
export function checkPoolLimits({ memory, incarnation }: RunningNode): void {
  const { writes, replication } = memory;
  for (const pool of memory.pools) {
    const { name, usedBytes, limitBytes } = pool;
    if (usedBytes <= limitBytes) continue;
    // The backlog of a log changes its pool with the role of the replica, so these two keep their limits together.
    const together = pool === writes || pool === replication ? [writes, replication] : [pool];
    const ownBytes = /^(responses|region-copies)/.test(name) ? RESPONSE_OVERSHOOT_BYTES : OWN_BYTES;
    const allowed = ownBytes + MESSAGES_BEYOND * incarnation.largestMessageBytes;
    if (together.reduce((excess, each) => excess + each.usedBytes - each.limitBytes - allowed, 0) > 0)
      fail('B1 a pool keeps its limit', `${incarnation.name} has ${usedBytes} bytes of ${limitBytes} in '${name}'`);
  }
}

/** B2: once the clients have gone, each pool of each node becomes empty. It ends the processes of the clients. */
export async function checkPoolsAtRest({ clients, members, scheduler }: Cluster): Promise<void> {
  for (const client of clients) client.crash('process');
  let used = members.flatMap(({ running }) => running?.memory.pools.map((pool) => ({ pool, ...running })) ?? []);
  for (const end = scheduler.now + RELEASE_MS; ; await scheduler.runUntil(scheduler.now + LOOK_MS)) {
    used = used.filter(({ pool, incarnation }) => incarnation.alive && (pool.usedBytes > 0 || pool.hasWaiters));
    if (used.length === 0) return;
    if (scheduler.now < end) continue;
    const leaks = used.map(
      ({ pool, incarnation }) => `${incarnation.name} keeps ${pool.usedBytes} bytes of '${pool.name}'`,
    );
    fail('B2 the pools are empty at rest', leaks.join(', '));
  }
}
