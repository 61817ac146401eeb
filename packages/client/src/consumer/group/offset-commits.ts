import {
  Errors,
  errorInfo,
  type Instant,
  instantAfter,
  MoldauError,
  partitionName,
  retryDelayMs,
  sleep,
} from '@moldau/core';
import type { ClientParts } from '../../client-parts.ts';
import { commitChannel } from '../../diagnostics.ts';
import { type Authenticated, permissionHint } from '../../required-permission.ts';
import type { CommitDetails } from './commit-details.ts';
import type { GroupMember, OffsetError } from './group-member.ts';
import type { PartitionProgress } from './partition-progress.ts';

export interface Commit {
  readonly partition: PartitionProgress;
  readonly offset: number;
  /** The leader epoch of the record before the offset, or a later epoch. It is -1 if unknown. */
  readonly leaderEpoch: number;
  readonly details?: Omit<CommitDetails, 'topicId'>;
}

interface Waiting {
  readonly names: ReadonlySet<string>;
  readonly done: (error?: MoldauError) => void;
}

/**
 * The coordinator may not know a new topic yet, so UNKNOWN_TOPIC_ID is retried for this long. After that the topic
 * counts as deleted.
 */
export const MISSING_TOPIC_GRACE_MS = 2000;

/**
 * Sends one commit request at a time. Commits made meanwhile are merged into the next request, in which the latest
 * offset wins.
 */
export class OffsetCommits {
  readonly #parts: ClientParts;
  readonly #member: GroupMember;
  #next = new Map<string, Commit>();
  #waiting: Waiting[] = [];
  /** Their partitions were lost during a backoff. A member that has rejoined would overwrite a later owner's offset. */
  readonly #stale = new WeakSet<Commit>();
  /** They go first, so that the commits that wait meanwhile take effect after them. */
  readonly #repetitions: (() => Promise<void>)[] = [];
  #isSending = false;
  #last: Promise<void> = Promise.resolve();

  constructor(parts: ClientParts, member: GroupMember) {
    this.#parts = parts;
    this.#member = member;
  }

