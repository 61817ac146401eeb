import { SeededRandom } from '@moldau/test-kit';
import { isTreatedAlike } from './delays.ts';

type Emit = 'final' | 'updates';

/** Oracle.java and run-case.ts give each step the same function. */
export type CaseStep = Readonly<
  | { type: 'filter' | 'map' | 'flatMap' | 'keyBy' | 'aggregate' }
  | { type: 'window'; sizeMs: number; advanceMs: number; graceMs: number; emit: Emit }
  | { type: 'session'; gapMs: number; graceMs: number; emit: Emit }
  | { type: 'joinTable'; left: boolean }
  | { type: 'join'; withinMs: number; graceMs: number; left: boolean }
>;

export interface CaseRecord {
  /** The right side is the second input of a join. */
  readonly side: 'left' | 'right';
  readonly key: string;
  /** A unique number, or a table's tombstone. */
  readonly value: string | null;
  readonly time: number;
  /** Whether Moldau's driver restarts before this record. */
  readonly restarts?: boolean;
}

export interface Case {
  readonly steps: readonly CaseStep[];
  readonly records: readonly CaseRecord[];
}

export interface Result {
  readonly key: string;
  readonly value: string;
  readonly time: number;
}

/** Every stateless step passes this value on, so the record closes all windows in both libraries. */
export const CLOSING = { key: 'end', value: '0', time: 10_000 } as const;
const STATELESS = ['filter', 'map', 'flatMap'] as const;

/** Returns a step of each kind. Durations are a few milliseconds, so that many records fall exactly on a boundary. */
function stepsByKind(random: SeededRandom) {
  const [ms, graceMs] = [1 + random.integer(8), random.oneIn(4) ? 0 : 1 + random.integer(10)];
  const tumbling = { type: 'window', sizeMs: ms, advanceMs: ms, graceMs } as const;
  const hopping = { ...tumbling, sizeMs: ms + 1 + random.integer(2 * ms) };
  return {
    stateless: { type: STATELESS[random.integer(STATELESS.length)]! },
    aggregate: { type: 'aggregate' },
    'inner table join': { type: 'joinTable', left: false },
    'left table join': { type: 'joinTable', left: true },
    'tumbling windows, final': { ...tumbling, emit: 'final' },
    'tumbling windows, updates': { ...tumbling, emit: 'updates' },
    'hopping windows, final': { ...hopping, emit: 'final' },
    'hopping windows, updates': { ...hopping, emit: 'updates' },
    'sessions, final': { type: 'session', gapMs: ms, graceMs, emit: 'final' },
    'sessions, updates': { type: 'session', gapMs: ms, graceMs, emit: 'updates' },
    'inner stream join': { type: 'join', withinMs: ms - 1, graceMs, left: false },
    'left stream join': { type: 'join', withinMs: ms - 1, graceMs, left: true },
  } satisfies Record<string, CaseStep>;
}

export const KINDS = Object.keys(stepsByKind(new SeededRandom(0)));

/** Returns up to two stateless steps, a last step of the seed's kind, and their input. */
export function randomCase(seed: number): Case & { readonly seed: number; readonly kind: string } {
  const random = new SeededRandom(seed);
  const [kind, last] = Object.entries<CaseStep>(stepsByKind(random))[seed % KINDS.length]!;
  const before = Array.from({ length: random.integer(3) }, () => stepsByKind(random).stateless);
  const sides: CaseRecord['side'][] = 'left' in last ? ['left', 'right'] : ['left'];
  const [keys, disorderMs] = [1 + random.integer(3), disorderOf(before, last)];
  let streamTime = random.oneIn(4) ? 0 : 100;
  const records: CaseRecord[] = [];
  for (const length = 10 + random.integer(30); records.length < length;) {
    const limitMs = disorderMs[random.integer(disorderMs.length)]!;
    const behind = random.oneIn(3) ? limitMs : random.integer(limitMs + 1);
    const time = Math.max(streamTime + (random.oneIn(2) ? random.integer(random.oneIn(4) ? 20 : 5) : -behind), 0);
    const side = sides[random.integer(sides.length)]!;
    const value = last.type === 'joinTable' && side === 'right' && random.oneIn(3) ? null : String(records.length + 1);
    const record = { side, key: `k${random.integer(keys)}`, value, time, restarts: random.oneIn(10) };
    if (streamTime - time > ('graceMs' in last ? last.graceMs : 0) && !isTreatedAlike(last, records, record)) continue;
    streamTime = Math.max(streamTime, time);
    records.push(record);
  }
  const closing = sides.map((side) => ({ ...CLOSING, side, restarts: random.oneIn(2) }));
  return { seed, kind, steps: [...before, last], records: [...records, ...closing] };
}

/** Returns the limits of how far a record may be behind. After a step that drops records, the stream times differ. */
function disorderOf(before: readonly CaseStep[], last: CaseStep): number[] {
  if (!('graceMs' in last)) return [20];
  if (before.some(({ type }) => type !== 'map')) return [last.graceMs];
  if (last.type === 'window') return [last.graceMs + last.sizeMs];
  const openMs = last.graceMs + (last.type === 'session' ? last.gapMs : last.withinMs);
  return [last.graceMs, openMs, openMs + 1, 2 * openMs];
}
