import { setTimeout as sleep } from 'node:timers/promises';
import type { Machine } from '../kit/machine.ts';
import { type Machines, SMALL_DISK_MB } from '../kit/machines.ts';
import type { Target } from '../kit/network.ts';
import type { FaultKind, PlannedFault } from './fault-plan.ts';

/** Ends the harm. Answers whether there was any: a node killed while it was down does not count. */
type End = () => boolean | Promise<boolean>;
/** Begins it. */
type Fault = (victim: Machine, others: readonly Machine[], draw: number) => End | Promise<End>;

const DROP: Target = ['-j', 'DROP'];
const RESET: Target = ['-p', 'tcp', '-j', 'REJECT', '--reject-with', 'tcp-reset'];
const LOSS_MIN = 0.02;
const LOSS_MORE = 0.28;
/** Filled within a second or two. */
const ROOM_KB = 256;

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
    victim.pause();
    return () => {
      victim.resume();
      return ran;
    };
  },
  'cut-off': (victim, others) => treat(victim, { hears: DROP, says: DROP }, others),
  'cut-from-all': (victim) => treat(victim, { hears: DROP, says: DROP }),
  'cut-one-way': (victim, others, draw) => treat(victim, draw < 0.5 ? { hears: DROP } : { says: DROP }, others),
  'cut-from-one': (victim, others, draw) =>
    treat(victim, { hears: DROP, says: DROP }, [others[Math.floor(draw * others.length)]!]),
  /** The broker keeps its clients and the other brokers, and receives nothing from the controllers. */
  'metadata-lags': (victim, others) =>
    treat(
      victim,
      { hears: DROP },
      others.filter(({ isController }) => isController),
    ),
  'packets-lost'(victim, _others, draw) {
    const probability = String(LOSS_MIN + draw * LOSS_MORE);
    const loss = ['-m', 'statistic', '--mode', 'random', '--probability', probability, ...DROP];
    return treat(victim, { hears: loss, says: loss });
  },
  'connections-reset': (victim, others, draw) => treat(victim, { hears: RESET }, draw < 0.5 ? others : undefined),
  'power-lost': (victim) => losePower([victim]),
  'power-lost-by-all': (victim, others) => losePower([victim, ...others]),
  /** What it took from clients meanwhile is nowhere else. */
  'cut-off-then-power-lost'(victim, others) {
    const heal = treat(victim, { hears: DROP, says: DROP }, others);
    return async () => {
      const restore = await losePower([victim]);
      return [heal(), restore()].every(Boolean);
    };
  },
  'disk-full'(victim) {
    const { smallDisk } = victim;
    smallDisk!.shrink(ROOM_KB);
    return () => {
      const wasFull = smallDisk!.isFull;
      smallDisk!.grow(SMALL_DISK_MB);
      victim.start(); // it may have given up
      return wasFull;
    };
  },
  /** Its disk is not to be trusted any more until somebody starts the node again. */
  'flush-failed'(victim) {
    victim.disk.failNextFlush();
    return async () => {
      const failed = !victim.disk.isToFail;
      victim.disk.failNoFlush();
      if (failed) await victim.kill();
      victim.start();
      return failed;
    };
  },
};

export interface FaultListener {
  began(fault: PlannedFault): void;
  ended(fault: PlannedFault): void;
}

/** Carries a plan out. Resolves to how often each kind took effect, when the time is over and every node has been started. */
export async function inflict(
  machines: Machines,
  plan: readonly PlannedFault[],
  lengthMs: number,
  listener: FaultListener,
) {
  const start = performance.now();
  const effects = new Map<FaultKind, number>();
  const inflicted = plan.map(async (fault) => {
    const { kind, atMs, lastsMs, machine, draw } = fault;
    await sleep(start + atMs - performance.now());
    const others = machines.all.filter(({ id }) => id !== machine);
    const end = await faults[kind](machines.node(machine), others, draw);
    listener.began(fault);
    await sleep(lastsMs);
    if (await end()) effects.set(kind, (effects.get(kind) ?? 0) + 1);
    listener.ended(fault);
  });
  // Whatever went wrong, nobody may touch the machines after this.
  const ends = await Promise.allSettled([...inflicted, sleep(lengthMs)]);
  for (const end of ends) if (end.status === 'rejected') throw end.reason;
  for (const machine of machines.all) machine.start();
  return effects;
}

function treat(victim: Machine, how: { hears?: Target; says?: Target }, others?: readonly Machine[]): () => boolean {
  const { id, network } = victim;
  network.treat(
    id,
    how,
    others?.map((other) => other.id),
  );
  return () => network.heal(id) > 0;
}

/** Nothing is lost where all was flushed, and then it was no more than a kill. */
async function losePower(victims: readonly Machine[]): Promise<() => boolean> {
  const undone = await Promise.all(victims.map((victim) => victim.losePower()));
  return () => {
    for (const victim of victims) victim.restorePower();
    return undone.some((writes) => writes > 0);
  };
}

/** One `kind count` for each kind, sorted. */
export function describeEffects(effects: Iterable<readonly [FaultKind, number]>): string[] {
  const sums = new Map<FaultKind, number>();
  for (const [kind, times] of effects) sums.set(kind, (sums.get(kind) ?? 0) + times);
  return [...sums].map(([kind, times]) => `${kind} ${times}`).sort();
}
