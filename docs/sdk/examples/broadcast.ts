// A broadcast: every reader gets every record. Without a group a reader keeps no place: it begins with what comes next, or
// with `from: 'beginning'`. A reader that wants to go on where it stopped needs a group of its own.
//
//   node docs/sdk/examples/broadcast.ts 127.0.0.1:9092           what comes from now on
//   node docs/sdk/examples/broadcast.ts 127.0.0.1:9092 lobby     everything, once, also what came while `lobby` was off
import { connect } from '@moldau/client';

const [bootstrap = '127.0.0.1:9092', name] = process.argv.slice(2);
const client = await connect({ bootstrap });
await client.admin.createTopics([{ name: 'news', partitions: 1 }]); // one that is there stays as it is

const reader = client.consumer(
  name === undefined
    ? { topics: ['news'], from: 'end' }
    : { topics: ['news'], from: 'beginning', group: `screen-${name}` },
);
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => client.close());

console.log('reading');
for await (const { value } of reader) console.log(`${name ?? 'somebody'} reads: ${value}`);
