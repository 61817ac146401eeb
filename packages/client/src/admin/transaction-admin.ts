import { checkIsList, checkOptions, MoldauError, NO_PRODUCER } from '@moldau/core';
import { type messages, methods } from '@moldau/rpc';
import { callBroker } from '../cluster/call-broker.ts';
import type { TopicPartition } from '../record.ts';
import type { Authenticated } from '../required-permission.ts';
import { errorOf, partitionError } from './admin-answers.ts';
import { type CallOptions, callOptions } from './admin-contract.ts';
import { type CoordinatorAnswer, type CoordinatorCallOptions, CoordinatorCalls } from './coordinator-calls.ts';
import { askEveryCoordinator } from './every-coordinator.ts';
import { GroupAdmin, type GroupAdminParts } from './group-admin.ts';
import { byPlace } from './measure-lag.ts';
import type { ListedTransaction, OpenTransaction, TransactionDescription } from './transaction-contract.ts';

const OPEN_STATES = ['Ongoing', 'PrepareCommit', 'PrepareAbort'];

/** The part of the administration that is about transactions. */
export class TransactionAdmin extends GroupAdmin {
  readonly #parts: GroupAdminParts;
  readonly #coordinators: CoordinatorCalls;

  constructor(parts: GroupAdminParts) {
    super(parts);
    this.#parts = parts;
    this.#coordinators = new CoordinatorCalls(parts.ports, parts.brokers, 'transactionalIds');
  }

  /** Sorted by id; those in one of these states, of one of these producers, and open for longer, where that is asked. */
  async listTransactions(
    options: CallOptions & {
      readonly states?: readonly string[];
      readonly producerIds?: readonly number[];
      readonly longerThanMs?: number;
    } = {},
  ): Promise<ListedTransaction[]> {
    checkOptions(options, { ...callOptions, states: true, producerIds: true, longerThanMs: true });
    const { producerIds = [], longerThanMs = 0 } = options;
    const states = options.states?.length || longerThanMs === 0 ? (options.states ?? []) : OPEN_STATES;
    const { brokers } = this.#parts;
    const request = { states, producerIds, longerThanMs };
    const within = this.#within(options);
    const listed = await askEveryCoordinator(
      brokers,
      this.#coordinators,
      '__transaction_state',
      within,
      async (one) => {
        const { response } = await callBroker(brokers, methods.Transactions.List, request, one);
        return { error: response.error, items: response.transactions };
      },
    );
    const byId = new Map(listed.map((transaction) => [transaction.transactionalId, transaction]));
    return [...byId.values()].sort((one, other) => (one.transactionalId < other.transactionalId ? -1 : 1));
  }

  async describeTransactions(
    transactionalIds: readonly string[],
    options: CallOptions = {},
  ): Promise<TransactionDescription[]> {
    checkIsList(transactionalIds, "describeTransactions(['billing-1'])");
    checkOptions(options, callOptions);
    const answers = await this.#coordinators.ask(
      methods.Transactions.Describe,
      transactionalIds,
      (asked) => ({ transactionalIds: asked }),
      ({ transactions }) => transactions.map((each) => ({ ...each, group: each.transactionalId })),
      this.#within(options),
    );
    return answers.map((described) => description(described, this.#parts.brokers));
  }

  /**
   * Aborts what the producer of this id has open, and shuts the producer out. Throws TRANSACTIONAL_ID_NOT_FOUND where there is none.
   */
  async abortTransaction(transactionalId: string, options: CallOptions = {}): Promise<void> {
    const [known] = await this.describeTransactions([transactionalId], options);
    if (known!.error !== undefined) throw known!.error;
    const { timeoutMs: transactionTimeoutMs } = known!;
    const request = { transactionalId, transactionTimeoutMs, producerId: NO_PRODUCER, producerEpoch: -1 };
    const [answer] = await this.#coordinators.ask(
      methods.Data.InitProducerId,
      [transactionalId],
      () => request,
      ({ error }) => [{ group: transactionalId, error }],
      this.#within(options),
    );
    const error = errorOf(
      answer!.reply.error,
      `transactional id ${transactionalId}`,
      '',
      ['WRITE', 'transactional id', transactionalId],
      this.#parts.brokers,
    );
    if (error !== undefined) throw error;
  }

