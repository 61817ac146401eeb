// Three nodes in a process of their own, with all that they ask of Node watched from outside. The test gives orders as messages.
import { readdirSync, readlinkSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { installEdits } from '../../../packages/simulator/src/mutants/io/install-edits.ts';
import { plantedCosts } from '../planted-costs.ts';
import { CopyCounter } from './copy-counter.ts';
import { watchFileCalls } from './file-calls.ts';
import { HeldTime } from './held-time.ts';
import { intercept } from './intercept.ts';
import { watchLibcCalls } from './libc-calls.ts';
import { watchMemory } from './new-memory.ts';
import { Rest } from './rest.ts';
import { SocketCalls } from './socket-calls.ts';
import { Tally } from './tally.ts';
import { watchedPorts } from './watched-ports.ts';

const planted = plantedCosts.find(({ name }) => name === process.env.PLANTED_COST);
if (planted !== undefined) installEdits(planted.edits);

const [time, copies] = [new HeldTime(), new CopyCounter()];
const [calls, memory, requests, messages, messageBytes] = [
  new Tally(),
  new Tally(),
  new Tally(),
  new Tally(),
  new Tally(),
];
watchMemory(memory);
const sockets = await SocketCalls.watch(calls, copies);
const rest = new Rest(() => sockets.traffic);
watchFileCalls(calls, copies, rest);
await watchLibcCalls(calls);

// Only now, so that the product finds what is watched and planted.
const { MoldauNode } = await import('@moldau/server');
const { startCluster } = await import('@moldau/testing');
const { DeadlineScheduler } = await import('../../../packages/core/src/deadline-scheduler.ts');

intercept(MoldauNode, 'start', (call, args) => {
  args[1] = watchedPorts(args[1], { time, rest, calls, requests, messages, messageBytes });
  return call();
});
/** Each keeps any number of deadlines behind one timer. */
const schedulers = new Set<InstanceType<typeof DeadlineScheduler>>();
intercept(DeadlineScheduler.prototype, 'at', (call, _, scheduler) => {
  schedulers.add(scheduler);
  return call();
});

const settings = {
  'broker.session.timeout.ms': 3_600_000, // no busy machine fences one
  'native.calls.enable': true,
};
const cluster = await startCluster({ settings });
time.hold();
rest.isStrict = true;

const orders = {
  bootstrap: async () => cluster.bootstrap,

  pass: (ms: number) => time.pass(ms, () => rest.reached()),

  /** What was done since the last time, once a request of the `awaited` API has come and all that follows is over. */
  async take(awaited?: string) {
    while (awaited && requests.of(awaited) === 0) await setTimeout(1);
    await rest.reached();
    requests.take();
    return {
      calls: calls.take(),
      copies: copies.tally.take(),
      memory: memory.take(),
      messages: messages.take(),
      messageBytes: messageBytes.take(),
    };
  },

  async standing() {
    await rest.reached();
    const deadlines = [...schedulers].reduce((sum, { waiting }) => sum + waiting, 0);
    return { timers: time.waiting + deadlines, descriptors: openFiles().length };
  },
};

export type Orders = typeof orders;

/** Of partitions. */
function openFiles(): string[] {
  return readdirSync('/proc/self/fd').flatMap((fd) => {
    try {
      return readlinkSync(`/proc/self/fd/${fd}`).match(/\/moldau-[^/]+\/\d+\/[^_][^/]*-\d+(?:\/.*)?$/) ?? [];
    } catch {
      return []; // the one by which they were listed
    }
  });
}

process.on('message', async ([name, argument]: [keyof Orders, never]) => process.send!([await orders[name](argument)]));
process.once('disconnect', () => cluster.stop().finally(() => process.exit()));
process.send!([]);
