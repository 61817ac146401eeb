import { json, text, topic } from '@moldau/client';
import type { Clock } from '@moldau/core';
import type { Topology } from '@moldau/processing/internal';

/** The value of an input record. */
export interface ShopEvent {
  readonly id: number;
  readonly time: number;
  /** What it does to the total of its key. A closing record only advances event time. */
  readonly action: 'add' | 'delete' | 'throw' | 'close';
}

export const SHOP = 'shop';
export const SALES = topic('shop-sales', { key: text, value: json<ShopEvent>() });
export const PAYMENTS = topic('shop-payments', { key: text, value: json<ShopEvent>() });
/** Receives the results of all steps, and the dead letters. */
export const RESULTS = topic('shop-results', { key: text, value: text });
export const TASKS_TOPIC = `${SHOP}.tasks`;
export const LATE_TOPIC = `${SHOP}.late`;
export const TOTALS_CHANGELOG = `${SHOP}.total.changelog`;
export const CHANGELOGS = [
  TASKS_TOPIC,
  ...['total', 'window', 'join', 'timer'].map((step) => `${SHOP}.${step}.changelog`),
];

export const WINDOW = { sizeMs: 4000, graceMs: 1000 } as const;
export const JOIN = { withinMs: 2000, graceMs: 3000 } as const;
const TIMER_MS = 3000;

export const regionOf = ({ id }: ShopEvent): string => `region ${id % 3}`;

/** Each result is a unique line that begins with the name of its step. */
export function defineShop(app: Topology, clock: Clock): void {
  const read = (input: typeof SALES | typeof PAYMENTS) =>
    app.stream(input, { time: ({ time }) => time }).filter(({ action }) => action !== 'close');
  const [sales, payments, ids] = [read(SALES), read(PAYMENTS), json<number[]>()];
  sales
    .aggregate('total', {
      state: json<number | null>(),
      initial: () => 0,
      add(total, { id, action }) {
        if (action === 'throw') throw new Error('the sale is invalid');
        return action === 'delete' ? null : total! + id;
      },
    })
    .map((total, { headers }) => `total ${total} after ${headers[0]![1]}`)
    .to(RESULTS);
  sales
    .keyBy('by-region', regionOf)
    .window('window', { ...WINDOW, state: ids, initial: () => [], add: (all, { id }) => [...all, id] })
    .map(({ start, value }, { key }) => `window ${start} of ${key} has ${value.toSorted((a, b) => a - b)}`)
    .to(RESULTS);
  sales
    .join('join', payments, { ...JOIN, left: true }, (sale, payment) => `join ${sale.id} with ${payment?.id ?? 'none'}`)
    .to(RESULTS);
  payments
    .process('timer', {
      state: ids,
      clock: 'wall',
      handle: ({ id }, { state = [], timerAt = clock.wall() + TIMER_MS }) => ({ state: [...state, id], timerAt }),
      onTimer: ({ state }) => ({ state: null, output: state.map((id) => `timer of ${id}`) }),
    })
    .to(RESULTS);
}
