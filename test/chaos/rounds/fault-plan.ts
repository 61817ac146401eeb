import { SeededRandom } from '@moldau/simulator';
import type { Layout } from '../kit/machine.ts';
import { nodeIds, SMALL_DISK, THREE_NODES } from '../kit/machines.ts';

/** The minimum and maximum duration of each kind of fault, in ms. */
const durations = {
  killed: [200, 6000],
  paused: [100, 12_000],
  'cut-off': [500, 12_000],
  'cut-from-all': [500, 8000],
  'cut-one-way': [500, 12_000],
  'cut-from-one': [500, 12_000],
  'packets-lost': [2000, 12_000],
  'connections-reset': [100, 2000],
  'power-lost': [200, 6000],
  'power-lost-by-all': [200, 3000],
  'cut-off-then-power-lost': [500, 5000],
  'disk-full': [3000, 10_000],
  'flush-failed': [500, 2000],
  'metadata-lags': [1000, 5000],
} as const satisfies Record<string, readonly [number, number]>;

export type FaultKind = keyof typeof durations;
/** The kinds that every layout allows. `metadata-lags` needs a broker that is not a controller. */
export const faultKinds = (Object.keys(durations) as FaultKind[]).filter((kind): boolean => kind !== 'metadata-lags');

export interface PlannedFault {
  readonly kind: FaultKind;
  /** The time since the start of the round. */
  readonly atMs: number;
  readonly lastsMs: number;
  readonly machine: number;
  /** A random number in [0, 1) that picks the fault's direction or strength. */
  readonly draw: number;
}

export interface PlanOptions {
  readonly seed: number;
  readonly lengthMs: number;
  readonly layout?: Layout;
  /** By default a random subset of all kinds. A kind that is listed twice is drawn twice as often. */
  readonly kinds?: readonly FaultKind[] | undefined;
}

const KINDS_MIN = 4;
const KINDS_MORE = 5;
/** The time between the starts of two faults, which therefore often overlap. */
const PAUSE_MS = [1000, 9000] as const;

/**
 * Plans which fault hits which machine when. The same options give the same plan. A machine has one fault at a time.
 */
export function planFaults({ seed, lengthMs, kinds, layout = THREE_NODES }: PlanOptions): PlannedFault[] {
  const random = new SeededRandom(seed).fork('faults');
  // With few kinds per plan, a given pair of kinds overlaps more often.
  let chosen = kinds ?? random.shuffle(faultKinds).slice(0, KINDS_MIN + random.integer(KINDS_MORE));
  const busyUntil = new Map<number, number>();
  const plan: PlannedFault[] = [];
  for (let atMs = random.between(...PAUSE_MS); chosen.length > 0; atMs += random.between(...PAUSE_MS)) {
    const kind = random.pick(chosen);
    const [least, most] = durations[kind];
    const lastsMs = random.between(least, most);
    const draw = random.next();
    const victims = random.shuffle(nodeIds(layout)).filter((machine) => (busyUntil.get(machine) ?? 0) <= atMs);
    const machine = victims.find((victim) => isEligible(victim, kind, layout));
    if (atMs + least > lengthMs) break;
    if (machine === undefined || atMs + lastsMs > lengthMs) continue;
    plan.push({ kind, atMs, lastsMs, machine, draw });
    busyUntil.set(machine, atMs + lastsMs);
    // A second failed flush could hit another replica of the same records, which the guarantees do not cover.
    if (kind === 'flush-failed') chosen = chosen.filter((other) => other !== kind);
  }
  return plan;
}

function isEligible(machine: number, kind: FaultKind, { controllers }: Layout): boolean {
  if (kind === 'disk-full') return machine === SMALL_DISK;
  return kind !== 'metadata-lags' || !controllers.includes(machine);
}
