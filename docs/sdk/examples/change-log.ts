// A change log: the topic is a table. Its cluster keeps the last value of each key and removes older ones, so whoever reads
// it from the beginning has the table of today, and hears of each change from then on.
//
//   node docs/sdk/examples/change-log.ts 127.0.0.1:9092             the whole price list, again after each change
//   node docs/sdk/examples/change-log.ts 127.0.0.1:9092 tea 3.20    sets a price
//   node docs/sdk/examples/change-log.ts 127.0.0.1:9092 tea         takes tea off the list
import { connect } from '@moldau/client';

const [bootstrap = '127.0.0.1:9092', key, value = null] = process.argv.slice(2);
await using client = await connect({ bootstrap });
await client.admin.createTopics([{ name: 'prices', partitions: 1, configs: { 'cleanup.policy': 'compact' } }]);

if (key !== undefined) await client.producer().send({ topic: 'prices', key, value });
else {
  const changes = client.consumer({ topics: ['prices'], from: 'beginning' }); // no group: each reader needs all of it
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => changes.close());
  const prices = new Map<string, string>();
  for await (const { key, value } of changes) {
    if (value === null) prices.delete(String(key));
    else prices.set(String(key), String(value));
    if (changes.lag() === 0) console.log(Array.from(prices, ([key, price]) => `${key} ${price}`).join(', '));
  }
}
