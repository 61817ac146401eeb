import { Errors, errorInfo, type Instant, MoldauError, type StreamEnd, type Timer } from '@moldau/core';
import { messages, methods, openStream, type TypedStream } from '@moldau/rpc';
import type { ClientParts } from '../../client-parts.ts';
import type { Coordinator } from '../../cluster/coordinator.ts';
import type { GroupPartition } from './held-partition.ts';

type MemberRequest = messages.client.MemberRequest;
type MemberResponse = messages.client.MemberResponse;
export type OffsetToCommit = messages.client.MemberOffset;
export type OffsetError = messages.client.MemberOffsetError;

const { MemberRequest, MemberSubscription } = messages.client;

export interface MemberOptions {
  /** Undefined for a consumer that only keeps its offsets in the group, and is no member. */
  readonly subscription: { readonly topics: readonly string[]; readonly pattern: string } | undefined;
  /** All that it has, and what it was told to take. */
  readonly held: () => Iterable<GroupPartition>;
  /** The partitions that it shall have from now on. */
  readonly assigned: (partitions: readonly GroupPartition[]) => void;
  /** Others may have its partitions by now. It joins again by itself. */
  readonly lost: () => void;
  /** It is out of the group until it is told to join again. */
  readonly failed: (error: MoldauError) => void;
}

interface Commit {
  readonly number: number;
  readonly offsets: readonly OffsetToCommit[];
  readonly done: (outcome: readonly OffsetError[] | MoldauError) => void;
}

const JOINING = 0;
const LEAVING = -1;
/** Of a member with a fixed name: its partitions wait for it. */
const AWAY = -2;
/** A coordinator that has said nothing for so long stands still. */
const ANSWER_MS = 10_000;
const LEAVE_MS = 3000;
/** The group has this much more time than the member takes to give partitions up. */
const REBALANCE_RESERVE_MS = 10_000;
/** The coordinator knows nothing of the member any more, or not of its epoch: it begins again. */
const lostErrors: readonly number[] = [Errors.UNKNOWN_MEMBER_ID, Errors.FENCED_MEMBER_EPOCH, Errors.GROUP_ID_NOT_FOUND];

/**
 * The stream of one member to the coordinator of its group (KIP-848). Each assignment is answered at once by naming all that
 * the member has, together with what it is still taking: the coordinator gives a partition away only when it is not named.
 */
export class GroupMember {
  readonly id: string;
  readonly #parts: ClientParts;
  readonly #coordinator: Coordinator;
  readonly #options: MemberOptions;
  #isIn = false;
  #epoch = JOINING;
  #stream: TypedStream<MemberRequest> | undefined;
  /** Rises with each stream: what a former one still says does not count. */
  #streams = 0;
  #failures = 0;
  #heartbeats = 0;
  #waitsForHeartbeat = false;
  #heartbeatMs = ANSWER_MS;
  /** Something has changed since the last heartbeat. */
  #hasNews = false;
  #commits = 0;
  #commit: Commit | undefined;
  #timer: Timer | undefined;
  #refusedSince: Instant | undefined;
  #left: (() => void) | undefined;

  constructor(parts: ClientParts, coordinator: Coordinator, options: MemberOptions) {
    this.id = options.subscription === undefined ? '' : parts.ports.random.uuid();
    this.#parts = parts;
    this.#coordinator = coordinator;
    this.#options = options;
  }

  get isIn(): boolean {
    return this.#isIn;
  }

  /** Negative outside of a group. */
  get epoch(): number {
    return this.id === '' ? LEAVING : this.#epoch;
  }

