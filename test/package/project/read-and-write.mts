// Writes ten records to the cluster at an address, reads them in a consumer group, and prints the result.
import { type ConsumerRecord, connect, MoldauError } from 'moldau';

const client = await connect({ bootstrap: process.argv[2]! });
const { error } = await client.admin.createTopic({ name: 'orders', partitions: 2 });
if (error !== undefined) throw error;
const [again] = await client.admin.createTopics([{ name: 'orders' }]);
if (!(again?.error instanceof MoldauError)) throw new Error('a topic was made twice');
const producer = client.producer();
for (let i = 0; i < 10; i++) await producer.send({ topic: 'orders', key: `customer ${i}`, value: `tea ${i}` });

const values: string[] = [];
const consumer = client.consumer({ group: 'billing', topics: ['orders'], from: 'beginning' });
const bill = (record: ConsumerRecord): void => void values.push(String(record.value));
for await (const record of consumer) {
  bill(record);
  if (values.length === 10) break;
}
await client.close();
process.stdout.write(`${values.sort().join()}\n`);
