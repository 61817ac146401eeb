import {
  type ClientConfiguration,
  Errors,
  errorInfo,
  type Instant,
  instantAfter,
  type Machine,
  MoldauError,
  type Random,
} from '@moldau/core';
import { messages, type Sendable } from '@moldau/rpc';
import { BrokerConnections } from '../cluster/broker-connections.ts';
import { clientName } from '../cluster/client-name.ts';
import { unusableTopic } from '../cluster/cluster-view.ts';
import { isStaleMetadataError } from '../cluster/is-stale-metadata-error.ts';
import { LeaderSearch } from '../cluster/leader-search.ts';
import { sharesOf } from '../consumer/memory-budget.ts';
import type { TopicPartition } from '../record.ts';
import { isAuthorizationError, permissionHint } from '../required-permission.ts';
import { AckType } from './acknowledgement.ts';
import { DecodedBatches } from './decoded-batches.ts';
import { divideCredit } from './divide-credit.ts';
import { HeldLocks } from './held-locks.ts';
import { Outbox } from './outbox.ts';
import type { RateLimit } from './queue-contract.ts';
import type { QueueEffect, QueueInput } from './queue-effects.ts';
import { QueueLink, type SentRange } from './queue-link.ts';
import type { QueuePartition } from './queue-partition.ts';
import { QueueRoutes } from './queue-routes.ts';
import { readDelivery } from './read-delivery.ts';
import { StartWindow } from './start-window.ts';

type ConsumeResponse = messages.client.ConsumeResponse;
type Request = Sendable<messages.client.ConsumeRequest>;

export interface QueueMachineOptions {
  readonly group: string;
  readonly memberId: string;
  readonly topics: readonly string[];
  readonly rateLimit?: RateLimit | undefined;
}

/**
 * After this long without a message, the worker sends an empty request. A new leader reserves the worker's locks for
 * only 5 s, so the worker must notice a silent leader well before that.
 */
const PING_AFTER_MS = 1000;
/** After this long without a response, the worker refreshes its metadata. */
const SILENCE_MS = 1000;
/** Metadata reaches brokers with a delay, so a topic or a setting counts as missing only after this long. */
const METADATA_GRACE_MS = 2000;
const UNFIT_PING_MS = 100;
const EMPTY_REQUEST = messages.client.ConsumeRequest.create();

/**
 * The state machine of a queue's worker, which does no I/O. It keeps a stream to each leader, grants credit for the free
 * slots, and gets acknowledgements to whichever broker leads. It sends only at a tick, so that all jobs that end in one
 * iteration of the event loop share their requests.
 */
export class QueueMachine implements Machine<QueueInput, QueueEffect> {
  /** The group's settings, once a broker has sent them. */
  settings: messages.client.QueueSettings | undefined;
  readonly #configuration: ClientConfiguration;
  readonly #options: QueueMachineOptions;
  readonly #links: BrokerConnections<QueueLink>;
  readonly #routes: QueueRoutes;
  readonly #locks: HeldLocks;
  readonly #window: StartWindow | undefined;
  readonly #outbox: Outbox;
  readonly #decoded: DecodedBatches;
  readonly #search: LeaderSearch;
  /** The topics that no metadata has shown since the loop began. */
  #unseenTopics: readonly string[] = [];
  #loop: { readonly needsDeadLetterTopic: boolean; readonly beganAt: Instant } | undefined;
  #hasStaleLeader = false;
  #correlation = 0;
  #turn = 0;
  #effects: QueueEffect[] = [];
  #deadline: Instant | undefined;
  #now = 0 as Instant;

