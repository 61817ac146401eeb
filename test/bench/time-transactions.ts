import { connect } from '@moldau/client';
import { Errors } from '@moldau/core';
import type { KafkaConversation } from '../kit/kafka-conversation.ts';
import { kafkaProducerId, type NamedProducer } from '../kit/kafka-producer-id.ts';
import { percentile } from './statistics.ts';
import { startMoldau } from './systems/start-moldau.ts';

const TOPIC = 'orders';
/** Each node leads one. */
const PARTITIONS = 3;
const UNCOUNTED = 200;
const COUNTED = 500;
/** The newest versions for a producer that announces its partitions itself. */
const ANNOUNCING = { addPartitionsToTxn: 3, endTxn: 4 } as const;

/**
 * How long transactions take on three nodes that flush, one after the other. The SDK asks no broker about an empty one, so those
 * are sent in Kafka's protocol.
 */
export async function timeTransactions(): Promise<string> {
  const system = await startMoldau(3, 'fsync');
  try {
    await using client = await connect({ bootstrap: system.bootstrap });
    await client.admin.createTopic({ name: TOPIC, partitions: PARTITIONS });
    const { brokers } = await client.admin.metadata();
    const { coordinator, producer } = await kafkaProducerId(brokers[0]!.port, 'empty');
    const marked = await timed((turn) => commitPartition(coordinator, producer, turn % PARTITIONS));
    let latest = producer;
    const bare = await timed(async () => {
      latest = await commitNothing(coordinator, latest);
    });
    coordinator.close();
    const sdk = client.producer({ transactionalId: 'timed', lingerMs: 0 });
    const filled = await timed(() =>
      sdk.transaction((tx) => void tx.send({ topic: TOPIC, partition: 0, value: 'tea' })),
    );
    return [
      `empty, fsync, 1 partition and its marker: ${marked}`,
      `empty, fsync, no partition: ${bare}`,
      `the SDK, fsync, 1 record each time: ${filled}`,
    ].join('\n');
  } finally {
    await system.stop();
  }
}

async function timed(transact: (turn: number) => Promise<void>): Promise<string> {
  const delays: number[] = [];
  for (let turn = 0; turn < UNCOUNTED + COUNTED; turn++) {
    const start = performance.now();
    await transact(turn);
    if (turn >= UNCOUNTED) delays.push(performance.now() - start);
  }
  const [p50, p99] = [0.5, 0.99].map((part) => percentile(delays, part).toFixed(1));
  return `p50 ${p50} ms, p99 ${p99} ms`;
}

/** All steps of a transaction but its records. It begins when the marker of the last one is committed: that time counts, too. */
async function commitPartition(coordinator: KafkaConversation, producer: NamedProducer, partition: number) {
  const announcement = {
    v3AndBelowTransactionalId: producer.transactionalId,
    v3AndBelowProducerId: producer.producerId,
    v3AndBelowProducerEpoch: producer.producerEpoch,
    v3AndBelowTopics: [{ name: TOPIC, partitions: [partition] }],
  };
  await accepted(async () => {
    const answer = await coordinator.request('addPartitionsToTxn', announcement, ANNOUNCING.addPartitionsToTxn);
    return { errorCode: answer.resultsByTopicV3AndBelow[0]!.resultsByPartition[0]!.partitionErrorCode };
  });
  await accepted(() => coordinator.request('endTxn', { ...producer, committed: true }, ANNOUNCING.endTxn));
}

/** One record of the coordinator, which raises the epoch. */
async function commitNothing(coordinator: KafkaConversation, producer: NamedProducer): Promise<NamedProducer> {
  const { producerId, producerEpoch } = await accepted(() =>
    coordinator.request('endTxn', { ...producer, committed: true }),
  );
  return { ...producer, producerId, producerEpoch };
}

/** Asks again while the last transaction is still ending. */
async function accepted<Answer extends { readonly errorCode: number }>(ask: () => Promise<Answer>): Promise<Answer> {
  for (;;) {
    const answer = await ask();
    if (answer.errorCode === Errors.NONE) return answer;
    if (answer.errorCode !== Errors.CONCURRENT_TRANSACTIONS)
      throw new Error(`a transaction failed with error ${answer.errorCode}`);
  }
}