  join(): void {
    if (this.#isIn) return;
    this.#left?.();
    this.#hangUp();
    this.#isIn = true;
    this.#epoch = JOINING;
    this.#connect();
  }

  /** What the member has is another than before. */
  changed(): void {
    this.#hasNews = true;
    this.#beat();
  }

  /** One at a time. Answers the partitions that failed; rejects when the member is out of the group or the time is up. */
  commit(offsets: readonly OffsetToCommit[], deadline: Instant): Promise<readonly OffsetError[]> {
    return new Promise((resolve, reject) => {
      const timer = this.#parts.ports.timers.at(deadline, () => this.#endCommit(this.#late()));
      const done: Commit['done'] = (outcome) => {
        timer.cancel();
        if (outcome instanceof MoldauError) reject(outcome);
        else resolve(outcome);
      };
      if (!this.#isIn || this.epoch === JOINING) return done(this.#outside());
      this.#commit = { number: ++this.#commits, offsets, done };
      this.#sendCommit();
    });
  }

  /** Resolves when the coordinator knows, or when there is none to tell. */
  async leave(): Promise<void> {
    if (!this.#isIn) return;
    this.#isIn = false;
    this.#endCommit(this.#outside());
    if (this.#stream !== undefined && this.id !== '') {
      const { clock, timers } = this.#parts.ports;
      const told = new Promise<void>((resolve) => {
        this.#left = resolve;
      });
      this.#timer?.cancel();
      this.#timer = timers.at((clock.now() + LEAVE_MS) as Instant, () => this.#left?.());
      this.#send({ memberEpoch: this.#instanceId === '' ? LEAVING : AWAY, heartbeat: ++this.#heartbeats });
      await told;
    }
    if (!this.#isIn) this.#hangUp();
  }

  /** Leaves without a word; its stream ends, so the coordinator notices soon. */
  abandon(): void {
    this.#isIn = false;
    this.#endCommit(this.#outside());
    this.#left?.();
    this.#hangUp();
  }

  get #instanceId(): string {
    return this.#parts.configuration['group.instance.id'] ?? '';
  }

  #outside(): MoldauError {
    const hint = 'what was not committed comes again, to this or another member';
    return new MoldauError('UNKNOWN_MEMBER_ID', `no member of group ${this.#coordinator.name} now`, { hint });
  }

  #late(): MoldauError {
    const hint = 'does the cluster run with a majority of its controllers?';
    return new MoldauError('REQUEST_TIMED_OUT', `a commit of group ${this.#coordinator.name}`, { hint });
  }

  #connect(): void {
    const number = ++this.#streams;
    const isCurrent = () => this.#isIn && number === this.#streams;
    this.#coordinator.address().then(
      (address) => {
        if (isCurrent()) this.#open(address, number);
      },
      (error: MoldauError) => {
        if (!isCurrent()) return;
        const mayPass = error.retriable || error.error === 'BROKER_NOT_AVAILABLE';
        if (mayPass && !this.#coordinator.hasTooFewBrokers) this.#connectLater();
        else this.#fail(error);
      },
    );
  }

