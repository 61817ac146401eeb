import {
  type ClientConfiguration,
  Errors,
  errorInfo,
  type Instant,
  type Machine,
  MoldauError,
  NO_OFFSET,
  NO_PRODUCER,
  type Offset,
  type Random,
  type StreamEnd,
  type Timestamp,
} from '@moldau/core';
import { messages } from '@moldau/rpc';
import { BrokerConnections } from '../cluster/broker-connections.ts';
import { clientName } from '../cluster/client-name.ts';
import { type ClusterView, NOTHING_KNOWN, unusableTopic } from '../cluster/cluster-view.ts';
import { LeaderSearch } from '../cluster/leader-search.ts';
import type { AnyProducerRecord } from '../record.ts';
import { permissionHint } from '../required-permission.ts';
import { batchActionFor } from './batch-action.ts';
import { BatchPool } from './batch-pool.ts';
import { EPOCH_MAX, type PartitionQueue, type ProducerIdentity } from './partition-queue.ts';
import type { Listener } from './pending-record.ts';
import { ProduceLink, type Shipment } from './produce-link.ts';
import type { ProducerBatch } from './producer-batch.ts';
import type {
  Partitioner,
  PendingPartition,
  ProducerEffect,
  ProducerInput,
  ProducerMetrics,
} from './producer-contract.ts';
import { RecordAccumulator } from './record-accumulator.ts';
import { RecordSettler } from './record-settler.ts';
import { LOOK_FOR_CAUSE, StallDetector } from './stall-detector.ts';

export interface ProducerMachineOptions {
  readonly configuration: ClientConfiguration;
  readonly partitioner: 'default' | 'round-robin' | Partitioner;
  readonly random: Random;
}

const ACKS = { all: -1, '1': 1, '0': 0 } as const;
/** A leader silent for so long may be none any more. */
const SILENCE_MS = 1000;
const BACKLOG_GROWTH = 16;
/** Before the same leader is asked again after it said that it is none: it may not have heard yet. */
const SEEK_PAUSE_MS = 20;

/**
 * A producer without its streams: takes records, fills batches while others are on their way, sends them to the leaders and
 * sends again what did not arrive. With idempotence nothing is doubled or reordered by that.
 */
export class ProducerMachine implements Machine<ProducerInput, ProducerEffect> {
  readonly #configuration: ClientConfiguration;
  readonly #intake: RecordAccumulator;
  readonly #settler: RecordSettler;
  readonly #links: BrokerConnections<ProduceLink>;
  readonly #search: LeaderSearch;
  readonly #pool: BatchPool;
  readonly #stalls = new StallDetector();
  #view = NOTHING_KNOWN;
  /** Undefined while batches cannot be numbered. */
  #identity: ProducerIdentity | undefined;
  /** What it sends is part of transactions, whose identity comes from outside. */
  readonly #transactionalId: string;
  #asksProducerId = false;
  /** A broker broke off since the last look at the cluster. That is how a former leader refuses records with acks=0. */
  #isCutOff = false;
  #correlation = 0;
  #effects: ProducerEffect[] = [];
  #deadline: Instant | undefined;
  #now = 0 as Instant;

