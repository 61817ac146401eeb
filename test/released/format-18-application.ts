// The application whose data format-18.tar.gz holds. Never change its names, codecs or durations.
import { text, topic } from '@moldau/client';
import { type Topology, topology } from '@moldau/processing';
import { WRITTEN_AT } from './format-14-application.ts';

const codecs = { key: text, value: text };
export const orders = topic('orders', codecs);
/** Has the rows of the customers and of the product. */
export const names = topic('names', codecs);
export const results = topic('results', codecs);

/** Task 0 has the keys `ann` and `tea`, and task 1 has `dan`. Once the input has grown, `ann` is in partition 2. */
export function order(customer: 'ann' | 'dan', ms: number) {
  return { topic: orders, key: customer, value: String(ms), timestamp: WRITTEN_AT + ms };
}

export function name(key: string, value: string, ms: number) {
  return { topic: names, key, value, timestamp: WRITTEN_AT + ms };
}

/** An empty order only advances event time. */
export function defineShop(): Topology {
  const app = topology('shop');
  const named = app
    .stream(orders)
    .filter((value) => value !== '')
    .joinTable('customer', names, (value, customer) => `${value} ${customer}`)
    .keyBy('by-product', () => 'tea', { value: text })
    .joinTable('product', names, (value, product) => `${value} ${product}`);
  named.to(results);
  named
    .window('daily', {
      period: 'day',
      timeZone: 'Atlantic/Azores',
      state: text,
      initial: () => '',
      add: (all, _, { time }) => `${all} ${time - WRITTEN_AT}`,
    })
    .map(({ start, end, value }) => `${new Date(start).toISOString()}..${new Date(end).toISOString()}${value}`)
    .to(results);
  return app;
}