  #connectLater(): void {
    const { 'retry.backoff.ms': pause, 'retry.backoff.max.ms': longest } = this.#parts.configuration;
    this.#after(Math.min(pause * 2 ** this.#failures++, longest), () => this.#connect());
  }

  #open(address: string, number: number): void {
    const { configuration, ports } = this.#parts;
    this.#stream = openStream(ports.transport, address, methods.Membership.Member, 'control', {
      message: (message) => {
        if (number === this.#streams) this.#hear(message);
      },
      closed: (end) => {
        if (number === this.#streams) this.#broken(end, address);
      },
    });
    this.#waitsForHeartbeat = false;
    const identity = {
      group: this.#coordinator.name,
      memberId: this.id,
      stream: number,
      instanceId: this.#instanceId,
      clientId: configuration['client.id'],
      rack: configuration['client.rack'],
    };
    if (this.id === '') this.#send(identity);
    else this.#sendHeartbeat(identity, true);
    this.#sendCommit();
  }

  #broken(end: StreamEnd, address: string): void {
    this.#stream = undefined;
    this.#left?.();
    if (!this.#isIn) return;
    this.#coordinator.forget();
    if (end.kind !== 'unimplemented') return this.#connectLater();
    const hint = 'consumers need brokers of this version for a group: upgrade it';
    this.#fail(new MoldauError('UNSUPPORTED_VERSION', `the broker at ${address} has no groups`, { hint }));
  }

  #hangUp(): void {
    this.#timer?.cancel();
    this.#streams++;
    this.#stream?.cancel();
    this.#stream = undefined;
  }

  #moveOn(): void {
    this.#coordinator.forget();
    this.#hangUp();
    this.#connectLater();
  }

  /** At once, or when the last heartbeat is answered. */
  #beat(): void {
    if (!this.#isIn || this.#stream === undefined || this.#waitsForHeartbeat || this.id === '') return;
    this.#sendHeartbeat({}, false);
  }

  #sendHeartbeat(fields: Partial<MemberRequest>, isFirst: boolean): void {
    const { subscription, held } = this.#options;
    const rebalanceTimeoutMs = this.#parts.configuration['max.poll.interval.ms'] + REBALANCE_RESERVE_MS;
    const topics = Array.from(Map.groupBy(held(), topicKey).values(), (partitions) => {
      return { ...partitions[0]!, partitions: partitions.map(({ partition }) => partition) };
    });
    this.#hasNews = false;
    this.#waitsForHeartbeat = true;
    this.#send({
      ...fields,
      heartbeat: ++this.#heartbeats,
      held: { topics },
      ...((isFirst || this.#epoch === JOINING) && {
        subscription: MemberSubscription.create({
          topics: [...subscription!.topics],
          pattern: subscription!.pattern,
          rebalanceTimeoutMs,
        }),
      }),
    });
    this.#after(ANSWER_MS, () => this.#moveOn());
  }

  #send(fields: Partial<MemberRequest>): void {
    this.#stream?.send(MemberRequest.create({ memberEpoch: this.epoch, ...fields }));
  }

  #sendCommit(): void {
    if (this.#commit === undefined || this.epoch === JOINING) return;
    const { number, offsets } = this.#commit;
    this.#send({ commit: number, offsets: [...offsets] });
    if (this.id === '') this.#after(ANSWER_MS, () => this.#moveOn());
  }

  #endCommit(outcome: readonly OffsetError[] | MoldauError): void {
    const commit = this.#commit;
    this.#commit = undefined;
    commit?.done(outcome);
  }

  #hear(answer: MemberResponse): void {
    this.#failures = 0;
    if (answer.commit > 0) {
      if (answer.commit !== this.#commit?.number) return;
      if (this.id === '') this.#timer?.cancel();
      this.#endCommit(answer.errors);
      if (answer.errors.some(({ error }) => this.#coordinator.isElsewhere(error))) this.#moveOn();
      return;
    }
    const isAnswer = answer.heartbeat > 0;
    if (isAnswer) this.#waitsForHeartbeat = false;
    if (!this.#isIn) {
      if (answer.heartbeat === this.#heartbeats) this.#left?.();
      return;
    }
    if (answer.error !== Errors.NONE) return this.#refused(answer);
    this.#refusedSince = undefined;
    this.#epoch = answer.memberEpoch;
    this.#heartbeatMs = answer.heartbeatMs;
    if (answer.assignment !== undefined)
      this.#options.assigned(
        answer.assignment.topics.flatMap(({ topic, topicId, partitions }) =>
          partitions.map((partition) => ({ topic, topicId: Buffer.from(topicId), partition })),
        ),
      );
    if (answer.assignment !== undefined || !isAnswer || this.#hasNews) this.changed();
    else if (!this.#waitsForHeartbeat) this.#after(this.#heartbeatMs, () => this.#beat());
  }

  #refused({ error, message }: MemberResponse): void {
    const { name, retriable } = errorInfo(error);
    const { clock } = this.#parts.ports;
    if (this.#coordinator.isElsewhere(error)) return this.#moveOn();
    if (retriable && this.#waitsForHeartbeat) return;
    if (retriable) return this.#after(this.#parts.configuration['retry.backoff.ms'], () => this.#beat());
    if (lostErrors.includes(error) && this.#epoch !== JOINING) {
      this.#epoch = JOINING;
      this.#endCommit(this.#outside());
      this.#options.lost();
      return this.changed();
    }
    this.#refusedSince ??= clock.now();
    const patienceMs = this.#parts.configuration['default.api.timeout.ms'];
    // The coordinator has yet to notice that the one who had the name before is gone.
    if (error === Errors.UNRELEASED_INSTANCE_ID && clock.now() - this.#refusedSince < patienceMs)
      return this.#after(this.#parts.configuration['retry.backoff.max.ms'], () => this.#beat());
    this.#fail(new MoldauError(name, `group ${this.#coordinator.name}`, { hint: hints[error] ?? message }));
  }

  #fail(error: MoldauError): void {
    this.#isIn = false;
    this.#refusedSince = undefined;
    this.#endCommit(error);
    this.#hangUp();
    this.#options.failed(error);
  }

  #after(ms: number, work: () => void): void {
    const { clock, timers } = this.#parts.ports;
    this.#timer?.cancel();
    this.#timer = timers.at((clock.now() + ms) as Instant, work);
  }
}

function topicKey({ topicId }: GroupPartition): string {
  return topicId.toString('latin1');
}

const hints: Readonly<Record<number, string>> = {
  [Errors.UNRELEASED_INSTANCE_ID]: 'give each member a groupInstanceId of its own',
  [Errors.FENCED_INSTANCE_ID]: 'give each member a groupInstanceId of its own',
  [Errors.GROUP_MAX_SIZE_REACHED]: 'set group.consumer.max.size higher on the brokers',
};
