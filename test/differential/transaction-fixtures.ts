import { Errors } from '@moldau/core';
import type { NamedProducer } from '../kit/protocol/kafka-producer-id.ts';
import type { Peer } from '../kit/protocol/peer.ts';
import { until } from '../kit/until.ts';
import type { Fixture } from './scenario.ts';

/**
 * The state of a producer's transaction. An `open` one includes partition 0, and one `with offsets` includes the case's
 * group. `committed by KIP-890` has bumped the epoch, and the producer still uses the old one. A `fenced` producer has
 * a successor.
 */
export const transactionKinds = [
  'unknown',
  'empty',
  'open',
  'with offsets',
  'committed',
  'aborted',
  'committed by KIP-890',
  'fenced',
] as const;
export type TransactionKind = (typeof transactionKinds)[number];

export const noProducer: NamedProducer = { transactionalId: '', producerId: -1, producerEpoch: -1 };

const TIMEOUT_MS = 60_000;
/** The longest that the brokers allow, so that neither aborts a transaction during a comparison. */
const TRANSACTION_TIMEOUT_MS = 900_000;
/** The newest versions before KIP-890, in which a producer adds its partitions explicitly. */
const BEFORE_KIP_890 = { addPartitionsToTxn: 3, endTxn: 4 } as const;
const INIT_VERSION = 5;

/** Creates the transaction state topic with one partition, so that the first broker coordinates all transactions. */
export async function createTransactionsTopic(peer: Peer): Promise<void> {
  const assignments = [{ partitionIndex: 0, brokerIds: [1, 2] }];
  const configs = [{ name: 'cleanup.policy', value: 'compact' }];
  const topic = { name: '__transaction_state', numPartitions: -1, replicationFactor: -1, assignments, configs };
  await peer.request('createTopics', { topics: [topic], timeoutMs: TIMEOUT_MS });
  await until(`${peer.name} coordinates transactions`, async () => {
    return (await described(peer, 'any')).errorCode === Errors.TRANSACTIONAL_ID_NOT_FOUND;
  });
}

export async function createTransaction(
  peer: Peer,
  kind: TransactionKind,
  transactionalId: string,
  { topic, group }: Fixture,
): Promise<NamedProducer> {
  if (kind === 'unknown') return { transactionalId, producerId: 2_000_000, producerEpoch: 0 };
  const producer = await initProducer(peer, transactionalId);
  if (kind === 'fenced') await initProducer(peer, transactionalId);
  if (kind === 'empty' || kind === 'fenced') return producer;
  if (kind === 'with offsets') await peer.request('addOffsetsToTxn', { ...producer, groupId: group.groupId || 'any' });
  else
    await peer.request(
      'addPartitionsToTxn',
      addPartitionsRequest(producer, topic, [0]),
      BEFORE_KIP_890.addPartitionsToTxn,
    );
  await untilState(peer, transactionalId, 'Ongoing');
  if (kind === 'open' || kind === 'with offsets') return producer;
  const committed = kind !== 'aborted';
  await peer.request(
    'endTxn',
    { ...producer, committed },
    kind === 'committed by KIP-890' ? undefined : BEFORE_KIP_890.endTxn,
  );
  await untilState(peer, transactionalId, committed ? 'CompleteCommit' : 'CompleteAbort');
  return producer;
}

/** Initializes a new producer with the transactional id, which aborts any open transaction of that id. */
export function initProducer(peer: Peer, transactionalId: string): Promise<NamedProducer> {
  return until(`${peer.name} has a producer named ${transactionalId}`, async () => {
    const request = { transactionalId, transactionTimeoutMs: TRANSACTION_TIMEOUT_MS };
    const { errorCode, producerId, producerEpoch } = await peer.request('initProducerId', request, INIT_VERSION);
    return errorCode === Errors.NONE && { transactionalId, producerId, producerEpoch };
  });
}

export function addPartitionsRequest(producer: NamedProducer, name: string, partitions: readonly number[]) {
  return {
    v3AndBelowTransactionalId: producer.transactionalId,
    v3AndBelowProducerId: producer.producerId,
    v3AndBelowProducerEpoch: producer.producerEpoch,
    v3AndBelowTopics: [{ name, partitions }],
  };
}

async function untilState(peer: Peer, transactionalId: string, state: string): Promise<void> {
  await until(`a transaction of ${peer.name} is ${state}`, async () => {
    return (await described(peer, transactionalId)).transactionState === state;
  });
}

async function described(peer: Peer, transactionalId: string) {
  return (await peer.request('describeTransactions', { transactionalIds: [transactionalId] })).transactionStates[0]!;
}
