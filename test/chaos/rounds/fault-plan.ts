import { SeededRandom } from '@moldau/simulator';
import type { Layout } from '../kit/machine.ts';
import { nodeIds, SMALL_DISK, THREE_NODES } from '../kit/machines.ts';

/** How long each kind of harm lasts, in ms: at least, and at most. */
const lasting = {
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

export type FaultKind = keyof typeof lasting;
/** Those that every layout allows. Metadata lags only at a broker that is not a controller itself. */
export const faultKinds = (Object.keys(lasting) as FaultKind[]).filter((kind): boolean => kind !== 'metadata-lags');

export interface PlannedFault {
  readonly kind: FaultKind;
  /** Since the beginning. */
  readonly atMs: number;
  readonly lastsMs: number;
  readonly machine: number;
  /** From 0 to below 1: which way round it is, how strong it is. */
  readonly draw: number;
}

export interface PlanOptions {
  readonly seed: number;
  readonly lengthMs: number;
  readonly layout?: Layout;
  /** Undefined: some of all kinds. A kind that is listed twice is drawn twice as often. */
  readonly kinds?: readonly FaultKind[] | undefined;
}

const KINDS_MIN = 4;
const KINDS_MORE = 5;
/** From the beginning of one fault to that of the next: often before it is over. */
const PAUSE_MS = [1000, 9000] as const;

/** What will be done to whom and when; the same for the same options. A machine suffers one thing at a time. */
export function planFaults({ seed, lengthMs, kinds, layout = THREE_NODES }: PlanOptions): PlannedFault[] {
  const random = new SeededRandom(seed).fork('faults');
  // Few kinds at a time: pairs of rare ones meet more often so.
  let chosen = kinds ?? random.shuffle(faultKinds).slice(0, KINDS_MIN + random.integer(KINDS_MORE));
  const busyUntil = new Map<number, number>();
  const plan: PlannedFault[] = [];
  for (let atMs = random.between(...PAUSE_MS); chosen.length > 0; atMs += random.between(...PAUSE_MS)) {
    const kind = random.pick(chosen);
    const [least, most] = lasting[kind];
    const lastsMs = random.between(least, most);
    const draw = random.next();
    const victims = random.shuffle(nodeIds(layout)).filter((machine) => (busyUntil.get(machine) ?? 0) <= atMs);
    const machine = victims.find((victim) => canSuffer(victim, kind, layout));
    if (atMs + least > lengthMs) break;
    if (machine === undefined || atMs + lastsMs > lengthMs) continue;
    plan.push({ kind, atMs, lastsMs, machine, draw });
    busyUntil.set(machine, atMs + lastsMs);
    // The second failure could hit another replica of the same records: more than anybody promises to survive.
    if (kind === 'flush-failed') chosen = chosen.filter((other) => other !== kind);
  }
  return plan;
}

function canSuffer(machine: number, kind: FaultKind, { controllers }: Layout): boolean {
  if (kind === 'disk-full') return machine === SMALL_DISK;
  return kind !== 'metadata-lags' || !controllers.includes(machine);
}
