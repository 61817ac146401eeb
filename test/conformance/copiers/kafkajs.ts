// A transactional copier on KafkaJS; see copier.ts. When eachBatch throws, the consumer resumes at the committed
// offset.
import { Kafka, logLevel } from 'kafkajs';
import { kafkaJsSecurity } from '../secured.ts';

const [bootstrap, name, source, target] = process.argv.slice(2) as [string, string, string, string];
const retry = { retries: 100, maxRetryTime: 1000 };
const kafka = new Kafka({ brokers: bootstrap.split(','), ...kafkaJsSecurity(), logLevel: logLevel.NOTHING, retry });
const consumer = kafka.consumer({ groupId: name, sessionTimeout: 6000, heartbeatInterval: 1000 });
const producer = kafka.producer({
  transactionalId: name,
  maxInFlightRequests: 1,
  idempotent: true,
  transactionTimeout: 30_000,
});
/**
 * KafkaJS tries to abort only once, and after a failed abort it cannot begin a transaction. So the process must
 * restart.
 */
function giveUp(error: unknown): never {
  process.stderr.write(`exiting after: ${error}\n`);
  process.exit(1);
}
await Promise.all([consumer.connect(), producer.connect()]);
await consumer.subscribe({ topic: source, fromBeginning: true });
await consumer.run({
  autoCommit: false,
  eachBatchAutoResolve: false,
  eachBatch: async ({ batch: { partition, messages }, resolveOffset, heartbeat, isStale }) => {
    for (let at = 0; at < messages.length && !isStale(); at += 500) {
      const some = messages.slice(at, at + 500);
      const next = String(Number(some.at(-1)!.offset) + 1);
      const transaction = await producer.transaction();
      try {
        await transaction.send({ topic: target, messages: some.map(({ key, value }) => ({ key, value, partition })) });
        const topics = [{ topic: source, partitions: [{ partition, offset: next }] }];
        await transaction.sendOffsets({ consumerGroupId: name, topics });
        if (Math.random() < 0.1) throw new Error('intentional abort');
        await transaction.commit();
      } catch (error) {
        process.stderr.write(`retrying after: ${error}\n`);
        await transaction.abort().catch(giveUp);
        throw error;
      }
      resolveOffset(some.at(-1)!.offset);
      await heartbeat();
    }
  },
});