  /** Resolves when all these offsets are committed, and otherwise rejects with the first MoldauError. */
  commit(commits: readonly Commit[]): Promise<void> {
    if (commits.length === 0) return Promise.resolve();
    if (!commitChannel.hasSubscribers) return this.#enqueue(commits);
    const { 'client.id': clientId, 'group.id': group } = this.#parts.configuration;
    const offsets = commits.map(({ partition: { topic, partition }, offset }) => ({ topic, partition, offset }));
    return commitChannel.tracePromise(() => this.#enqueue(commits), { clientId, group: group!, offsets });
  }

  #enqueue(commits: readonly Commit[]): Promise<void> {
    const outcome = new Promise<void>((resolve, reject) => {
      const names = new Set(commits.map(({ partition }) => partitionName(partition)));
      for (const commit of commits) this.#next.set(partitionName(commit.partition), commit);
      this.#waiting.push({ names, done: (error) => (error === undefined ? resolve() : reject(error)) });
      if (!this.#isSending) void this.#sendAll();
    });
    this.#last = outcome.catch(() => {});
    return outcome;
  }

  /**
   * Commits offsets that are stored already, in one attempt that begins before `sendBy`. It calls `select` when no other
   * commit is in flight. Rejects with the first MoldauError.
   */
  repeat(select: () => readonly Commit[], sendBy: Instant): Promise<void> {
    const { ports, configuration } = this.#parts;
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    this.#repetitions.push(async () => {
      const commits = new Map(select().map((commit) => [partitionName(commit.partition), commit]));
      const deadline = instantAfter(ports.clock.now(), configuration['default.api.timeout.ms']);
      const [error] = commits.size === 0 ? [] : (await this.#attempt(commits, deadline, sendBy)).values();
      if (error === undefined) resolve();
      else reject(error);
    });
    this.#last = Promise.allSettled([this.#last, promise]).then(() => {});
    if (!this.#isSending) void this.#sendAll();
    return promise;
  }

  /** Resolves when all commits so far have succeeded or failed. */
  get settled(): Promise<void> {
    return this.#last;
  }

  async #sendAll(): Promise<void> {
    this.#isSending = true;
    while (this.#waiting.length + this.#repetitions.length > 0) {
      while (this.#repetitions.length > 0) await this.#repetitions.shift()!();
      const [commits, waiting] = [this.#next, this.#waiting];
      this.#next = new Map();
      this.#waiting = [];
      const errors = await this.#send(commits);
      for (const { names, done } of waiting) done([...errors].find(([name]) => names.has(name))?.[1]);
    }
    this.#isSending = false;
  }

  /** Retries transient errors. Returns the errors of the partitions that were not committed. */
  async #send(commits: Map<string, Commit>): Promise<Map<string, MoldauError>> {
    const { ports, configuration } = this.#parts;
    const begin = ports.clock.now();
    const deadline = instantAfter(begin, configuration['default.api.timeout.ms']);
    const failed = new Map<string, MoldauError>();
    for (let attempts = 1; ; attempts++) {
      for (const [name, commit] of commits) {
        if (!this.#stale.has(commit)) continue;
        const what = `committing the offset of ${name}`;
        failed.set(name, new MoldauError('UNKNOWN_MEMBER_ID', what, { hint: REASSIGNED_HINT }));
        commits.delete(name);
      }
      if (commits.size === 0) return failed;
      const errors = await this.#attempt(commits, deadline);
      const now = ports.clock.now();
      const isLate = now >= deadline;
      const isGraceOver = now - begin >= MISSING_TOPIC_GRACE_MS;
      for (const [name, commit] of commits) {
        const error = errors.get(name);
        const isGone = commit.partition.state === 'gone' || (isGraceOver && error?.error === 'UNKNOWN_TOPIC_ID');
        if (error === undefined) commit.partition.stored(commit.offset);
        else if (isGone || isLate || !isTransient(error)) failed.set(name, error);
        else continue;
        commits.delete(name);
      }
      if (commits.size === 0) return failed;
      await sleep(ports, retryDelayMs(configuration, attempts));
      for (const commit of [...commits.values(), ...this.#next.values()])
        if (commit.partition.state === 'gone') this.#stale.add(commit);
    }
  }

  async #attempt(
    commits: ReadonlyMap<string, Commit>,
    deadline: Instant,
    sendBy?: Instant,
  ): Promise<Map<string, MoldauError>> {
    const offsets = Array.from(
      commits.values(),
      ({ partition: { topic, topicId, partition }, offset, leaderEpoch, details }) => {
        const { metadata = '', retentionMs = 0 } = details ?? {};
        return { topic, topicId, partition, offset, leaderEpoch, metadata, retentionMs };
      },
    );
    try {
      const errors = await this.#member.commit(offsets, deadline, sendBy);
      return new Map(errors.map((failed) => [partitionName(failed), commitError(failed, this.#parts.brokers)]));
    } catch (error) {
      return new Map([...commits.keys()].map((name) => [name, error as MoldauError]));
    }
  }
}

/** STALE_MEMBER_EPOCH is transient, because the member is about to learn its new epoch. */
function isTransient({ error, retriable }: MoldauError): boolean {
  return retriable || error === 'STALE_MEMBER_EPOCH';
}

const REASSIGNED_HINT = 'another member owns the partition now, and resumes at the last committed offset';

const hints: Readonly<Record<number, string>> = {
  [Errors.UNKNOWN_MEMBER_ID]: REASSIGNED_HINT,
  [Errors.STALE_MEMBER_EPOCH]: REASSIGNED_HINT,
  [Errors.UNKNOWN_TOPIC_ID]:
    'the topic was deleted, and its offsets with it; close the consumer, or create the topic again',
};

function commitError({ error, ...partition }: OffsetError, client: Authenticated): MoldauError {
  const hint = hints[error];
  const what = `committing the offset of ${partitionName(partition)}`;
  return new MoldauError(
    errorInfo(error).name,
    what,
    hint === undefined
      ? permissionHint(error, ['READ', 'topic', partition.topic], ['READ', 'group', 'of this consumer'], client)
      : { hint },
  );
}
