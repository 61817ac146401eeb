// The input of the shop's topology, and its results as plain functions of that input.
import { partitionOfKey } from '@moldau/client/internal';
import type { SeededRandom } from '../../kernel/seeded-random.ts';
import { FIRST_DAY } from '../../kernel/simulated-clock.ts';
import { FAULTS_END } from '../../run/party.ts';
import { JOIN, PAYMENTS, regionOf, SALES, type ShopEvent, WINDOW } from './shop-topology.ts';

export interface ShopInput extends ShopEvent {
  readonly topic: typeof SALES | typeof PAYMENTS;
  readonly partition: number;
  readonly key: string;
  /** The time of the run at which it is sent. */
  readonly sendAt: number;
  /** The highest event time in its partition so far. */
  readonly streamTime: number;
}

const RECORDS = 100;
const KEYS = 6;
const DISORDER_MAX_MS = 10_000;
/** Even the closing records are behind the clock of every host. */
const FIRST_TIME = FIRST_DAY - 3_600_000;

/** Draws all input records in the order of sending. The last record of each partition closes all windows. */
export function drawInput(random: SeededRandom, partitions: number): ShopInput[] {
  const input: ShopInput[] = [];
  const add = (next: Omit<ShopInput, 'id' | 'streamTime'>) => {
    const last = input.findLast(({ topic, partition }) => topic === next.topic && partition === next.partition);
    input.push({ ...next, id: input.length + 1, streamTime: Math.max(last?.streamTime ?? 0, next.time) });
  };
  for (let sendAt = 0; sendAt < FAULTS_END; sendAt += FAULTS_END / RECORDS) {
    const key = `customer ${random.integer(KEYS)}`;
    const time = FIRST_TIME + sendAt - (random.chance(0.3) ? random.integer(DISORDER_MAX_MS) : 0);
    const action = random.chance(0.7) ? 'add' : random.pick(['delete', 'delete', 'throw'] as const);
    const topic = random.chance(0.65) ? SALES : PAYMENTS;
    add({ topic, partition: partitionOfKey(key, partitions), key, sendAt, time, action });
  }
  for (const topic of [SALES, PAYMENTS])
    for (let partition = 0; partition < partitions; partition++)
      add({ topic, partition, key: '', sendAt: FAULTS_END, time: FIRST_TIME + 2 * FAULTS_END, action: 'close' });
  return input;
}

/** Returns a line for each result, late record and dead letter. */
export function expectedLines(input: readonly ShopInput[]): string[] {
  const events = input.filter(({ action }) => action !== 'close');
  const sales = events.filter(({ topic }) => topic === SALES);
  const timers = events.filter(({ topic }) => topic === PAYMENTS).map(({ id }) => `timer of ${id}`);
  return [...totals(sales), ...windows(sales), ...joins(events), ...timers];
}

function totals(sales: readonly ShopInput[]): string[] {
  const byKey = new Map<string, number | null>();
  return sales.map(({ key, id, action }) => {
    if (action === 'throw') return `failed ${id} in aggregate 'total'`;
    byKey.set(key, action === 'delete' ? null : (byKey.get(key) ?? 0) + id);
    return `total ${byKey.get(key)} after ${id}`;
  });
}

function windows(sales: readonly ShopInput[]): string[] {
  const startOf = ({ time }: ShopInput) => time - (time % WINDOW.sizeMs);
  const { late = [], onTime = [] } = Object.groupBy(sales, (sale) =>
    sale.streamTime < startOf(sale) + WINDOW.sizeMs + WINDOW.graceMs ? 'onTime' : 'late',
  );
  const byWindow = Map.groupBy(onTime, (sale) => `window ${startOf(sale)} of ${regionOf(sale)}`);
  return [
    ...Array.from(byWindow, ([window, all]) => `${window} has ${all.map(({ id }) => id)}`),
    ...late.map(({ id }) => `late ${id} in window 'window'`),
  ];
}

function joins(events: readonly ShopInput[]): string[] {
  const isLate = ({ time, streamTime }: ShopInput) => streamTime - time > JOIN.graceMs;
  const payments = events.filter((event) => event.topic === PAYMENTS && !isLate(event));
  return events.flatMap((event) => {
    if (isLate(event)) return `late ${event.id} in join 'join'`;
    if (event.topic === PAYMENTS) return [];
    const matches = payments.filter(
      ({ key, time }) => key === event.key && Math.abs(time - event.time) <= JOIN.withinMs,
    );
    return matches.length === 0 ? `join ${event.id} with none` : matches.map(({ id }) => `join ${event.id} with ${id}`);
  });
}
