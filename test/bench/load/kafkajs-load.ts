// The unthrottled actions of load-program.ts, through KafkaJS.
import kafkajs from 'kafkajs';
import { job, runJob, senderOfLists } from './load-program.ts';

/** Concurrent sends overtake each other, and the idempotent producer has only one request in flight anyway. */
const SENDS_AT_A_TIME = 1;

const { bootstrap, topic, settings } = job;
const kafka = new kafkajs.Kafka({ brokers: bootstrap.split(','), logLevel: kafkajs.logLevel.NOTHING });

await runJob({
  async sender() {
    const [acks, idempotent] = [settings.get('acks') === 'all' ? -1 : 1, settings.get('enable.idempotence') === 'true'];
    const producer = kafka.producer({ idempotent, createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
    await producer.connect();
    return senderOfLists((messages) => producer.send({ topic, acks, messages }), SENDS_AT_A_TIME);
  },
  async read(take) {
    const consumer = kafka.consumer({ groupId: `bench-${process.pid}` });
    // KafkaJS restarts its consumer after a retriable error, such as that of a coordinator that is still loading.
    const crashed = new Promise((_, reject) =>
      consumer.on('consumer.crash', ({ payload }) => payload.restart || reject(payload.error)),
    );
    await consumer.connect();
    await consumer.subscribe({ topics: [topic], fromBeginning: true });
    await consumer.run({
      autoCommit: false,
      async eachBatch({ batch }) {
        for (const { value } of batch.messages) take(batch.partition, value);
      },
    });
    await crashed;
  },
});
