import { checkOptions, Errors, errorInfo, MoldauError } from '@moldau/core';
import { type Method, methods, type Sendable } from '@moldau/rpc';
import { type OrTopic, withNames } from '../topic/topic-names.ts';
import { type CallOptions, callOptions } from './admin-contract.ts';
import type { AdminParts } from './admin-parts.ts';
import { sendRequest, withRequestId } from './send-request.ts';
import type {
  CheckedPartition,
  CheckStorageOptions,
  ObjectProblem,
  PurgeOptions,
  RestoredTopic,
  RestoreOptions,
  StorageStatus,
  StoredTopic,
} from './storage-contract.ts';

const { RemoteStorage } = methods;

/**
 * Inspects the object store of tiered topics, and restores topics from it. Use it through {@link Admin.storage}.
 *
 * All methods but `status` may list many objects, so give them a longer `timeoutMs`.
 */
export class StorageAdmin {
  readonly #parts: AdminParts;

  /** @internal */
  constructor(parts: AdminParts) {
    this.#parts = parts;
  }

  /** Makes every broker try the store, and returns what each has yet to upload. */
  async status(options: CallOptions = {}): Promise<StorageStatus> {
    checkOptions(options, callOptions);
    const { error, message, ...status } = await this.#call(RemoteStorage.DescribeStorage, { ownOnly: false }, options);
    return status as StorageStatus;
  }

  /** Lists the topics in the store by name, also those of other clusters. */
  async list(options: CallOptions = {}): Promise<StoredTopic[]> {
    checkOptions(options, callOptions);
    const { topics } = await this.#call(RemoteStorage.ListStoredTopics, {}, options);
    // A broker of version 0.1 names only the first borrower.
    for (const { use, usedBy, borrowedBy } of topics)
      if (use === 'borrowed' && borrowedBy.length === 0) borrowedBy.push(usedBy);
    return topics as StoredTopic[];
  }

  /** Compares the manifests of tiered topics with the objects in the store. It changes nothing. */
  async check(options: OrTopic<CheckStorageOptions> = {}): Promise<CheckedPartition[]> {
    checkOptions(options, { ...callOptions, topics: true, full: true, onProgress: true });
    const { topics: names, full = false, onProgress, ...call } = withNames<CheckStorageOptions>(options);
    const { topics: tiered } = await this.status(call);
    const topics = names?.map((name) => tiered.find((topic) => topic.name === name) ?? notTiered(name)) ?? tiered;
    const allBytes = topics.reduce((sum, { bytes }) => sum + bytes, 0);
    const results: CheckedPartition[] = [];
    let doneBytes = 0;
    for (const { name: topic, partitions } of topics)
      for (let partition = 0; partition < partitions; partition++) {
        const result = { topic, partition, segments: 0, bytes: 0, problems: [] as ObjectProblem[] };
        for (let fromOffset = 0; fromOffset >= 0;) {
          const step = await this.#call(
            RemoteStorage.CheckStoredPartition,
            { topic, partition, full, fromOffset },
            call,
          );
          result.segments += step.segments;
          result.bytes += step.bytes;
          result.problems = result.problems.concat(step.problems as ObjectProblem[]);
          fromOffset = step.nextOffset;
          doneBytes += step.bytes;
          onProgress?.(Math.min(1, doneBytes / Math.max(1, allBytes)), doneBytes);
        }
        results.push(result);
      }
    return results;
  }

  /**
   * Creates a topic from a prefix that {@link StorageAdmin.list} shows. The records keep their offsets, and are not copied.
   * @throws `TOPIC_ALREADY_EXISTS`, or `CORRUPT_MESSAGE` if objects are missing.
   */
  async restore(remoteId: string, options: OrTopic<RestoreOptions> = {}): Promise<RestoredTopic> {
    checkOptions(options, {
      ...callOptions,
      validateOnly: true,
      name: true,
      replicationFactor: true,
      takeOver: true,
      skipDamaged: true,
    });
    const {
      name = '',
      replicationFactor = 0,
      takeOver = false,
      skipDamaged = false,
      validateOnly = false,
    } = withNames<RestoreOptions>(options);
    const request = withRequestId(this.#parts, {
      remoteId,
      name,
      replicationFactor,
      takeOver,
      skipDamaged,
      validateOnly,
    });
    const restored = await this.#call(RemoteStorage.RestoreTopic, request, options);
    return {
      name: restored.name,
      partitions: restored.partitions,
      replacedConfigs: Object.fromEntries(restored.replacedConfigs),
      warnings: restored.warnings,
    };
  }

  /**
   * Deletes all objects of a prefix, and returns their number. Another cluster that uses the prefix loses those records.
   * @throws `POLICY_VIOLATION` if a topic of this cluster needs the prefix.
   */
  async purge(remoteId: string, options: PurgeOptions = {}): Promise<number> {
    checkOptions(options, { ...callOptions, onProgress: true, onWarning: true });
    for (let objects = 0; ;) {
      const { deleted, remaining, warnings } = await this.#call(RemoteStorage.PurgePrefix, { remoteId }, options);
      for (const warning of warnings) options.onWarning?.(warning);
      objects += deleted;
      options.onProgress?.(objects / (objects + remaining), objects);
      if (remaining === 0) return objects;
    }
  }

  /** The broker has already retried an error of the store, so its message goes to the caller. */
  async #call<Request, Response extends { readonly error: number; readonly message: string }>(
    method: Method<Request, Response>,
    request: Sendable<Request>,
    options: CallOptions,
  ): Promise<Response> {
    const { response } = await sendRequest(this.#parts, method, request, options);
    if (response.error === Errors.NONE) return response;
    throw new MoldauError(errorInfo(response.error).name, response.message, { isLocal: response.message !== '' });
  }
}

function notTiered(name: string): never {
  throw new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', `there is no tiered topic '${name}'`, { isLocal: true });
}
