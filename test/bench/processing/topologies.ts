// The applications of the scenarios. Each writes to the topic `NAME-out`.
import { setTimeout as sleep } from 'node:timers/promises';
import { type Cluster, json, text, topic } from '@moldau/client';
import { openTable, type Topology } from '@moldau/processing';

export interface Order {
  readonly customer: string;
  readonly cents: number;
  readonly placedAt: number;
  /** Makes the state of a sum larger. */
  readonly note?: string;
}

export const SHORT_WINDOW = { sizeMs: 2000, graceMs: 1000 };

const typed = <Value>(name: string) => topic(name, { key: text, value: json<Value>() });
const totals = { state: json<number>(), initial: () => 0, add: (sum: number, { cents }: Order) => sum + cents };

/** The inputs are the topics `INPUT-orders`, `INPUT-payments` and `INPUT-prices`. */
export function topologies(client: Cluster, app: Topology, name: string, input: string) {
  const out = typed<unknown>(`${name}-out`);
  const orders = app.stream(typed<Order>(`${input}-orders`), { time: ({ placedAt }) => placedAt });
  const windows = (keyOf: (order: Order) => string, size: typeof SHORT_WINDOW) =>
    orders
      .keyBy('grouped', keyOf)
      .window('totals', { ...size, ...totals })
      .map(({ start, value }) => ({ start, cents: value }))
      .to(out);
  const latest = (options: { ordered?: boolean }) =>
    orders
      .keyBy('grouped', ({ customer }) => customer, options)
      .aggregate('latest', { ...totals, add: (_, { cents }) => cents })
      .map((cents) => ({ cents }))
      .to(out);
  return {
    sum: () =>
      orders
        .aggregate('sum', {
          state: json<{ cents: number; note: string }>(),
          initial: () => ({ cents: 0, note: '' }),
          add: (sum, { cents, note = '' }) => ({ cents: sum.cents + cents, note }),
        })
        .map((sum) => ({ cents: sum!.cents }))
        .to(out),
    async revenue() {
      const countries = await openTable(client, typed<string>('countries'));
      windows(({ customer }) => countries.get(customer)!, { sizeMs: 60_000, graceMs: 10_000 });
    },
    history: () => windows(({ customer }) => customer.slice(-1), { sizeMs: 60_000, graceMs: 300_000 }),
    short: () => windows(() => 'all', SHORT_WINDOW),
    priced: () =>
      orders
        .keyBy('grouped', ({ customer }) => customer)
        .joinTable('price', typed<number>(`${input}-prices`), ({ cents }, price) => [cents, price ?? null], {
          left: true,
        })
        .to(out),
    latest: () => latest({}),
    latestUnordered: () => latest({ ordered: false }),
    unpaid: () =>
      orders
        .map(({ cents }) => ({ cents }))
        .merge(app.stream(typed(`${input}-payments`)).map(() => ({ isPaid: true })))
        .process('open', {
          state: json<{ cents?: number; isPaid?: boolean }>(),
          handle(event, { state, time, timerAt = time + 15 * 60_000 }) {
            return time < timerAt ? { state: { ...state, ...event }, timerAt } : undefined;
          },
          onTimer: ({ state }) => ({ state: null, output: state.isPaid ? [] : [state] }),
        })
        .to(out),
    calls: () =>
      orders
        .distinct('seen', { forMs: 86_400_000 })
        .mapAsync((order) => sleep(50, order), { concurrency: 64, retries: 3 })
        .to(out),
  };
}

export type Kind = keyof ReturnType<typeof topologies> | 'jobs';
