// Writes and commits offsets with the default settings of KafkaJS. steady-clients.ts describes the output.
import { setTimeout as sleep } from 'node:timers/promises';
import kafkajs, { type Consumer } from 'kafkajs';

const PAUSE_MS = 50;

const [bootstrap, topic, partitions, groups] = process.argv.slice(2) as [string, string, string, string];
const kafka = new kafkajs.Kafka({ brokers: bootstrap.split(','), logLevel: kafkajs.logLevel.NOTHING });

async function join(groupId: string): Promise<Consumer> {
  const consumer = kafka.consumer({ groupId });
  consumer.on(consumer.events.CRASH, ({ payload }) => console.log(`failed consumer: ${payload.error}`));
  await consumer.connect();
  await consumer.subscribe({ topic });
  await consumer.run({ autoCommit: false, eachBatch: async () => {} });
  return consumer;
}

async function repeat(kind: string, request: (number: number) => Promise<unknown>): Promise<void> {
  try {
    for (let number = 0; ; number++) {
      const start = performance.now();
      await request(number);
      console.log(`${kind} ${Math.round(performance.now() - start)}`);
      await sleep(PAUSE_MS);
    }
  } catch (error) {
    console.log(`failed ${kind}: ${error}`);
  }
}

const producer = kafka.producer();
await producer.connect();
const consumers = await Promise.all(Array.from({ length: Number(groups) }, (_, i) => join(`kafkajs-${i}`)));
await Promise.all([
  repeat('write', (n) => producer.send({ topic, messages: [{ partition: n % Number(partitions), value: 'kafkajs' }] })),
  repeat('commit', (n) => consumers[n % consumers.length]!.commitOffsets([{ topic, partition: 0, offset: `${n}` }])),
]);
