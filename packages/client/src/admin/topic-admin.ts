import { checkIsList, checkOptions, Errors } from '@moldau/core';
import { methods } from '@moldau/rpc';
import { listOffsets } from '../cluster/list-offsets.ts';
import { namedPartitions } from '../consumer/subscription-options.ts';
import type { OrTopic } from '../topic/topic-names.ts';
import {
  type CallOptions,
  type ChangeOptions,
  type CreatePartitionsOptions,
  callOptions,
  type DeletedRecords,
  type ListOffsetsOptions,
  type NewTopic,
  type OffsetQuery,
  type OffsetResult,
  type RecordsToDelete,
  type TopicResult,
} from './admin-contract.ts';
import type { AdminParts } from './admin-parts.ts';
import { allTransient, newTopic, singleResult, TopicAttempts, topicResult } from './admin-responses.ts';
import { deleteRecords } from './delete-records.ts';
import { describeCreatedTopics } from './describe-created-topics.ts';
import { retryThrottled } from './retry-throttled.ts';
import { sendRequest } from './send-request.ts';

/** Implements the methods of `Admin` for topics and their offsets. */
export class TopicAdmin {
  readonly #parts: AdminParts;

  constructor(parts: AdminParts) {
    this.#parts = parts;
  }

  async createTopics(topics: readonly NewTopic[], options: ChangeOptions): Promise<TopicResult[]> {
    checkIsList(topics, "createTopics([{ name: 'orders' }])");
    checkOptions(options, { ...callOptions, validateOnly: true });
    const { validateOnly = false, signal } = options;
    const timeoutMs = this.#timeout(options);
    const requested = topics.map(newTopic);
    const results = await retryThrottled(this.#parts, { timeoutMs, signal }, async (settled, timeoutMs) => {
      const topics = requested.filter(({ name }) => !settled.has(name));
      const request = { topics, timeoutMs, validateOnly, client: this.#parts.client };
      const attempts = new TopicAttempts();
      const limits = { timeoutMs, signal };
      const { response, repeated } = await sendRequest(
        this.#parts,
        methods.Admin.CreateTopics,
        request,
        limits,
        attempts.isRetriable,
      );
      const mayBeCreated = !validateOnly && (repeated || attempts.uncertain);
      return mayBeCreated
        ? { ...response, topics: await describeCreatedTopics(this.#parts.brokers, response.topics, limits) }
        : response;
    });
    return results.map((result) => topicResult(result, Errors.NONE));
  }

  async deleteTopics(names: readonly string[], options: CallOptions): Promise<TopicResult[]> {
    checkIsList(names, "deleteTopics(['orders'])");
    checkOptions(options, callOptions);
    const { signal } = options;
    const attempts = new TopicAttempts();
    const results = await retryThrottled(
      this.#parts,
      { timeoutMs: this.#timeout(options), signal },
      async (settled, timeoutMs) => {
        const request = { topics: names.filter((name) => !settled.has(name)), timeoutMs, client: this.#parts.client };
        const { response, repeated } = await sendRequest(
          this.#parts,
          methods.Admin.DeleteTopics,
          request,
          { timeoutMs, signal },
          attempts.isRetriable,
        );
        attempts.uncertain ||= repeated;
        return response;
      },
    );
    const alreadyDeleted = attempts.uncertain ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.NONE;
    return results.map((result) => topicResult(result, alreadyDeleted));
  }

  async createPartitions(topic: string, partitions: number, options: CreatePartitionsOptions): Promise<TopicResult> {
    checkOptions(options, { ...callOptions, assignment: true });
    const assignment = (options.assignment ?? []).map((replicas) => ({ replicas }));
    const { signal } = options;
    const results = await retryThrottled(
      this.#parts,
      { timeoutMs: this.#timeout(options), signal },
      async (_settled, timeoutMs) => {
        const request = { topic, partitions, timeoutMs, assignment, client: this.#parts.client };
        return (
          await sendRequest(this.#parts, methods.Admin.CreatePartitions, request, { timeoutMs, signal }, allTransient)
        ).response;
      },
    );
    return singleResult(results.map((result) => topicResult(result, Errors.NONE)));
  }

  async listOffsets(partitions: readonly OffsetQuery[], options: ListOffsetsOptions): Promise<OffsetResult[]> {
    checkOptions(options, { ...callOptions, readCommitted: true });
    const { readCommitted = false, signal } = options;
    return listOffsets(this.#parts.leaders, partitions, readCommitted, { timeoutMs: this.#timeout(options), signal });
  }

  async deleteRecords(
    partitions: readonly OrTopic<RecordsToDelete>[],
    options: CallOptions,
  ): Promise<DeletedRecords[]> {
    const named = namedPartitions<RecordsToDelete>(partitions, 'deleteRecords', ', offset');
    checkOptions(options, callOptions);
    return deleteRecords(this.#parts.leaders, named, { timeoutMs: this.#timeout(options), signal: options.signal });
  }

  #timeout({ timeoutMs = this.#parts.timeoutMs }: CallOptions): number {
    return timeoutMs;
  }
}
