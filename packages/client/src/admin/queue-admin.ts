import { checkOptions, Errors, errorInfo, invalidCall, MoldauError, partitionName } from '@moldau/core';
import { type Method, type messages, methods, type Sendable } from '@moldau/rpc';
import { checkGroupAndTopics } from '../queue/queue-options.ts';
import type { TopicPartition } from '../record.ts';
import { type Permission, permissionHint } from '../required-permission.ts';
import { type CallOptions, callOptions, type OffsetResult } from './admin-contract.ts';
import type { AdminParts } from './admin-parts.ts';
import type { ClusterAdmin } from './cluster-admin.ts';
import { type CoordinatorCallOptions, CoordinatorCalls } from './coordinator-calls.ts';
import { defaultDeadLetterTopic, hashedName, isTakenMeanwhile, mayBeShared } from './default-dead-letter-topic.ts';
import type { GroupAdmin } from './group-admin.ts';
import type { DeleteGroupOptions, GroupDescription, GroupOffsetResult } from './group-contract.ts';
import { DEAD_LETTERS_WAIT, groupError } from './group-error.ts';
import { byTopicPartition } from './measure-lag.ts';
import { prepareDeadLetterTopic } from './prepare-dead-letter-topic.ts';
import { checkNewQueue, DEAD_LETTER_TOPIC, OFFSET_RESET, queueConfigs } from './queue-configs.ts';
import type {
  DescribeQueueOptions,
  InflightOptions,
  InflightRecord,
  NewQueue,
  QueueDescription,
  QueueOffset,
  QueuePartitionDescription,
} from './queue-contract.ts';
import { recordAges } from './record-ages.ts';
import { rejectOnKafka } from './reject-on-kafka.ts';
import type { TopicAdmin } from './topic-admin.ts';
import { WrongGroupTypeError } from './wrong-group-type-error.ts';

type Progress = messages.client.QueueProgress;
type AtLeader = messages.client.InflightPartition | (TopicPartition & { readonly error: number });

interface OtherAdmins {
  readonly topics: TopicAdmin;
  readonly cluster: ClusterAdmin;
  readonly groups: GroupAdmin;
}

const QUEUE_SETTING = /^(?:share|errors\.deadletterqueue)\./;
const INFLIGHT_LIMIT = 1000;
const INFLIGHT_LIMIT_MAX = 100_000;
/** The dead-letter topic may be missing or offline, which must not hold up the description. */
const DEAD_LETTERS_TIMEOUT_MS = 1000;

/** Implements the methods of `Admin` for share groups. */
export class QueueAdmin {
  readonly #parts: AdminParts;
  readonly #others: OtherAdmins;
  readonly #coordinators: CoordinatorCalls;

  constructor(parts: AdminParts, others: OtherAdmins) {
    this.#parts = parts;
    this.#others = others;
    this.#coordinators = new CoordinatorCalls(parts.ports, parts.brokers, 'groups');
  }

