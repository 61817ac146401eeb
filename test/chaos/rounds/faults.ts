import { setTimeout as sleep } from 'node:timers/promises';
import type { Machine } from '../kit/machine.ts';
import { type Machines, SMALL_DISK_MB } from '../kit/machines.ts';
import type { Target } from '../kit/network.ts';
import type { FaultKind, PlannedFault } from './fault-plan.ts';

/** Repairs the fault, and returns whether it took effect. Killing a node that was already down does not count. */
type Repair = () => boolean | Promise<boolean>;
/** Injects a fault, and returns the function that repairs it. */
type Fault = (victim: Machine, others: readonly Machine[], draw: number) => Repair | Promise<Repair>;

const DROP: Target = ['-j', 'DROP'];
const RESET: Target = ['-p', 'tcp', '-j', 'REJECT', '--reject-with', 'tcp-reset'];
const LOSS_MIN = 0.02;
const LOSS_MORE = 0.28;
/** The free space during `disk-full`. The load fills it within a second or two. */
const FREE_KB = 256;

const faults: Record<FaultKind, Fault> = {
  async killed(victim) {
    const ran = await victim.kill();
    return () => {
      victim.start();
      return ran;
    };
  },
  paused(victim) {
    const ran = victim.isRunning;
    victim.node.child?.kill('SIGSTOP');
    return () => {
      victim.node.child?.kill('SIGCONT');
      return ran;
    };
  },
  'cut-off': (victim, others) => filterTraffic(victim, { inbound: DROP, outbound: DROP }, others),
  'cut-from-all': (victim) => filterTraffic(victim, { inbound: DROP, outbound: DROP }),
  'cut-one-way': (victim, others, draw) =>
    filterTraffic(victim, draw < 0.5 ? { inbound: DROP } : { outbound: DROP }, others),
  'cut-from-one': (victim, others, draw) =>
    filterTraffic(victim, { inbound: DROP, outbound: DROP }, [others[Math.floor(draw * others.length)]!]),
  /** The broker keeps its clients and the other brokers, and receives nothing from the controllers. */
  'metadata-lags': (victim, others) =>
    filterTraffic(
      victim,
      { inbound: DROP },
      others.filter(({ node }) => node.roles.includes('controller')),
    ),
  'packets-lost'(victim, _others, draw) {
    const probability = String(LOSS_MIN + draw * LOSS_MORE);
    const loss = ['-m', 'statistic', '--mode', 'random', '--probability', probability, ...DROP];
    return filterTraffic(victim, { inbound: loss, outbound: loss });
  },
  'connections-reset': (victim, others, draw) =>
    filterTraffic(victim, { inbound: RESET }, draw < 0.5 ? others : undefined),
  'power-lost': (victim) => losePower([victim]),
  'power-lost-by-all': (victim, others) => losePower([victim, ...others]),
  /** The records that the node accepted while it was cut off exist nowhere else. */
  'cut-off-then-power-lost'(victim, others) {
    const heal = filterTraffic(victim, { inbound: DROP, outbound: DROP }, others);
    return async () => {
      const restore = await losePower([victim]);
      return [heal(), restore()].every(Boolean);
    };
  },
  'disk-full'(victim) {
    const { smallDisk } = victim;
    smallDisk!.shrink(FREE_KB);
    return () => {
      const wasFull = smallDisk!.isFull;
      smallDisk!.grow(SMALL_DISK_MB);
      victim.start(); // the node may have exited
      return wasFull;
    };
  },
  /** After a failed flush the node cannot trust its disk, so it is restarted. */
  'flush-failed'(victim) {
    victim.disk.failNextFlush();
    return async () => {
      const failed = !victim.disk.isFailurePending;
      victim.disk.cancelFailure();
      if (failed) await victim.kill();
      victim.start();
      return failed;
    };
  },
};

export interface InjectedFault {
  readonly kind: string;
  readonly machine: number;
}

export interface FaultListener {
  began(fault: InjectedFault): void;
  ended(fault: InjectedFault): void;
}

/**
 * Executes a plan. Resolves to how often each kind took effect, once the time is over and every node has been started.
 */
export async function injectFaults(
  machines: Machines,
  plan: readonly PlannedFault[],
  lengthMs: number,
  listener: FaultListener,
) {
  const start = performance.now();
  const effects = new Map<FaultKind, number>();
  const injected = plan.map(async (fault) => {
    const { kind, atMs, lastsMs, machine, draw } = fault;
    await sleep(start + atMs - performance.now());
    const others = machines.all.filter(({ id }) => id !== machine);
    const end = await faults[kind](machines.all[machine - 1]!, others, draw);
    listener.began(fault);
    await sleep(lastsMs);
    if (await end()) effects.set(kind, (effects.get(kind) ?? 0) + 1);
    listener.ended(fault);
  });
  // Waits for every fault even after an error, so that none touches the machines later.
  const ends = await Promise.allSettled([...injected, sleep(lengthMs)]);
  for (const end of ends) if (end.status === 'rejected') throw end.reason;
  for (const machine of machines.all) machine.start();
  return effects;
}

function filterTraffic(
  victim: Machine,
  how: { inbound?: Target; outbound?: Target },
  others?: readonly Machine[],
): () => boolean {
  const { id, network } = victim;
  network.filterTraffic(
    id,
    how,
    others?.map((other) => other.id),
  );
  return () => network.heal(id) > 0;
}

/** The fault takes effect only if a write was lost. Otherwise it was merely a kill. */
async function losePower(victims: readonly Machine[]): Promise<() => boolean> {
  const undone = await Promise.all(victims.map((victim) => victim.losePower()));
  return () => {
    for (const victim of victims) victim.restorePower();
    return undone.some((writes) => writes > 0);
  };
}

/** One `kind count` for each kind, sorted. */
export function describeEffects(effects: Iterable<readonly [string, number]>): string[] {
  const sums = new Map<string, number>();
  for (const [kind, times] of effects) sums.set(kind, (sums.get(kind) ?? 0) + times);
  return [...sums].map(([kind, times]) => `${kind} ${times}`).sort();
}
