import { checkOptions, MoldauError, NO_PRODUCER } from '@moldau/core';
import { type messages, methods } from '@moldau/rpc';
import { callBroker } from '../cluster/call-broker.ts';
import type { TopicPartition } from '../record.ts';
import type { Authenticated } from '../required-permission.ts';
import { type CallOptions, callOptions } from './admin-contract.ts';
import type { AdminParts } from './admin-parts.ts';
import { errorOf, partitionError } from './admin-responses.ts';
import { type CoordinatorCallOptions, CoordinatorCalls, type CoordinatorReply } from './coordinator-calls.ts';
import { byTopicPartition } from './measure-lag.ts';
import { readOnlyTopics } from './mirror-admin.ts';
import { queryAllCoordinators } from './query-all-coordinators.ts';
import type {
  ListedTransaction,
  ListTransactionsOptions,
  OpenTransaction,
  TransactionDescription,
} from './transaction-contract.ts';

const OPEN_STATES = ['Ongoing', 'PrepareCommit', 'PrepareAbort'];

/** Implements the methods of `Admin` for transactions. */
export class TransactionAdmin {
  readonly #parts: AdminParts;
  readonly #coordinators: CoordinatorCalls;

  constructor(parts: AdminParts) {
    this.#parts = parts;
    this.#coordinators = new CoordinatorCalls(parts.ports, parts.brokers, 'transactionalIds');
  }

  async listTransactions(options: ListTransactionsOptions): Promise<ListedTransaction[]> {
    checkOptions(options, { ...callOptions, states: true, producerIds: true, longerThanMs: true });
    const { producerIds = [], longerThanMs = 0 } = options;
    const states = options.states?.length || longerThanMs === 0 ? (options.states ?? []) : OPEN_STATES;
    const { brokers } = this.#parts;
    const request = { states, producerIds, longerThanMs };
    const limits = this.#limits(options);
    const listed = await queryAllCoordinators(
      brokers,
      this.#coordinators,
      '__transaction_state',
      limits,
      async (atCoordinator) => {
        const { response } = await callBroker(brokers, methods.Transactions.List, request, atCoordinator);
        return { ...response, items: response.transactions };
      },
    );
    const byId = new Map(listed.map((transaction) => [transaction.transactionalId, transaction]));
    return [...byId.values()].sort((one, other) => (one.transactionalId < other.transactionalId ? -1 : 1));
  }

  async describeTransactions(
    transactionalIds: readonly string[],
    options: CallOptions,
  ): Promise<TransactionDescription[]> {
    checkOptions(options, callOptions);
    const replies = await this.#coordinators.send(
      methods.Transactions.Describe,
      transactionalIds,
      (batch) => ({ transactionalIds: batch }),
      ({ transactions }) => transactions.map((each) => ({ ...each, group: each.transactionalId })),
      this.#limits(options),
    );
    return replies.map((described) => description(described, this.#parts.brokers));
  }

  async abortTransaction(transactionalId: string, options: CallOptions): Promise<void> {
    const [known] = await this.describeTransactions([transactionalId], options);
    if (known!.error !== undefined) throw known!.error;
    // InitProducerId bumps the producer epoch, which aborts the open transaction and fences the producer.
    const { timeoutMs: transactionTimeoutMs } = known!;
    const fencesOnly = this.#parts.ports.isKafka === true;
    const request = { transactionalId, transactionTimeoutMs, producerId: NO_PRODUCER, producerEpoch: -1, fencesOnly };
    const [result] = await this.#coordinators.send(
      methods.Data.InitProducerId,
      [transactionalId],
      () => request,
      ({ error }) => [{ group: transactionalId, error }],
      this.#limits(options),
    );
    const error = errorOf(
      result!.reply.error,
      `transactional id ${transactionalId}`,
      '',
      ['WRITE', 'transactional id', transactionalId],
      this.#parts.brokers,
    );
    if (error !== undefined) throw error;
  }

