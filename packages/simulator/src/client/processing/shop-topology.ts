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

/** The value of an order or of a price. Its id is also the price. */
export interface ProductEvent {
  readonly id: number;
  readonly time: number;
  readonly product: string;
}

export const SHOP = 'shop';
export const SALES = topic('shop-sales', { key: text, value: json<ShopEvent>() });
export const PAYMENTS = topic('shop-payments', { key: text, value: json<ShopEvent>() });
export const ORDERS = topic('shop-orders', { key: text, value: json<ProductEvent>() });
export const PRICES = topic('shop-prices', { key: text, value: json<ProductEvent>() });
/** Receives the results of all steps, and the dead letters. */
export const RESULTS = topic('shop-results', { key: text, value: text });
export const TASKS_TOPIC = `${SHOP}.tasks`;
export const LATE_TOPIC = `${SHOP}.late`;
export const TOTALS_CHANGELOG = `${SHOP}.total.changelog`;
export const CHANGELOGS = [
  TASKS_TOPIC,
  ...['total', 'window', 'join', 'timer', 'price', 'first', 'sequence'].map((step) => `${SHOP}.${step}.changelog`),
];

export const WINDOW = { sizeMs: 4000, graceMs: 1000 } as const;
export const JOIN = { withinMs: 2000, graceMs: 3000 } as const;
export const DISTINCT_MS = 5000;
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
  defineOrders(app);
}

/** The results of these steps depend on the order in which the records of a product reach them. */
function defineOrders(app: Topology): void {
  const orders = app.stream(ORDERS, { time: ({ time }) => time }).keyBy('by-product', ({ product }) => product);
  orders
    .joinTable('price', PRICES, ({ id }, price) => `price of ${id} is ${price?.id ?? 'none'}`, {
      left: true,
      time: (price) => price!.time,
    })
    .to(RESULTS);
  orders
    .distinct('first', { forMs: DISTINCT_MS })
    .map(({ id }) => `first ${id}`)
    .to(RESULTS);
  orders
    .aggregate('sequence', {
      state: json<number[]>(),
      initial: () => [],
      add: (last, { id }) => [...last.slice(-1), id],
    })
    .map((last) => `sequence ${last}`)
    .to(RESULTS);
}