  /** As the leaders of these partitions see them, sorted. */
  async openTransactions(partitions: readonly TopicPartition[], options: CallOptions = {}): Promise<OpenTransaction[]> {
    checkIsList(partitions, "openTransactions([{ topic: 'orders', partition: 0 }])");
    checkOptions(options, callOptions);
    const toRequest = (asked: readonly TopicPartition[]) => ({ partitions: asked });
    const answers = await this.#parts.leaders.call(
      methods.Transactions.Open,
      partitions,
      toRequest,
      this.#within(options),
    );
    return answers
      .flatMap((answer) => {
        const error = partitionError(answer, this.#parts.brokers, '', 'READ');
        if (error !== undefined) throw error;
        const { topic, partition, transactions } = answer as messages.client.PartitionTransactions;
        return transactions.map((transaction) => ({ ...transaction, topic, partition }));
      })
      .sort(byPlace);
  }

  /**
   * Of these the ones that no coordinator knows: nothing ends them, and readers of committed records wait at them for ever. One
   * that is younger than `transaction.max.timeout.ms` may just be ending: leave those out.
   */
  async hangingTransactions(open: readonly OpenTransaction[], options: CallOptions = {}): Promise<OpenTransaction[]> {
    if (open.length === 0) return [];
    const producerIds = [...new Set(open.map(({ producerId }) => producerId))];
    const listed = await this.listTransactions({ ...options, producerIds });
    const ids = listed.map(({ transactionalId }) => transactionalId);
    const described = ids.length === 0 ? [] : await this.describeTransactions(ids, options);
    return open.filter(
      ({ topic, partition, producerId }) =>
        !described.some(
          (known) =>
            known.producerId === producerId &&
            known.partitions.some((place) => place.topic === topic && place.partition === partition),
        ),
    );
  }

  /** Ends one in its partition. Only for one that hangs: of another, the records would be lost while its producer goes on. */
  async abortHangingTransaction(hanging: OpenTransaction, options: CallOptions = {}): Promise<void> {
    checkOptions(options, callOptions);
    const { producerId, producerEpoch, coordinatorEpoch } = hanging;
    const toRequest = ([place]: readonly TopicPartition[]) => ({
      topic: place!.topic,
      partition: place!.partition,
      producerId,
      producerEpoch,
      coordinatorEpoch: Math.max(coordinatorEpoch, 0),
    });
    const { topic, partition } = hanging;
    const within = this.#within(options);
    const [answer] = await this.#parts.leaders.call(
      methods.Transactions.AbortHanging,
      [{ topic, partition }],
      toRequest,
      within,
    );
    const error = partitionError(answer!, this.#parts.brokers);
    if (error === undefined) return;
    if (error.error !== 'TRANSACTION_COORDINATOR_FENCED' && error.error !== 'INVALID_PRODUCER_EPOCH') throw error;
    const hint = 'the partition has heard of this producer since: look again for what hangs';
    throw new MoldauError(error.error, `${topic}-${partition}`, { hint });
  }

  #within({ timeoutMs = this.#parts.timeoutMs, signal }: CallOptions): CoordinatorCallOptions {
    return { timeoutMs, signal };
  }
}

function description(
  { reply, coordinator }: CoordinatorAnswer<messages.client.DescribedTransaction>,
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
      .sort(byPlace),
    error: errorOf(
      error,
      `transactional id ${transactionalId}`,
      '',
      ['DESCRIBE', 'transactional id', transactionalId],
      client,
    ),
  };
}