  constructor(configuration: ClientConfiguration, options: QueueMachineOptions, random: Pick<Random, 'next'>) {
    this.#configuration = configuration;
    this.#options = options;
    this.#search = new LeaderSearch(configuration['retry.backoff.max.ms']);
    this.#routes = new QueueRoutes(configuration['retry.backoff.max.ms'], (partition) => this.#reclaim(partition));
    this.#outbox = new Outbox({
      group: options.group,
      timeoutMs: configuration['default.api.timeout.ms'],
      client: () => this.#routes.view,
      backOff: (partition, needsMetadata) => this.#backOff(partition, needsMetadata),
    });
    this.#window = options.rateLimit && new StartWindow({ ...options.rateLimit });
    const shares = sharesOf(configuration['fetch.buffer.bytes']);
    this.#decoded = new DecodedBatches(shares.decoded);
    this.#locks = new HeldLocks({
      prefetchBytes: shares.fetched,
      window: this.#window,
      now: () => this.#now,
      settings: () => this.settings!,
      acknowledge: (lock, decision, done) => {
        const offsets = { firstOffset: lock.record.offset, lastOffset: lock.record.offset };
        return this.#outbox.add(lock.partition, offsets, lock, decision, this.#now, done);
      },
      lost: (lock, error) => this.#effects.push({ type: 'lost', lock, error }),
    });
    this.#links = new BrokerConnections({
      configuration,
      random,
      make: (connected) => new QueueLink(connected),
      emit: (effect) => this.#effects.push(effect),
      lost: ({ node }) => {
        for (const partition of this.#routes) if (partition.leader === node) this.#reclaim(partition);
      },
      isAwaited: ({ partitions }) => partitions.length > 0,
      wakeAt: (at) => this.#wakeAt(at),
    });
  }

  /** The partitions whose leader is missing, silent or failing, while a loop waits for records. */
  unserved(now: Instant): TopicPartition[] {
    if (this.#loop === undefined) return [];
    const serving = new Set([...this.#links].filter((link) => isResponsive(link, now)).map(({ node }) => node));
    return [...this.#routes]
      .filter((each) => each.isAssigned && (!serving.has(each.leader) || this.#routes.isFailing(each, now)))
      .map(({ topic, partition }) => ({ topic, partition }));
  }

  /** The partitions that deliver no new records because too many wait, while a loop waits for records. */
  atWaitingLimit(): TopicPartition[] {
    if (this.#loop === undefined) return [];
    const stalled = [...this.#links].flatMap((link) =>
      link.atWaitingLimit.flatMap((each) => this.#routes.get(each) ?? []),
    );
    return stalled.map(({ topic, partition }) => ({ topic, partition }));
  }

  handle(input: QueueInput, now: Instant): void {
    this.#now = now;
    this.#window?.advance(now);
    // Returned records leave at once, because a handler that starts now may stop the process.
    if (this.#apply(input) || input.type === 'tick') this.#drain();
    else this.#wakeAt(now);
    for (let lock = this.#nextJob(); lock !== undefined; lock = this.#nextJob())
      this.#effects.push({ type: 'start', lock });
  }

  takeEffects(): QueueEffect[] {
    const effects = this.#effects;
    this.#effects = [];
    return effects;
  }

  nextDeadline(): Instant | undefined {
    return this.#deadline;
  }

  /** A suspect record starts only when no other can be on its way here, so that a crash counts against its set alone. */
  #nextJob() {
    return this.#locks.start(() => [...this.#links].every((link) => link.holdsSuspect && !link.hasBarrier));
  }

  /** Returns true if requests must be sent before any job starts. */
  #apply(input: QueueInput): boolean {
    switch (input.type) {
      case 'metadata':
        this.#routes.update(input.view);
        break;
      case 'assign':
        this.#routes.assign(input.partitions);
        this.#effects.push({ type: 'refresh-metadata' });
        break;
      case 'begin':
        this.#loop = { needsDeadLetterTopic: input.needsDeadLetterTopic, beganAt: this.#now };
        this.#locks.prefetch = input.prefetch;
        this.#unseenTopics = this.#options.topics;
        // The settings may have changed since the last loop. An empty request makes the broker report that.
        for (const link of this.#links) Object.assign(link, { hasSettings: false, unfitSince: undefined });
        break;
      case 'want':
        if (this.#loop !== undefined) this.#locks.wanted += input.count;
        break;
      case 'started':
        this.#window?.started(this.#now);
        break;
      case 'skipped':
        this.#window?.skipped();
        break;
      case 'pause':
      case 'resume':
        this.#locks.isPaused = input.type === 'pause';
        if (this.#locks.isPaused) this.#locks.returnReady();
        break;
      case 'end':
        this.#endLoop();
        break;
      case 'settle': {
        const { lock, decision, confirm } = input;
        this.#locks.settle(
          lock,
          decision,
          confirm && ((error) => this.#effects.push({ type: 'confirm', confirm, error })),
        );
        break;
      }
      case 'abandon':
        for (const partition of this.#allPartitions()) this.#outbox.failAll(partition, input.error);
        break;
      case 'response':
      case 'closed': {
        const link = this.#links.get(input.connection);
        if (link !== undefined && input.type === 'response') return this.#onResponse(link, input.message);
        if (link !== undefined && input.type === 'closed') this.#links.ended(link, true, this.#now);
      }
    }
    return false;
  }

  /** The routes forget a deleted partition as soon as it has no locks, but a lost job may still be acknowledged. */
  #allPartitions(): Set<QueuePartition> {
    return new Set([...this.#routes, ...this.#outbox.waiting]);
  }

  #endLoop(): void {
    this.#loop = undefined;
    this.#locks.stop();
  }

  #fail(error: MoldauError): void {
    if (this.#loop === undefined) return;
    this.#endLoop();
    this.#effects.push({ type: 'failed', error });
  }

  /** Presents the worker's locks and acknowledgements again, on a new stream or to a new leader (Q6). */
  #reclaim(partition: QueuePartition): void {
    this.#outbox.sendAllAgain(partition);
    this.#locks.renewNow(partition);
  }

  #backOff(partition: QueuePartition, needsMetadata: boolean): void {
    this.#routes.backOff(partition, this.#now);
    this.#hasStaleLeader ||= needsMetadata;
  }

  #onResponse(link: QueueLink, response: ConsumeResponse): boolean {
    const { correlation, error, acknowledgementErrors, throttle } = response;
    link.heardAt = this.#now;
    link.pingedAt = undefined;
    if (throttle !== undefined) link.throttledUntil = instantAfter(this.#now, throttle.waitMs);
    if (error !== Errors.NONE) {
      this.#onStreamError(link, response);
      return false;
    }
    this.#links.markHealthy(link);
    link.more = response.more;
    link.settings = response.settings ?? link.settings;
    const request = link.requests.get(correlation);
    link.requests.delete(correlation);
    if (link.hasSettings || (request !== undefined && request.sentAt >= (this.#loop?.beganAt ?? 0)))
      this.#checkSettings(link);
    if (response.deliveries.length > 0) this.settings = link.settings;
    if (request !== undefined)
      this.#outbox.responded(
        correlation,
        request,
        (index) => acknowledgementErrors[index] ?? Errors.UNKNOWN_SERVER_ERROR,
      );
    for (const dropped of response.dropped) this.#onDropped(link, dropped);
    link.atWaitingLimit = response.atWaitingLimit?.partitions ?? link.atWaitingLimit;
    this.#locks.beginResponse();
    return response.deliveries.filter((delivery) => !this.#onDelivery(link, delivery)).length > 0;
  }

  /** A broker may not know yet of a dead-letter topic that was just set, so its lack fails the loop only after a while. */
  #checkSettings(link: QueueLink): void {
    link.hasSettings = !(this.#loop?.needsDeadLetterTopic && link.settings?.deadLetterTopic === '');
    link.unfitSince = link.hasSettings ? undefined : (link.unfitSince ?? this.#now);
    if (link.hasSettings) this.settings = link.settings ?? this.settings;
    else if (this.#now >= link.unfitSince! + METADATA_GRACE_MS) this.#fail(noDeadLetterTopic(this.#options));
  }

  #onStreamError(link: QueueLink, { error, message }: ConsumeResponse): void {
    const { group } = this.#options;
    const { name, retriable } = errorInfo(error);
    this.#effects.push({ type: 'disconnect', connection: link.connection });
    this.#links.ended(link, true, this.#now);
    if (retriable) return;
    const needed = permissionHint(error, ['READ', 'group', group], this.#routes.view);
    const failure = new MoldauError(name, `group ${group}`, { detail: message || undefined, ...needed });
    for (const partition of this.#routes) if (partition.leader === link.node) this.#outbox.failAll(partition, failure);
    this.#fail(failure);
  }

  #onDropped(link: QueueLink, dropped: messages.client.DroppedPartition): void {
    const partition = this.#routes.get(dropped);
    link.listed = undefined;
    if (partition === undefined) return;
    const { error } = dropped;
    this.#backOff(partition, isStaleMetadataError(error));
    if (dropped.leader >= 0) this.#routes.setLeader(partition, dropped);
    if (!isAuthorizationError(error)) return;
    const needed = permissionHint(error, ['READ', 'topic', partition.topic], this.#routes.view);
    this.#fail(new MoldauError(errorInfo(error).name, partition.topic, needed));
  }

  /** Returns false if the worker gives some of the records back. */
  #onDelivery(link: QueueLink, delivery: messages.client.DeliveredRecords): boolean {
    const { stateId, acquired } = delivery;
    for (const { firstOffset, lastOffset } of acquired) link.received += lastOffset - firstOffset + 1;
    const partition = this.#routes.get(delivery);
    if (partition === undefined) return true;
    const { records, missing } = readDelivery(partition, delivery, this.#decoded);
    for (const range of missing) {
      const { error } = range;
      // Another worker may have the codec that this one lacks.
      const isLocal = error?.error === 'UNSUPPORTED_COMPRESSION_TYPE';
      const type = error === undefined ? AckType.gap : isLocal ? AckType.return : AckType.release;
      this.#outbox.add(partition, range, { ...range, stateId }, { type, reason: error?.message ?? '' }, this.#now);
      if (isLocal) this.#fail(error);
      else if (error !== undefined) this.#effects.push({ type: 'unreadable', error });
    }
    return records.filter(({ record, range }) => !this.#locks.add(partition, record, stateId, range)).length === 0;
  }

  /** Sends whatever has changed, and computes the next deadline. */
  #drain(): void {
    const now = this.#now;
    this.#deadline = undefined;
    let needsMetadata = this.#links.checkSilence(SILENCE_MS, now) || this.#hasStaleLeader;
    this.#hasStaleLeader = false;
    needsMetadata = this.#lacksTopics() || needsMetadata;
    this.#locks.check();
    const byLeader = this.#routes.byLeader(now);
    for (const link of this.#links) link.partitions = [];
    for (const [leader, partitions] of byLeader) {
      if (this.#loop === undefined && !partitions.some(({ locks }) => locks.size > 0)) continue;
      const link = this.#linkTo(leader);
      if (link === undefined) needsMetadata = true;
      else link.partitions = partitions;
    }
    const ranges = new Map<QueueLink, SentRange[]>();
    for (const partition of this.#outbox.waiting) needsMetadata = !this.#route(partition, ranges) || needsMetadata;
    const credits = this.#credits();
    for (const link of this.#links) this.#update(link, credits.get(link) ?? 0, ranges.get(link) ?? []);
    this.#wakeAt(this.#locks.checkAt);
    if (this.#window !== undefined && this.#loop !== undefined) this.#wakeAt(this.#window.opensAt);
    this.#wakeAt(this.#routes.changesAt);
    if (needsMetadata && this.#search.isDue(now)) this.#effects.push({ type: 'refresh-metadata' });
    if (needsMetadata) this.#wakeAt(this.#search.nextAt);
    else this.#search.found();
    if (this.#loop === undefined && this.#outbox.isEmpty && ![...this.#links].some(({ hasBarrier }) => hasBarrier))
      this.#effects.push({ type: 'quiet' });
  }

  /** Whether a topic is still unknown. That fails the loop after a while. A topic that is deleted later does not. */
  #lacksTopics(): boolean {
    if (this.#loop === undefined || this.#unseenTopics.length === 0) return false;
    const { view } = this.#routes;
    this.#unseenTopics = this.#unseenTopics.filter((name) => !view.topics.get(name)?.partitions.length);
    const missing = this.#unseenTopics.find((name) => view.topics.has(name));
    if (missing !== undefined && this.#now >= this.#loop.beganAt + METADATA_GRACE_MS)
      this.#fail(unusableTopic(view, missing, 'READ'));
    return this.#unseenTopics.length > 0;
  }

  #linkTo(leader: number): QueueLink | undefined {
    return this.#links.to(leader, this.#routes.view.brokers.get(leader), this.#now);
  }

  /** Assigns a partition's unsent acknowledgements to the stream of its leader. Returns false if it has none. */
  #route(partition: QueuePartition, ranges: Map<QueueLink, SentRange[]>): boolean {
    if (this.#routes.isDeleted(partition)) {
      this.#outbox.failAll(partition, new MoldauError('UNKNOWN_TOPIC_ID', `topic ${partition.topic} was deleted`));
      return true;
    }
    this.#wakeAt(this.#outbox.expire(partition, this.#now));
    if (partition.unsent.length === 0 || partition.backoffUntil > this.#now) return true;
    const link = this.#linkTo(partition.leader);
    if (link !== undefined) ranges.set(link, (ranges.get(link) ?? []).concat(this.#outbox.take(partition)));
    return link !== undefined;
  }

  #credits(): Map<QueueLink, number> {
    if (this.#loop === undefined || this.#locks.isPaused) return new Map();
    const sources = [...this.#links].filter((link) => link.hasSettings && link.partitions.length > 0);
    // A silent broker must not tie up the worker's slots.
    for (const link of sources) link.more &&= isResponsive(link, this.#now);
    const credits = divideCredit(sources, this.#locks.free, this.#turn);
    if (sources.some(({ more, credit }, index) => more && credits[index]! > credit)) this.#turn++;
    return new Map(sources.map((link, index) => [link, credits[index]!]));
  }

  /** Sends a stream's changes and acknowledgements. Renewals go apart, because the others wait for a commit. */
  #update(link: QueueLink, credit: number, ranges: readonly SentRange[]): void {
    const { holdsSuspect } = this.#locks;
    // The first request for a partition fixes where the group starts in it, so it waits until the settings are checked.
    const partitions = link.hasSettings ? link.partitions : [];
    const listing = partitions.length === 0 ? '' : this.#routes.listingOf(link.node);
    const stops = (credit === 0 && link.credit > 0) || (holdsSuspect && !link.holdsSuspect);
    const hasChanged = credit !== link.credit || holdsSuspect !== link.holdsSuspect || listing !== link.listed;
    const listed = listing === link.listed ? undefined : { partitions };
    if (credit !== link.credit) link.deliveryLimit = link.received + credit;
    link.holdsSuspect = holdsSuspect;
    link.listed = listing;
    const isRenewal = ({ acknowledgements }: SentRange) => acknowledgements[0]!.type === AckType.renew;
    const [renewals, others] = [ranges.filter(isRenewal), ranges.filter((range) => !isRenewal(range))];
    const returns = others.some(({ acknowledgements }) => acknowledgements[0]!.type === AckType.return);
    if (renewals.length > 0) this.#send(link, undefined, renewals, { isBarrier: false });
    if (others.length > 0 || stops) this.#send(link, listed, others, { isBarrier: stops || returns });
    else if (hasChanged) this.#send(link, listed, [], undefined);
    if (link.partitions.length > 0 || link.requests.size > 0) this.#ping(link);
  }

  /** A response that waits for a commit may take long, so only an empty request shows whether a broker is alive. */
  #ping(link: QueueLink): void {
    if (link.pingedAt !== undefined) return;
    const needsSettings = !link.hasSettings && this.#loop !== undefined;
    const pauseMs = !needsSettings ? PING_AFTER_MS : link.unfitSince === undefined ? 0 : UNFIT_PING_MS;
    const dueAt = instantAfter(link.heardAt ?? -Infinity, pauseMs);
    if (dueAt > this.#now) return this.#wakeAt(dueAt);
    this.#send(link, undefined, [], { isBarrier: false });
    link.pingedAt = this.#now;
    this.#wakeAt(instantAfter(link.waitingSince!, SILENCE_MS));
  }

  /** The broker responds only if `awaited` is given. */
  #send(
    link: QueueLink,
    partitions: Request['partitions'],
    ranges: readonly SentRange[],
    awaited: { readonly isBarrier: boolean } | undefined,
  ): void {
    const { connection, deliveryLimit, holdsSuspect } = link;
    const { group, memberId } = this.#options;
    const correlation = awaited === undefined ? 0 : ++this.#correlation;
    const identity = link.isNew && { group, memberId, stream: connection, client: clientName(this.#configuration) };
    link.isNew = false;
    if (awaited !== undefined) link.requests.set(correlation, { ranges, sentAt: this.#now, ...awaited });
    const acknowledgements = this.#outbox.sent(ranges, correlation);
    const message = {
      ...EMPTY_REQUEST,
      ...identity,
      correlation,
      partitions,
      deliveryLimit,
      holdsSuspect,
      takesSuspectSets: true,
      acknowledgements,
    };
    this.#effects.push({ type: 'send', connection, message });
  }

  #wakeAt(at: Instant): void {
    if (at < (this.#deadline ?? Infinity)) this.#deadline = at;
  }
}

function isResponsive({ heardAt, waitingSince }: QueueLink, now: Instant): boolean {
  return heardAt !== undefined && (waitingSince === undefined || now < waitingSince + SILENCE_MS);
}

function noDeadLetterTopic({ group, topics }: QueueMachineOptions): MoldauError {
  const what = `group ${group} has no dead-letter topic, so it would discard a record after its last attempt`;
  const call = `admin.createQueue({ group: ${JSON.stringify(group)}, topics: ${JSON.stringify(topics)} })`;
  return new MoldauError('INVALID_CONFIG', what, { hint: `call ${call}, or pass discardFailed: true`, isLocal: true });
}
