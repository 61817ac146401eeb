// The input of the shop's topology, and its results as plain functions of that input.
import { partitionOfKey } from '@moldau/client/internal';
import type { SeededRandom } from '../../kernel/seeded-random.ts';
import { FIRST_DAY } from '../../kernel/simulated-clock.ts';
import { FAULTS_END } from '../../run/party.ts';
import {
  DISTINCT_MS,
  JOIN,
  ORDERS,
  PAYMENTS,
  PRICES,
  type ProductEvent,
  regionOf,
  SALES,
  type ShopEvent,
  WINDOW,
} from './shop-topology.ts';

export interface ShopInput extends ShopEvent {
  readonly topic: typeof SALES | typeof PAYMENTS;
  readonly partition: number;
  readonly key: string;
  /** The time of the run at which it is sent. */
  readonly sendAt: number;
  /** The highest event time in its partition so far. */
  readonly streamTime: number;
}

export interface ProductInput extends ProductEvent {
  readonly topic: typeof ORDERS | typeof PRICES;
  readonly key: string;
  /** The earliest time of the run at which it is sent. */
  readonly sendAt: number;
}

const RECORDS = 100;
const PRODUCT_RECORDS = 40;
const PRODUCTS = 3;
const KEYS = 6;
const DISORDER_MAX_MS = 10_000;
/** Even the closing records are behind the clock of every host. */
const FIRST_TIME = FIRST_DAY - 3_600_000;

/** Draws all input records in the order of sending. The last record of each partition closes all windows. */
export function drawInput(random: SeededRandom, partitions: number): ShopInput[] {
  const input: ShopInput[] = [];
  const numbered = (next: Omit<ShopInput, 'id' | 'streamTime'>): ShopInput => {
    const last = input.findLast(({ topic, partition }) => topic === next.topic && partition === next.partition);
    return { ...next, id: input.length + 1, streamTime: Math.max(last?.streamTime ?? 0, next.time) };
  };
  for (let sendAt = 0; sendAt < FAULTS_END; sendAt += FAULTS_END / RECORDS) {
    const key = `customer ${random.integer(KEYS)}`;
    const time = FIRST_TIME + sendAt - (random.chance(0.3) ? random.integer(DISORDER_MAX_MS) : 0);
    const action = random.chance(0.7) ? 'add' : random.pick(['delete', 'delete', 'throw'] as const);
    const topic = random.chance(0.65) ? SALES : PAYMENTS;
    const drawn = numbered({ topic, partition: partitionOfKey(key, partitions), key, sendAt, time, action });
    const isRace = input.some((other) => dependsOnArrival(drawn, other));
    input.push(isRace ? numbered({ ...drawn, time: FIRST_TIME + sendAt }) : drawn);
  }
  for (const topic of [SALES, PAYMENTS])
    for (let partition = 0; partition < partitions; partition++)
      input.push(
        numbered({ topic, partition, key: '', sendAt: FAULTS_END, time: FIRST_TIME + 2 * FAULTS_END, action: 'close' }),
      );
  return input;
}

/** Draws orders and prices with increasing times. They come in bursts, so that one transaction has several of a product. */
export function drawProductInput(random: SeededRandom): ProductInput[] {
  const stepMs = FAULTS_END / PRODUCT_RECORDS;
  return Array.from({ length: PRODUCT_RECORDS }, (_, id) => {
    const product = `product ${random.integer(PRODUCTS)}`;
    const event = { id, product, time: FIRST_TIME + id * stepMs, sendAt: (id - (id % 4)) * stepMs };
    return random.chance(0.3)
      ? { ...event, topic: PRICES, key: product }
      : { ...event, topic: ORDERS, key: `order ${id}` };
  });
}

/** Returns a line for each result of the orders, as a program would that takes one record after the other. */
export function expectedProductLines(input: readonly ProductInput[]): string[] {
  return [...Map.groupBy(input, ({ product }) => product).values()].flatMap((events) => {
    const lines: string[] = [];
    let [price, last, firstAt] = ['none', '', Number.NEGATIVE_INFINITY];
    for (const { topic, id, time } of events) {
      if (topic === PRICES) {
        price = String(id);
        continue;
      }
      if (time >= firstAt + DISTINCT_MS) firstAt = time;
      lines.push(`price of ${id} is ${price}`, `sequence ${last}${id}`, ...(firstAt === time ? [`first ${id}`] : [])); // bounded: one line
      last = `${id},`;
    }
    return lines;
  });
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
  return events.flatMap((event) => {
    if (hasExpired(event, event)) return `late ${event.id} in join 'join'`;
    if (event.topic === PAYMENTS) return [];
    const matches = events.filter((other) => arePartners(event, other));
    return matches.length === 0 ? `join ${event.id} with none` : matches.map(({ id }) => `join ${event.id} with ${id}`);
  });
}

/** Whether the join's window of a record has closed at the stream time of another. At its own, the record is late. */
function hasExpired({ time }: ShopInput, { streamTime }: ShopInput): boolean {
  return streamTime > time + JOIN.withinMs + JOIN.graceMs;
}

function arePartners(one: ShopInput, other: ShopInput): boolean {
  const isNear = one.topic !== other.topic && one.key === other.key && Math.abs(one.time - other.time) <= JOIN.withinMs;
  return isNear && !hasExpired(one, one) && !hasExpired(other, other);
}

/** Such partners match in only one order. Sales and payments are not awaited, so SP9 does not decide which it is. */
function dependsOnArrival(one: ShopInput, other: ShopInput): boolean {
  return arePartners(one, other) && (hasExpired(one, other) || hasExpired(other, one));
}