  async openTransactions(partitions: readonly TopicPartition[], options: CallOptions): Promise<OpenTransaction[]> {
    checkOptions(options, callOptions);
    const toRequest = (batch: readonly TopicPartition[]) => ({ partitions: batch });
    const replies = await this.#parts.leaders.call(
      methods.Transactions.Open,
      partitions,
      toRequest,
      this.#limits(options),
    );
    return replies
      .flatMap((result) => {
        const error = partitionError(result, this.#parts.brokers, '', 'READ');
        if (error !== undefined) throw error;
        const { topic, partition, transactions } = result as messages.client.PartitionTransactions;
        return transactions.map((transaction) => ({ ...transaction, topic, partition }));
      })
      .sort(byTopicPartition);
  }

  async hangingTransactions(all: readonly OpenTransaction[], options: CallOptions): Promise<OpenTransaction[]> {
    // The transactions of a read-only mirror topic have their coordinators on the source.
    const mirrored = all.length === 0 ? new Set<string>() : await readOnlyTopics(this.#parts, options);
    const open = all.filter(({ topic }) => !mirrored.has(topic));
    if (open.length === 0) return [];
    const producerIds = [...new Set(open.map(({ producerId }) => producerId))];
    const listed = await this.listTransactions({ ...options, producerIds });
    const ids = listed.map(({ transactionalId }) => transactionalId);
    const described = ids.length === 0 ? [] : await this.describeTransactions(ids, options);
    // A transaction that its coordinator could not describe may be live.
    const failure = described.find(({ error }) => error !== undefined && error.error !== 'TRANSACTIONAL_ID_NOT_FOUND');
    if (failure !== undefined) throw failure.error;
    return open.filter(
      ({ topic, partition, producerId }) =>
        !described.some(
          (known) =>
            known.producerId === producerId &&
            known.partitions.some((target) => target.topic === topic && target.partition === partition),
        ),
    );
  }

  async abortHangingTransaction(hanging: OpenTransaction, options: CallOptions): Promise<void> {
    checkOptions(options, callOptions);
    const { producerId, producerEpoch, coordinatorEpoch } = hanging;
    const toRequest = ([target]: readonly TopicPartition[]) => ({
      topic: target!.topic,
      partition: target!.partition,
      producerId,
      producerEpoch,
      coordinatorEpoch: Math.max(coordinatorEpoch, 0),
    });
    const { topic, partition } = hanging;
    const limits = this.#limits(options);
    const [result] = await this.#parts.leaders.call(
      methods.Transactions.AbortHanging,
      [{ topic, partition }],
      toRequest,
      limits,
    );
    const error = partitionError(result!, this.#parts.brokers);
    if (error === undefined) return;
    if (error.error !== 'TRANSACTION_COORDINATOR_FENCED' && error.error !== 'INVALID_PRODUCER_EPOCH') throw error;
    const hint = 'the state of this producer has changed in the partition; look again for hanging transactions';
    throw new MoldauError(error.error, `aborting the transaction in ${topic}-${partition}`, { hint });
  }

  #limits({ timeoutMs = this.#parts.timeoutMs, signal }: CallOptions): CoordinatorCallOptions {
    return { timeoutMs, signal };
  }
}

function description(
  { reply, coordinator }: CoordinatorReply<messages.client.DescribedTransaction>,
  client: Authenticated,
): TransactionDescription {
  const { transactionalId, error, partitions, state, producerId, producerEpoch, timeoutMs, startedAt } = reply;
  return {
    transactionalId,
    state,
    producerId,
    producerEpoch,
    timeoutMs,
    startedAt,
    coordinator,
    partitions: partitions
      .flatMap(({ topic, partitions: numbers }) => numbers.map((partition) => ({ topic, partition })))
      .sort(byTopicPartition),
    error: errorOf(
      error,
      `transactional id ${transactionalId}`,
      '',
      ['DESCRIBE', 'transactional id', transactionalId],
      client,
    ),
  };
}
