import { NO_LEADER, type Ports } from '@moldau/core';
import { OTHER_LOG_DIRECTORIES } from '../checks/stored-batches.ts';
import { BURST_TOPIC } from '../client/burst-topic.ts';
import { type BurstTarget, readSlowly, sendBurst, sendHalfRequest } from '../client/pressure-clients.ts';
import { CLIENT_PORT } from '../cluster/node-options.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import { FAULTS_END } from '../run/party.ts';
import type { Fault, FaultContext } from './fault-context.ts';

/** The workloads of a run write 20 to 100 kB per second, so a disk or link of these speeds falls behind. */
const THROTTLED_BYTES_PER_SECOND = [3000, 10_000, 30_000];
const RECORD_BYTES = [300, 2000, 6000];
/** The bytes of one burst are at most this many, so that it does not dominate the cost of the run. */
const BURST_BYTES = 120_000;
const REQUESTS_PER_CONNECTION = 3;
/** The usual time that a node needs to recover its logs, which it does at the disk's normal speed. */
const RECOVERY_MS = 300;

/** Draws when a throttle or a hang ends. They end by themselves, because the queued work is scheduled in advance. */
function drawEnd({ scheduler }: FaultContext, random: SeededRandom, shortestMs: number, longestMs: number): number {
  return Math.min(scheduler.now + random.between(shortestMs, longestMs), FAULTS_END);
}

/** Lowers the speed of one disk, or of all. */
export const throttledDisk: Fault = (context, random, target) => {
  const [speed, until] = [random.pick(THROTTLED_BYTES_PER_SECOND), drawEnd(context, random, 2000, 12_000)];
  for (const { disk } of random.chance(0.3) ? context.machines : [target]) disk.throughput.limit(speed, until);
  return () => {};
};

/** Stalls every operation of one disk, or of all, for longer than any timeout of the cluster. */
export const longDiskHang: Fault = (context, random, target) => {
  const until = drawEnd(context, random, 15_000, 30_000);
  for (const { disk } of random.chance(0.4) ? context.machines : [target]) disk.freeze(until);
  return () => {};
};

/** Stalls one log directory besides the home directory, for long enough that the broker may take it offline. */
export const directoryHang: Fault = (context, random, target) => {
  if (context.nodeOn(target)?.broker === undefined) return undefined;
  target.disk.freezeDirectory(random.pick(OTHER_LOG_DIRECTORIES), drawEnd(context, random, 15_000, 25_000));
  return () => {};
};

/** Lowers the speed of the links from the target, or to it, for nodes and clients alike. */
export const throttledLinks: Fault = (context, random, target) => {
  const [speed, until] = [random.pick(THROTTLED_BYTES_PER_SECOND), drawEnd(context, random, 2000, 12_000)];
  const isInbound = random.chance(0.5);
  for (const { name } of [...context.machines, ...context.clients]) {
    if (name === target.name) continue;
    const link = isInbound ? context.network.link(name, target.name) : context.network.link(target.name, name);
    link.throughput.limit(speed, until);
  }
  return () => {};
};

/** The process can open no file or directory until the fault ends. */
export const noDescriptors: Fault = (_context, _random, target) =>
  target.incarnation === undefined ? undefined : target.disk.exhaustDescriptors();

/** Runs clients of the burst topic on a machine of their own. The returned function ends their process. */
function startClients(
  context: FaultContext,
  count: number,
  client: (ports: Ports, target: BurstTarget) => void,
): (() => void) | undefined {
  const targets = (context.image.topicNamed(BURST_TOPIC)?.partitions ?? [])
    .filter(({ leader }) => leader !== NO_LEADER)
    .map(({ partition, leader }) => ({ partition, address: `${context.machines[leader - 1]!.name}:${CLIENT_PORT}` }));
  if (targets.length === 0) return undefined;
  const machine = context.addClient();
  machine.start((ports) => {
    for (let index = 0; index < count; index++) client(ports, targets[index % targets.length]!);
  });
  return () => machine.crash('process');
}

/** Many producers connect and send at the same moment. */
export const producerBurst: Fault = (context, random) => {
  const bytes = random.pick(RECORD_BYTES);
  const producers = Math.min(20, Math.floor(BURST_BYTES / bytes / REQUESTS_PER_CONNECTION));
  return startClients(context, producers, (ports, target) => sendBurst(ports, target, REQUESTS_PER_CONNECTION, bytes));
};

/** Consumers fetch much, and read it slowly or not at all. */
export const slowReaders: Fault = (context, random) => {
  const pauseMs = random.pick([200, 2000, FAULTS_END]);
  return startClients(context, 6, (ports, target) => {
    sendBurst(ports, target, 1, random.pick(RECORD_BYTES));
    readSlowly(ports, target, REQUESTS_PER_CONNECTION, pauseMs);
  });
};

/** Produce requests have a pool of their own, so the clients stall either in those or in another API. */
export const halfRequests: Fault = (context, random) => {
  const api = random.pick(['produce', 'metadata'] as const);
  const memory = context.members.find(({ running }) => running)?.running?.memory;
  const pool = memory?.[api === 'produce' ? 'requests' : 'controlRequests'].slow;
  // A few requests of this size fill the pool. Those above half of it wait in the line for oversized requests instead.
  const filling = Math.min(Math.floor((pool?.limitBytes ?? 0) / 3), Math.max(...RECORD_BYTES));
  const bytes = random.chance(0.5) ? filling : random.pick([40, ...RECORD_BYTES]);
  const request = { api, bytes, beginsFast: random.chance(0.5) };
  let first: BurstTarget | undefined;
  return startClients(context, 8, (ports, target) => {
    first ??= target;
    // Fast clients borrow from the other pool, so it takes all of them to fill both pools of one broker.
    sendHalfRequest(ports, request.beginsFast ? first : target, request);
  });
};

/** A broker misses a burst, and returns with a disk that is slower than its links. */
export const returnFarBehind: Fault = (context, random, target) => {
  const stopClients = target.incarnation && producerBurst(context, random, target);
  if (stopClients === undefined) return undefined;
  const start = context.keepDown(target);
  target.crash('process');
  return () => {
    stopClients();
    start();
    const { scheduler } = context;
    const [speed, until] = [random.pick(THROTTLED_BYTES_PER_SECOND), drawEnd(context, random, 5000, 12_000)];
    scheduler.after(RECOVERY_MS, scheduler.world, 'throttle the disk', () =>
      target.disk.throughput.limit(speed, until),
    );
  };
};
