import type { EventEmitter } from 'node:events';
import { type Instant, MoldauError, partitionName, runAfter, type Timer } from '@moldau/core';
import type { ClientPorts } from '../client-ports.ts';
import { outageHints } from '../outage-hints.ts';
import type { TopicPartition } from '../record.ts';
import type { ConsumerReporter } from './consumer-reporter.ts';

const CHECK_EVERY_MS = 500;
/** Checks are counted instead of time, so that a blocked event loop does not look like a stall. */
const UNSERVED_CHECKS = 4;
/** Joining takes longer, because the cluster may first have to create the offsets topic. */
const JOINING_CHECKS = 10;
const NAMED_PARTITIONS_MAX = 5;

type StallReporter = Pick<ConsumerReporter, 'stalled' | 'recovered'>;

export interface WatchedConsumer {
  unserved(): readonly TopicPartition[];
  /** The partitions of a queue that deliver no new records, because too many wait. */
  atWaitingLimit?(): readonly TopicPartition[];
  isJoining(): boolean;
}

/** Reports when a consumer makes no progress because of the cluster. It sets no timer until it is started. */
export class StallWatch {
  readonly #ports: ClientPorts;
  readonly #consumer: WatchedConsumer;
  readonly #reporter: StallReporter;
  /** For each unserved partition, the number of consecutive checks that found it so. */
  #unserved = new Map<string, number>();
  #joining = 0;
  #stalledAt: Instant | undefined;
  #timer: Timer | undefined;
  #isStopped = false;

  constructor(ports: ClientPorts, consumer: WatchedConsumer, reporter: StallReporter) {
    this.#ports = ports;
    this.#consumer = consumer;
    this.#reporter = reporter;
  }

  start(): void {
    if (this.#isStopped) return;
    this.#timer ??= runAfter(this.#ports, CHECK_EVERY_MS, () => {
      this.#timer = undefined;
      this.#check();
      this.start();
    });
  }

  /** Starts the watch when someone listens to its events. It may be called again. */
  startWithListener(emitter: EventEmitter): void {
    emitter.off('newListener', this.#onNewListener).on('newListener', this.#onNewListener);
  }

  readonly #onNewListener = (name: string | symbol) => {
    if (name === 'stalled' || name === 'recovered') this.start();
  };

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  #check(): void {
    const now = this.#ports.clock.now();
    const silent = this.#consumer.unserved();
    const full = silent.length > 0 ? [] : (this.#consumer.atWaitingLimit?.() ?? []);
    const unserved = [...silent, ...full];
    this.#unserved = new Map(unserved.map(partitionName).map((name) => [name, (this.#unserved.get(name) ?? 0) + 1]));
    this.#joining = this.#consumer.isJoining() ? this.#joining + 1 : 0;
    if (this.#stalledAt !== undefined) {
      if (unserved.length > 0 || this.#joining > 0) return;
      this.#reporter.recovered(Math.round(now - this.#stalledAt));
      this.#stalledAt = undefined;
    } else if (this.#joining >= JOINING_CHECKS || this.#unserved.values().some((count) => count >= UNSERVED_CHECKS)) {
      this.#stalledAt = now;
      this.#reporter.stalled(full.length > 0 ? waitingLimitError(full) : stallError(silent, this.#ports), unserved);
    }
  }
}

function stallError(partitions: readonly TopicPartition[], ports: ClientPorts): MoldauError {
  const options = { hint: outageHints(ports).diagnosis, isLocal: true };
  if (partitions.length === 0) {
    const classic = 'a classic group waits until its other members have finished their records; otherwise, ';
    const hint = `${ports.isKafka ? classic : ''}${options.hint}`;
    return new MoldauError('COORDINATOR_NOT_AVAILABLE', 'the consumer cannot join its group', { ...options, hint });
  }
  return new MoldauError('BROKER_NOT_AVAILABLE', `no broker responds to fetches of ${namesOf(partitions)}`, options);
}

function waitingLimitError(partitions: readonly TopicPartition[]): MoldauError {
  const what = `so many records of ${namesOf(partitions)} wait for another attempt or a dead letter that no new ones are delivered`;
  const hint = "find out why the jobs fail, or raise the brokers' group.share.partition.max.waiting.records";
  return new MoldauError('POLICY_VIOLATION', what, { hint, isLocal: true });
}

function namesOf(partitions: readonly TopicPartition[]): string {
  const names = partitions.slice(0, NAMED_PARTITIONS_MAX).map(partitionName).join(', ');
  const more = partitions.length > NAMED_PARTITIONS_MAX ? ` and ${partitions.length - NAMED_PARTITIONS_MAX} more` : '';
  return `${names}${more}`;
}