  constructor({ configuration, partitioner, random }: ProducerMachineOptions) {
    this.#configuration = configuration;
    const idempotent = configuration['enable.idempotence'];
    if (!idempotent) this.#identity = { producerId: NO_PRODUCER };
    this.#transactionalId = configuration['transactional.id'] ?? '';
    const requestsMax = configuration['max.in.flight.requests.per.connection'];
    const limits = { requestsMax, requestBytesMax: configuration['max.request.size'] };
    const batchBytes = Math.min(configuration['batch.size'], limits.requestBytesMax);
    const send = (link: ProduceLink, shipments: Shipment[]) => this.#send(link, shipments);
    this.#links = new BrokerConnections({
      configuration,
      make: (connected) => new ProduceLink(connected, limits, send),
      connect: (connection, address) => this.#effects.push({ type: 'connect', connection, address }),
      disconnect: (connection) => this.#effects.push({ type: 'disconnect', connection }),
      lost: (link) => this.#lost(link),
      isAwaited: ({ requests }) => [...requests.values()].some(({ shipments }) => shipments.some(isUnderWay)),
      wakeAt: (at) => this.#wakeAt(at),
    });
    this.#search = new LeaderSearch(configuration['retry.backoff.max.ms']);
    // A batch may have twice the memory that it fills.
    this.#pool = new BatchPool(2 * configuration['buffer.memory']);
    this.#intake = new RecordAccumulator({
      configuration,
      partitioner,
      random,
      partitions: {
        batchBytes,
        // What is too large for its topic could not be split: a transaction would fail, and with acks=0 nobody hears.
        backlogBatchBytes:
          this.#transactionalId === '' && configuration.acks !== '0'
            ? Math.max(batchBytes, Math.min(batchBytes * BACKLOG_GROWTH, limits.requestBytesMax / 4))
            : batchBytes,
        lingerMs: configuration['linger.ms'],
        inFlightMax: requestsMax,
        idempotent,
        memory: this.#pool,
        keepsRecords: typeof partitioner === 'function',
      },
      refuse: (record, error) => this.#settler.refuse(record, error, this.#now),
    });
    this.#settler = new RecordSettler(this.#intake);
  }

  /** The hot path beside `handle`. True: give a `ready` next. */
  append(
    record: AnyProducerRecord,
    listener: Listener | undefined,
    token: unknown,
    now: Instant,
    wall: Timestamp,
  ): boolean {
    this.#settler.stats.taken(now);
    this.#now = now;
    return this.#intake.take(record, listener, token, now, wall);
  }

  get stats(): ProducerMetrics {
    return this.#settler.stats;
  }

  get pending(): PendingPartition[] {
    return [...this.#intake.busy].flatMap(({ topic, partition, leader, leaderEpoch, inFlight, oldest }) =>
      oldest ? [{ topic, partition, leader, leaderEpoch, inFlight: inFlight.length, error: oldest.problem }] : [],
    );
  }

  /** Records held are over `buffer.memory`. */
  get isFull(): boolean {
    return this.#intake.isFull;
  }

  handle(input: ProducerInput, now: Instant): void {
    this.#now = now;
    this.#deadline = undefined;
    this.#take(input);
    this.#drain();
    // `ready` comes from within a call of the user, who is not called back before it returns.
    if (input.type !== 'ready') this.#effects = this.#effects.concat(this.#settler.news());
    else if (this.#settler.hasNews) this.#wakeAt(now);
  }

  takeEffects(): ProducerEffect[] {
    const effects = this.#effects;
    this.#effects = [];
    return effects;
  }

  nextDeadline(): Instant | undefined {
    return this.#deadline;
  }

  #take(input: ProducerInput): void {
    switch (input.type) {
      case 'metadata':
        this.#view = input.view;
        return this.#intake.update(input.view, this.#now);
      case 'producer-id':
        this.#asksProducerId = false;
        this.#identity = input.identity;
        return;
      case 'producer-id-refused':
        this.#asksProducerId = false; // later records deserve another look
        for (const topic of this.#intake.topics.values())
          this.#settler.failTopic(topic, mayWriteNowhere(topic.name, this.#view), this.#now);
        return;
      case 'flush':
        return this.#settler.flush();
      case 'abandon':
        for (const topic of this.#intake.topics.values())
          this.#settler.failTopic(
            topic,
            input.error ?? new MoldauError('REQUEST_TIMED_OUT', `${topic.name}: producer closed`),
            this.#now,
          );
        return;
      case 'answered':
      case 'clogged':
      case 'drained':
      case 'closed': {
        const link = this.#links.get(input.connection);
        if (link === undefined) return;
        if (input.type === 'answered') this.#answered(link, input.message);
        else if (input.type === 'closed') this.#ended(link, input.end.kind);
        else link.clogged = input.type === 'clogged';
      }
    }
  }

  /** Sends whatever can go, and finds out when something else is due. */
  #drain(): void {
    this.#intake.admit(this.#now, this.#wakeAt);
    for (const topic of this.#intake.missingTopics(this.#now, this.#wakeAt)) {
      topic.missingSince = undefined; // later records deserve another look
      this.#settler.failTopic(topic, unusableTopic(this.#view, topic.name, 'WRITE'), this.#now);
    }
    this.#askProducerId();
    let seeks = this.#isCutOff || this.#links.areSilent(SILENCE_MS, this.#now) || this.#intake.seeksTopics;
    this.#isCutOff = false;
    for (const partition of this.#intake.busy) seeks = this.#drainPartition(partition) || seeks;
    for (const link of this.#links) link.flush();
    const reviewAt = this.#pool.review(this.#now);
    if (reviewAt !== undefined) this.#wakeAt(reviewAt);
    if (!seeks) return this.#search.found();
    const topics = [...this.#intake.topics.keys()];
    if (this.#search.isDue(this.#now)) this.#effects.push({ type: 'refresh-metadata', topics });
    this.#wakeAt(this.#search.nextAt);
  }

  /** True when it has no leader to send to. */
  #drainPartition(partition: PartitionQueue): boolean {
    this.#failOverdue(partition);
    this.#tellStall(partition);
    const { busy, generation } = this.#intake;
    if (partition.isEmpty) busy.delete(partition);
    let due = partition.dueAt(generation);
    if (due === undefined || this.#identity === undefined) return false;
    if (due > this.#now) {
      this.#wakeAt(due);
      return partition.seeksLeader;
    }
    const address = this.#view.brokers.get(partition.leader);
    const link = this.#links.to(partition.leader, address, this.#now);
    if (link === undefined) return true;
    if (link.throttledUntil > this.#now) {
      partition.oldest!.problem ??= throttled(partition);
      this.#wakeAt(link.throttledUntil);
      return false;
    }
    while (due !== undefined && due <= this.#now && link.takes(partition.waiting[0]!.bytes)) {
      const batch: ProducerBatch = partition.take(this.#identity);
      if (batch.attempts > 1) this.#settler.stats.retries++;
      link.add({ partition, batch, attempt: batch.attempts, bytes: batch.bytes });
      due = partition.dueAt(generation);
      if (spendsProducerId(batch, this.#identity)) {
        this.#identity = undefined;
        break;
      }
    }
    if (due !== undefined && due > this.#now) this.#wakeAt(due);
    return false;
  }

  #send(link: ProduceLink, shipments: readonly Shipment[]): void {
    const correlation = ++this.#correlation;
    const acks = ACKS[this.#configuration.acks];
    const partitions = shipments.map(({ partition, batch }) => ({
      topicId: this.#intake.topics.get(partition.topic)!.id,
      partition: partition.partition,
      records: batch.encode(this.#configuration['compression.type'], this.#transactionalId !== ''),
    }));
    const timeoutMs = this.#configuration['request.timeout.ms'];
    const client = clientName(this.#configuration);
    const message = { correlation, acks, timeoutMs, partitions, transactionalId: this.#transactionalId, client };
    this.#effects.push({ type: 'send', connection: link.connection, message });
    if (acks !== 0) {
      link.requests.set(correlation, { shipments, sentAt: this.#now });
      return this.#wakeAt((this.#now + SILENCE_MS) as Instant);
    }
    for (const { partition, batch } of shipments)
      this.#settler.acknowledged(partition, batch, NO_OFFSET, -1, this.#now);
    this.#wakeAt(this.#now); // no answer will come to send the next ones
  }

  #answered(link: ProduceLink, { correlation, partitions, throttle }: messages.client.ProduceResponse): void {
    if (throttle !== undefined) link.throttledUntil = (this.#now + throttle.waitMs) as Instant;
    const request = link.requests.get(correlation);
    if (request === undefined) return;
    link.requests.delete(correlation);
    this.#links.worked(link);
    for (const [index, shipment] of request.shipments.entries())
      if (isUnderWay(shipment)) this.#judge(shipment, partitions[index] ?? NO_ANSWER);
  }

  #ended(link: ProduceLink, end: StreamEnd['kind']): void {
    const broken = end !== 'ok';
    this.#isCutOff ||= broken;
    if (end === 'unreachable')
      for (const { shipments } of link.requests.values())
        for (const { partition, batch } of shipments) batch.problem = outOfReach(partition, link);
    this.#links.ended(link, broken, this.#now);
  }

  #judge({ partition, batch }: Shipment, ack: messages.client.PartitionAck): void {
    const first = partition.oldest === batch;
    const verdict = batchActionFor(ack.error, { first, records: batch.length });
    if (verdict === 'acknowledged') {
      this.#stalls.acknowledged(partition, this.#now);
      batch.arrived();
      return this.#settler.acknowledged(partition, batch, ack.baseOffset as Offset, ack.logAppendTime, this.#now);
    }
    batch.problem = problemOf(partition, ack);
    // A transaction has one epoch, in which no number is free again: it fails as a whole.
    if (this.#transactionalId !== '' && (verdict === 'split' || verdict === 'renumber'))
      return this.#settler.fail(partition, batch, batch.problem, this.#now);
    if (verdict === 'split') return partition.remove(batch, batch.halves());
    if (verdict === 'renumber') return partition.renumber(batch);
    if (verdict === 'failed' || batch.attempts > this.#configuration.retries)
      return this.#settler.fail(partition, batch, batch.problem, this.#now);
    partition.retry(batch);
    if (verdict === 'seek-leader') {
      partition.seeksLeader = true;
      this.#pause(partition, SEEK_PAUSE_MS * batch.attempts);
      if (ack.leader >= 0) partition.lead(ack.leader, ack.leaderEpoch);
    } else if (first) this.#pause(partition, this.#configuration['retry.backoff.ms'] * 2 ** (batch.attempts - 1));
  }

  #pause(partition: PartitionQueue, ms: number): void {
    partition.pausedUntil = (this.#now + Math.min(ms, this.#configuration['retry.backoff.max.ms'])) as Instant;
  }

  /** Nobody knows how much of what was on its way has arrived: all of it goes again. */
  #lost({ requests }: ProduceLink): void {
    for (const { shipments } of requests.values())
      for (const shipment of shipments) if (isUnderWay(shipment)) shipment.partition.retry(shipment.batch);
  }

  #askProducerId(): void {
    if (this.#identity !== undefined || this.#asksProducerId || this.#intake.busy.size === 0) return;
    if (this.#transactionalId !== '') return;
    this.#asksProducerId = true;
    this.#effects.push({ type: 'init-producer-id' });
  }

  #failOverdue(partition: PartitionQueue): void {
    const timeoutMs = this.#configuration['delivery.timeout.ms'];
    for (let batch = partition.oldest; batch !== undefined; batch = partition.oldest) {
      const overdueAt = (batch.takenAt + timeoutMs) as Instant;
      if (this.#now < overdueAt) return this.#wakeAt(overdueAt);
      const { problem } = batch;
      const why = problem === undefined ? 'no answer' : problem.error;
      const what = `${partition.topic}-${partition.partition}: not acknowledged within ${timeoutMs} ms, last ${why}`;
      const hint = problem?.hint ?? LOOK_FOR_CAUSE;
      const error = new MoldauError('REQUEST_TIMED_OUT', what, { hint, cause: problem });
      this.#settler.fail(partition, batch, error, this.#now);
    }
  }

  #tellStall(partition: PartitionQueue): void {
    const news = this.#stalls.review(partition, this.#now);
    if (news instanceof MoldauError) this.#effects.push({ type: 'stalled', error: news });
    else if (news !== undefined) this.#wakeAt(news);
  }

  #wakeAt = (at: Instant): void => {
    if (this.#deadline === undefined || at < this.#deadline) this.#deadline = at;
  };
}

const NO_ANSWER = messages.client.PartitionAck.create({ error: Errors.NETWORK_EXCEPTION, leader: -1 });

/** Neither recalled nor given up meanwhile. */
function isUnderWay({ partition, batch, attempt }: Shipment): boolean {
  return batch.attempts === attempt && partition.inFlight.includes(batch);
}

/** Epochs of an id are numbered to 32767; whoever begins the last of them needs another id for what follows. */
function spendsProducerId({ sequence }: ProducerBatch, { producerId }: ProducerIdentity): boolean {
  return sequence?.first === 0 && sequence.epoch === EPOCH_MAX && sequence.producerId === producerId;
}

function problemOf(
  { topic, partition, leader }: PartitionQueue,
  { error, message }: messages.client.PartitionAck,
): MoldauError {
  const { name, meaning } = errorInfo(error);
  const reason = message === meaning ? '' : message;
  const what = `${topic}-${partition}${reason && ` (${reason})`}`;
  // What a full disk had taken in waits in the log. The reason tells that from too few replicas.
  const waitsForDisk = error === Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND && reason !== '';
  const isDisk = error === Errors.KAFKA_STORAGE_ERROR || waitsForDisk;
  return new MoldauError(name, what, isDisk ? { hint: `make room on the disk of broker ${leader}` } : {});
}

/** Who may write to any topic is given a producer id. */
function mayWriteNowhere(topic: string, view: ClusterView): MoldauError {
  const needed = permissionHint(Errors.TOPIC_AUTHORIZATION_FAILED, ['WRITE', 'topic', topic], view);
  return new MoldauError('TOPIC_AUTHORIZATION_FAILED', topic, needed);
}

function throttled({ topic, partition }: PartitionQueue): MoldauError {
  const hint = 'send less, or raise the limit: see moldau quotas list';
  return new MoldauError('THROTTLING_QUOTA_EXCEEDED', `${topic}-${partition}`, { hint });
}

function outOfReach({ topic, partition }: PartitionQueue, { node, address }: ProduceLink): MoldauError {
  const hint = 'start it, or let its advertised.listeners name an address that clients reach';
  return new MoldauError('BROKER_NOT_AVAILABLE', `${topic}-${partition} (broker ${node} at ${address})`, { hint });
}
