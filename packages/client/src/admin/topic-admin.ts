import { checkOptions, Errors } from '@moldau/core';
import { type messages, methods } from '@moldau/rpc';
import { listOffsets } from '../cluster/list-offsets.ts';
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
import { allTransient, hasTimedOut, newTopic, singleResult, topicResult } from './admin-responses.ts';
import { deleteRecords } from './delete-records.ts';
import { retryThrottled } from './retry-throttled.ts';
import { sendRequest, withRequestId } from './send-request.ts';

/** Implements the methods of `Admin` for topics and their offsets. */
export class TopicAdmin {
  readonly #parts: AdminParts;

  constructor(parts: AdminParts) {
    this.#parts = parts;
  }

  async createTopics(topics: readonly NewTopic[], options: ChangeOptions): Promise<TopicResult[]> {
    checkOptions(options, { ...callOptions, validateOnly: true });
    const { validateOnly = false, signal } = options;
    const timeoutMs = this.#timeout(options);
    const requested = topics.map(newTopic);
    const results = await retryThrottled(this.#parts, { timeoutMs, signal }, async (settled, timeoutMs) => {
      const topics = requested.filter(({ name }) => !settled.has(name));
      const request = withRequestId(this.#parts, { topics, timeoutMs, validateOnly, client: this.#parts.client });
      const limits = { timeoutMs, signal };
      return (await sendRequest(this.#parts, methods.Admin.CreateTopics, request, limits, isRetriable)).response;
    });
    return results.map((result) => topicResult(result, Errors.NONE));
  }

  async deleteTopics(names: readonly string[], options: CallOptions): Promise<TopicResult[]> {
    checkOptions(options, callOptions);
    const { signal } = options;
    // Kafka and older brokers do not recognize a retry, and report a topic that the first attempt deleted as unknown.
    let isUncertain = false;
    const results = await retryThrottled(
      this.#parts,
      { timeoutMs: this.#timeout(options), signal },
      async (settled, timeoutMs) => {
        const request = withRequestId(this.#parts, {
          topics: names.filter((name) => !settled.has(name)),
          timeoutMs,
          client: this.#parts.client,
        });
        const { response, repeated } = await sendRequest(
          this.#parts,
          methods.Admin.DeleteTopics,
          request,
          { timeoutMs, signal },
          (results) => {
            isUncertain ||= hasTimedOut(results);
            return isRetriable(results);
          },
        );
        isUncertain ||= repeated;
        return response;
      },
    );
    const alreadyDeleted = isUncertain ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.NONE;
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
        const request = withRequestId(this.#parts, {
          topic,
          partitions,
          timeoutMs,
          assignment,
          client: this.#parts.client,
        });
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

  async deleteRecords(partitions: readonly RecordsToDelete[], options: CallOptions): Promise<DeletedRecords[]> {
    checkOptions(options, callOptions);
    return deleteRecords(this.#parts.leaders, partitions, {
      timeoutMs: this.#timeout(options),
      signal: options.signal,
    });
  }

  #timeout({ timeoutMs = this.#parts.timeoutMs }: CallOptions): number {
    return timeoutMs;
  }
}

/** After REQUEST_TIMED_OUT the outcome is unknown, and a retry reveals it. */
function isRetriable(results: messages.client.TopicResults): boolean {
  return hasTimedOut(results) || allTransient(results);
}
