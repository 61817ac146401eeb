import { connect } from '@moldau/client';
import { Errors } from '@moldau/core';
import { startMoldau } from '../kit/clusters/start-moldau.ts';
import type { KafkaConversation } from '../kit/protocol/kafka-conversation.ts';
import { kafkaProducerId, type NamedProducer } from '../kit/protocol/kafka-producer-id.ts';
import { percentile } from '../kit/statistics.ts';

const TOPIC = 'orders';
/** Each node leads one partition. */
const PARTITIONS = 3;
const WARM_UPS = 200;
const RUNS = 500;
/** The newest API versions in which the producer itself sends AddPartitionsToTxn. */
const VERSIONS = { addPartitionsToTxn: 3, endTxn: 4 } as const;

/**
 * Times consecutive transactions on three flushing nodes. The SDK sends no request for an empty transaction, so those
 * use the Kafka protocol.
 */
export async function timeTransactions(): Promise<string> {
  const system = await startMoldau(3, 'fsync');
  try {
    await using client = await connect({ bootstrap: system.bootstrap });
    await client.admin.createTopic({ name: TOPIC, partitions: PARTITIONS });
    const { brokers } = await client.admin.metadata();
    const { coordinator, producer } = await kafkaProducerId(brokers[0]!.port, 'empty');
    const marked = await timed((index) => commitPartition(coordinator, producer, index % PARTITIONS));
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

async function timed(transact: (index: number) => Promise<void>): Promise<string> {
  const delays: number[] = [];
  for (let index = 0; index < WARM_UPS + RUNS; index++) {
    const start = performance.now();
    await transact(index);
    if (index >= WARM_UPS) delays.push(performance.now() - start);
  }
  const [p50, p99] = [0.5, 0.99].map((part) => percentile(delays, part).toFixed(1));
  return `p50 ${p50} ms, p99 ${p99} ms`;
}

/**
 * Runs a transaction without records. The time includes waiting until the previous transaction's marker is committed.
 */
async function commitPartition(coordinator: KafkaConversation, producer: NamedProducer, partition: number) {
  const addPartitions = {
    v3AndBelowTransactionalId: producer.transactionalId,
    v3AndBelowProducerId: producer.producerId,
    v3AndBelowProducerEpoch: producer.producerEpoch,
    v3AndBelowTopics: [{ name: TOPIC, partitions: [partition] }],
  };
  await accepted(async () => {
    const response = await coordinator.request('addPartitionsToTxn', addPartitions, VERSIONS.addPartitionsToTxn);
    return { errorCode: response.resultsByTopicV3AndBelow[0]!.resultsByPartition[0]!.partitionErrorCode };
  });
  await accepted(() => coordinator.request('endTxn', { ...producer, committed: true }, VERSIONS.endTxn));
}

/** Commits a transaction without partitions. The coordinator writes one record, which bumps the epoch. */
async function commitNothing(coordinator: KafkaConversation, producer: NamedProducer): Promise<NamedProducer> {
  const { producerId, producerEpoch } = await accepted(() =>
    coordinator.request('endTxn', { ...producer, committed: true }),
  );
  return { ...producer, producerId, producerEpoch };
}

/** Retries while the previous transaction is still completing. */
async function accepted<Response extends { readonly errorCode: number }>(
  send: () => Promise<Response>,
): Promise<Response> {
  for (;;) {
    const response = await send();
    if (response.errorCode === Errors.NONE) return response;
    if (response.errorCode !== Errors.CONCURRENT_TRANSACTIONS)
      throw new Error(`a transaction failed with error ${response.errorCode}`);
  }
}