  /** Everything is checked before the first change, and the start offsets come last, because they create the group. */
  async createQueue(queue: NewQueue, options: CallOptions): Promise<void> {
    checkNewQueue(queue);
    checkOptions(options, callOptions);
    const { group, topics } = queue;
    checkGroupAndTopics({ group, topics: topics as string[] }, 'createQueue()');
    const { cluster } = this.#others;
    const resource = { type: 'group', name: group } as const;
    const existing = await this.#findGroup(group, options);
    const partitions = await this.#partitionsOf([...new Set(topics as string[])], options);
    const [configs] = await cluster.describeConfigs([resource], options);
    if (configs!.error !== undefined) throw configs!.error;
    const own = configs!.entries.filter(({ source }) => source === 'group');
    const set = queueConfigs(queue, new Map(own.map(({ name, value }) => [name, value])));
    const inUse = own.find(({ name }) => name === DEAD_LETTER_TOPIC)?.value;
    const named = set[DEAD_LETTER_TOPIC] ?? inUse;
    const deadLetterTopic = named ?? (await defaultDeadLetterTopic(this.#others, group, options));
    // A topic that the queue merely keeps is not written again, because a concurrent call may be replacing it.
    if (named === undefined) set[DEAD_LETTER_TOPIC] = deadLetterTopic;
    const isShareable = named === undefined && mayBeShared(group, deadLetterTopic);
    const useHashedName = () => this.createQueue({ ...queue, deadLetterTopic: hashedName(group) }, options);
    const stored = existing === undefined ? [] : (await this.#progress(group, options)).partitions;
    const readsOwnLetters = (hint: string) =>
      new MoldauError('INVALID_CONFIG', `queue ${group} would read its own dead-letter topic ${deadLetterTopic}`, {
        hint,
        isLocal: true,
      });
    if (topics.includes(deadLetterTopic)) throw readsOwnLetters('name another deadLetterTopic');
    if (stored.some(({ topic }) => topic === deadLetterTopic))
      throw readsOwnLetters("name another deadLetterTopic, or first delete the queue's offsets in that topic");
    const { warn } = this.#parts.ports;
    let isNew = false;
    if (deadLetterTopic !== '') {
      // The brokers check the name and the permissions, so that a failure leaves no topic behind.
      await cluster.alterConfigs(resource, { set }, { ...options, validateOnly: true });
      try {
        isNew = await prepareDeadLetterTopic(
          { ...this.#parts, ...this.#others },
          deadLetterTopic,
          deadLetterTopic === inUse,
          options,
        );
      } catch (error) {
        // The name differs from that of another topic only in `.` and `_`.
        if (isShareable && error instanceof MoldauError && error.error === 'INVALID_TOPIC_EXCEPTION')
          return useHashedName();
        throw error;
      }
    }
    await cluster.alterConfigs(resource, { set }, options);
    await this.#storeStart(group, set[OFFSET_RESET]!, without(partitions, stored), options);
    if (isShareable && (await isTakenMeanwhile(this.#others, group, options))) return useHashedName();
    if (isShareable && !isNew)
      warn?.(
        `${deadLetterTopic}, the default dead-letter topic of the new queue ${group}, exists already; if it belongs to another queue, name your own with deadLetterTopic`,
      );
  }

  async describeQueue(group: string, given: DescribeQueueOptions): Promise<QueueDescription> {
    checkOptions(given, { ...callOptions, ages: true });
    const { ages = true, ...options } = given;
    const described = await this.#findGroup(group, options);
    if (described === undefined) throw this.#error(Errors.GROUP_ID_NOT_FOUND, '', group, ['DESCRIBE', 'group', group]);
    const { settings, partitions: stored } = await this.#progress(group, options);
    const { deliveryCountLimit: maxAttempts, lockMs, deadLetterTopic } = settings!;
    const [atLeaders, deadLetters] = await Promise.all([
      this.#atLeaders(group, stored, 0, options),
      this.#countRecords(deadLetterTopic, options),
    ]);
    const partitions = stored.map((progress, index) => this.#partition(group, progress, atLeaders[index]!));
    const { state, coordinator, members } = described;
    return {
      group,
      state,
      coordinator,
      members,
      maxAttempts,
      lockMs,
      deadLetters,
      deadLetterTopic: deadLetterTopic || null,
      partitions: (ages ? await this.#withAges(partitions, options) : partitions).sort(byTopicPartition),
    };
  }

  async listInflight(group: string, given: InflightOptions): Promise<InflightRecord[]> {
    checkOptions(given, { ...callOptions, limit: 'number' });
    const { limit = INFLIGHT_LIMIT, ...options } = given;
    if (!Number.isSafeInteger(limit) || limit < 1 || limit > INFLIGHT_LIMIT_MAX)
      throw invalidCall(`listInflight() with limit=${limit}`, {
        hint: `use an integer from 1 to ${INFLIGHT_LIMIT_MAX}`,
      });
    const { partitions } = await this.#progress(group, options);
    const records = (await this.#atLeaders(group, partitions, limit, options)).flatMap((found) => {
      const { topic, partition } = found;
      if (!('locks' in found) || found.error !== Errors.NONE) throw this.#leaderError(group, found);
      return found.locks.map(({ offset, memberId: member, deliveryCount: attempt, heldMs }) => {
        return { topic, partition, offset, member, attempt, heldMs };
      });
    });
    return records.sort((one, other) => other.heldMs - one.heldMs).slice(0, limit);
  }

  async resetQueue(group: string, offsets: readonly QueueOffset[], options: CallOptions): Promise<GroupOffsetResult[]> {
    checkOptions(options, callOptions);
    const requested = offsets.map(({ topic, partition, offset }) => ({ topic, partition, offset }));
    return this.#setOffsets({ group, offsets: requested, keepsStarts: false }, options);
  }

  async #setOffsets(request: messages.client.ResetQueueRequest, options: CallOptions): Promise<GroupOffsetResult[]> {
    const { results } = await this.#send(methods.Queues.Reset, request, 'READ', options);
    return results.map(({ topic, partition, error }) => {
      return {
        topic,
        partition,
        error: groupError(error, `${topic}-${partition}`, ['READ', 'topic', topic], this.#parts.brokers),
      };
    });
  }

  /** The settings go last, because workers must never run without them. A second call completes an interrupted one. */
  async deleteQueue(group: string, given: DeleteGroupOptions): Promise<void> {
    checkOptions(given, { ...callOptions, discardDeadLetters: true });
    const { discardDeadLetters: _, ...options } = given;
    const { cluster, groups } = this.#others;
    const resource = { type: 'group', name: group } as const;
    const exists = (await this.#findGroup(group, options)) !== undefined;
    const [configs] = await cluster.describeConfigs([resource], options);
    if (configs!.error !== undefined) throw configs!.error;
    const settings = configs!.entries.filter(({ name }) => QUEUE_SETTING.test(name));
    if (!exists && !settings.some(({ source }) => source === 'group'))
      throw this.#error(Errors.GROUP_ID_NOT_FOUND, '', group, ['DESCRIBE', 'group', group]);
    // The broker may not know yet which of them are set.
    const changes = { remove: settings.map(({ name }) => name) };
    await cluster.alterConfigs(resource, changes, { ...options, validateOnly: true });
    const [deleted] = exists ? await groups.deleteGroups([group], given) : [];
    if (deleted?.error !== undefined && deleted.error.error !== 'GROUP_ID_NOT_FOUND') throw deleted.error;
    await cluster.alterConfigs(resource, changes, options);
  }

  async deleteQueueOffsets(group: string, topics: readonly string[], options: DeleteGroupOptions): Promise<void> {
    checkOptions(options, { ...callOptions, discardDeadLetters: true });
    const request = { group, topics, discardsDeadLetters: options.discardDeadLetters === true };
    const { results } = await this.#send(methods.Queues.DeleteOffsets, request, 'DELETE', options);
    const failed = results.find(({ error }) => error !== Errors.NONE);
    if (failed === undefined) return;
    const { topic, error } = failed;
    const needed = permissionHint(error, ['READ', 'topic', topic], this.#parts.brokers);
    const hint = needed.hint ?? 'admin.describeQueue() lists the topics in which the queue has progress';
    throw new MoldauError(errorInfo(error).name, `the progress of queue ${group} in ${topic}`, { hint });
  }

  /** Returns undefined if no group has this id. Throws if a consumer group has it. */
  async #findGroup(group: string, options: CallOptions): Promise<GroupDescription | undefined> {
    if (this.#parts.ports.isKafka) await rejectOnKafka(this.#parts, methods.Queues.Describe);
    const [described] = (await this.#others.groups.describeGroups([group], options)) as [GroupDescription];
    if (described.error?.error === 'GROUP_ID_NOT_FOUND') return undefined;
    if (described.error !== undefined) throw described.error;
    if (described.type === 'share') return described;
    throw new WrongGroupTypeError(group);
  }

  async #partitionsOf(topics: readonly string[], options: CallOptions): Promise<TopicPartition[]> {
    const described = (await this.#others.cluster.metadata({ ...options, topics })).topics;
    return described.flatMap(({ name: topic, partitions, error }) => {
      if (error !== undefined) throw error;
      return partitions.map(({ partition }) => ({ topic, partition }));
    });
  }

  /**
   * The coordinator keeps any start that another process has stored meanwhile. For a start by duration this stores
   * nothing, but it still creates the group.
   */
  async #storeStart(
    group: string,
    reset: string,
    partitions: readonly TopicPartition[],
    options: CallOptions,
  ): Promise<void> {
    const at = ({ earliest: 'beginning', latest: 'end' } as const)[reset.toLowerCase() as 'earliest' | 'latest'];
    const queries = at === undefined ? [] : partitions.map((partition) => ({ ...partition, at }));
    const found =
      queries.length === 0 ? [] : await this.#others.topics.listOffsets(queries, { ...options, readCommitted: true });
    const offsets = found.map(withoutError).map(({ topic, partition, offset }) => ({ topic, partition, offset }));
    const results = await this.#setOffsets({ group, offsets, keepsStarts: true }, options);
    for (const { error } of results) if (error !== undefined) throw error;
  }

  #progress(group: string, options: CallOptions): Promise<messages.client.DescribeQueueResponse> {
    return this.#send(methods.Queues.Describe, { group }, 'DESCRIBE', options);
  }

  async #atLeaders(
    group: string,
    stored: readonly Progress[],
    locksMax: number,
    options: CallOptions,
  ): Promise<AtLeader[]> {
    const queries = stored.map(({ topic, partition }) => ({ topic, partition }));
    if (queries.length === 0) return [];
    const toRequest = (partitions: readonly TopicPartition[]) => ({ group, partitions, locksMax });
    const found = await this.#parts.leaders.call(methods.Queues.Inflight, queries, toRequest, this.#limits(options));
    // A leader learns of a reset only when a worker returns.
    return found.map((each, index) =>
      'locks' in each && each.progress?.stateId !== stored[index]!.stateId
        ? { ...each, progress: undefined, stall: '', deadLetterFault: '', locks: [] }
        : each,
    );
  }

  #partition(group: string, stored: Progress, found: AtLeader): QueuePartitionDescription {
    const leader = 'locks' in found && found.error === Errors.NONE ? found : undefined;
    const { topic, partition } = stored;
    const { startOffset, endOffset, available, acquired, delayed, archiving, suspects } = leader?.progress ?? stored;
    const counts = { topic, partition, startOffset, inflight: acquired, delayed, archiving, suspects };
    if (leader === undefined) {
      const unknown = {
        logStartOffset: -1,
        highWatermark: -1,
        lag: -1,
        ready: -1,
        oldestAgeMs: -1,
        stall: null,
        deadLetterFault: null,
      };
      return { ...counts, ...unknown, error: this.#leaderError(group, found) };
    }
    const { logStartOffset, highWatermark, readableOffset } = leader;
    const newUpTo = (end: number) => Math.max(end - Math.max(endOffset, logStartOffset), 0);
    const lag = newUpTo(highWatermark) + available + acquired + delayed + archiving;
    const ready = newUpTo(readableOffset) + available;
    const isHeldBack = ready === 0 && newUpTo(highWatermark) > 0;
    return {
      ...counts,
      logStartOffset,
      highWatermark,
      lag,
      ready,
      oldestAgeMs: lag === 0 ? 0 : -1,
      error: undefined,
      stall: (leader.stall as QueuePartitionDescription['stall']) || (isHeldBack ? 'open-transaction' : null),
      deadLetterFault: leader.deadLetterFault || null,
    };
  }

  async #withAges(
    partitions: QueuePartitionDescription[],
    { signal }: CallOptions,
  ): Promise<QueuePartitionDescription[]> {
    const ranges = partitions
      .filter(({ lag }) => lag > 0)
      .map((of) => ({
        of,
        topic: of.topic,
        partition: of.partition,
        from: Math.max(of.startOffset, of.logStartOffset),
        end: of.highWatermark,
      }));
    const ages = await recordAges(ranges, this.#parts.ports, this.#parts.consumer, signal);
    const byPartition = new Map(Array.from(ages, ([{ of }, ageMs]) => [of, ageMs]));
    return partitions.map((each) => ({ ...each, oldestAgeMs: byPartition.get(each) ?? each.oldestAgeMs }));
  }

  /** Returns -1 if the topic is missing, offline or not visible to this client. */
  async #countRecords(topic: string, given: CallOptions): Promise<number> {
    if (topic === '') return -1;
    const options = { ...given, timeoutMs: DEAD_LETTERS_TIMEOUT_MS };
    try {
      const partitions = await this.#partitionsOf([topic], options);
      const sumAt = async (at: 'beginning' | 'end') => {
        const found = await this.#others.topics.listOffsets(
          partitions.map((each) => ({ ...each, at })),
          options,
        );
        return found.map(withoutError).reduce((sum, { offset }) => sum + offset, 0);
      };
      const start = await sumAt('beginning');
      return (await sumAt('end')) - start;
    } catch (error) {
      if (error instanceof MoldauError) return -1;
      throw error;
    }
  }

  /** Sends a request to the group's coordinator, and throws the error of its response. */
  async #send<Request extends { group: string }, Response extends { error: number; message: string }>(
    method: Method<Request, Response>,
    request: Sendable<Request> & { readonly group: string },
    operation: Permission[0],
    options: CallOptions,
  ): Promise<Response> {
    const { group } = request;
    const repliesIn = (response: Response) => [{ ...response, group }];
    const [sent] = await this.#coordinators.send(method, [group], () => request, repliesIn, this.#limits(options));
    const { reply } = sent!;
    if (reply.error !== Errors.NONE) throw this.#error(reply.error, reply.message, group, [operation, 'group', group]);
    return reply;
  }

  #error(code: number, message: string, group: string, permission: Permission): MoldauError {
    const hint = hints[code] ?? permissionHint(code, permission, this.#parts.brokers).hint;
    const { name, meaning } = errorInfo(code);
    const detail = message === '' || message === meaning ? undefined : message;
    return new MoldauError(name, `queue ${group}`, { detail, ...(hint !== undefined && { hint }) });
  }

  #leaderError(group: string, { topic, partition, error }: AtLeader): MoldauError {
    const needed = permissionHint(
      error,
      ['DESCRIBE', 'topic', topic],
      ['DESCRIBE', 'group', group],
      this.#parts.brokers,
    );
    return new MoldauError(errorInfo(error).name, `${topic}-${partition}`, needed);
  }

  #limits({ timeoutMs = this.#parts.timeoutMs, signal }: CallOptions): CoordinatorCallOptions {
    return { timeoutMs, signal };
  }
}

const hints: Readonly<Record<number, string>> = {
  [Errors.NON_EMPTY_GROUP]: 'stop its workers first; admin.describeQueue() lists them',
  [Errors.POLICY_VIOLATION]: DEAD_LETTERS_WAIT,
  [Errors.GROUP_ID_NOT_FOUND]: "admin.listGroups({ types: ['share'] }) lists all queues",
};

function withoutError(found: OffsetResult): OffsetResult {
  if (found.error !== undefined) throw found.error;
  return found;
}

function without(partitions: readonly TopicPartition[], others: readonly TopicPartition[]): TopicPartition[] {
  const names = new Set(others.map(partitionName));
  return partitions.filter((each) => !names.has(partitionName(each)));
}
