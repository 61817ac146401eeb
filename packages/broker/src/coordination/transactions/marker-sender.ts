import type { MarkerRound } from '@moldau/coordinator';
import {
  type Clock,
  type ErrorCode,
  Errors,
  errorInfo,
  type Logger,
  NO_LEADER,
  type NodeId,
  type PartStatus,
  runAfter,
  type StoppedParts,
  type Timers,
  type Transport,
  uuidToBytes,
} from '@moldau/core';
import { type ClusterImage, peerAddress } from '@moldau/metadata';
import { type messages, methods } from '@moldau/rpc';
import { BatchedCallStream } from './batched-call-stream.ts';
import type { MarkerWriter, PartitionMarker } from './marker-writer.ts';

type MarkerStream = BatchedCallStream<PartitionMarker, messages.peer.WriteMarkersRequest>;

export interface MarkerSenderOptions {
  readonly nodeId: NodeId;
  readonly brokerEpoch: () => number;
  readonly image: ClusterImage;
  /** Writes to the partitions that this broker leads itself. */
  readonly writer: Pick<MarkerWriter, 'write'>;
  readonly transport: Transport;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
  readonly stoppedParts: Pick<StoppedParts, 'track'>;
}

interface Round {
  readonly markers: MarkerRound;
  readonly done: () => void;
  remaining: number;
  isCancelled: boolean;
  /** Set once a leader has rejected a marker with an unexpected error. */
  status?: PartStatus;
}

/** A partition that has not acknowledged its marker yet. */
interface PendingMarker {
  readonly round: Round;
  readonly topic: string;
  readonly partition: number;
}

/** The backoff while a partition's leader changes or is unreachable. */
const RETRY_MS = 50;
/** The backoff after one of `unexpectedErrors`. */
const LONG_RETRY_MS = 1_000;

/**
 * These errors mean that another coordinator has taken over, or that something is broken. The marker is still retried,
 * because the outcome of the transaction is final.
 */
const unexpectedErrors: ReadonlySet<ErrorCode> = new Set([
  Errors.INVALID_PRODUCER_EPOCH,
  Errors.TRANSACTION_COORDINATOR_FENCED,
  Errors.UNKNOWN_SERVER_ERROR,
]);

/** Sends transaction markers to the leaders of all partitions in a transaction, and retries until they are written. */
export class MarkerSender {
  readonly #options: MarkerSenderOptions;
  readonly #rounds = new Set<Round>();
  readonly #streams = new Map<NodeId, MarkerStream>();
  #lastStream = 0;

  constructor(options: MarkerSenderOptions) {
    this.#options = options;
  }

  /** Calls `done` when every partition has committed the marker or has been deleted. */
  begin(markers: MarkerRound, done: () => void): void {
    const round: Round = { markers, done, remaining: 1, isCancelled: false };
    this.#rounds.add(round);
    for (const { topic, partitionIds } of markers.partitions)
      for (const partition of partitionIds) {
        round.remaining++;
        this.#send({ round, topic, partition });
      }
    this.#acknowledged(round);
  }

  /** Stops sending the markers of the transactions that match. The `done` passed to `begin` is then never called. */
  cancel(matches: (markers: MarkerRound) => boolean): void {
    for (const round of this.#rounds) {
      if (!matches(round.markers)) continue;
      round.isCancelled = true;
      round.status?.clear();
      this.#rounds.delete(round);
    }
  }

  close(): void {
    this.cancel(() => true);
    for (const stream of [...this.#streams.values()]) stream.close();
  }

  #send(pending: PendingMarker): void {
    const { round, topic: name, partition } = pending;
    if (round.isCancelled) return;
    const topic = this.#options.image.topicNamed(name);
    const registration = topic?.partitions[partition];
    // A missing partition has been deleted and needs no marker. It cannot be merely unknown yet: the coordinator knew
    // it when it was added to the transaction, and a later coordinator has newer metadata.
    if (topic === undefined || registration === undefined) return this.#acknowledged(round);
    const { leader, leaderEpoch } = registration;
    if (leader === NO_LEADER) return this.#retry(pending, RETRY_MS);
    const { producerId, producerEpoch, coordinatorEpoch, version, committed } = round.markers;
    const marker = { producerId, producerEpoch, coordinatorEpoch, transactionVersion: version, committed };
    this.#write(leader, { ...marker, topicId: topic.id, partition, leaderEpoch }, (error) => {
      if (round.isCancelled) return;
      if (error === Errors.NONE) return this.#acknowledged(round);
      const isUnexpected = error !== undefined && unexpectedErrors.has(error);
      if (isUnexpected) this.#report(pending, error);
      this.#retry(pending, isUnexpected ? LONG_RETRY_MS : RETRY_MS);
    });
  }

  #retry(pending: PendingMarker, ms: number): void {
    runAfter(this.#options, ms, () => this.#send(pending));
  }

  /** `done` receives undefined if it is unknown whether the marker was written. */
  #write(leader: NodeId, marker: PartitionMarker, done: (error: ErrorCode | undefined) => void): void {
    if (leader === this.#options.nodeId) return this.#options.writer.write(marker, done);
    const stream = this.#streams.get(leader) ?? this.#open(leader);
    if (stream === undefined) done(undefined);
    else stream.send(marker, (result) => done(typeof result === 'number' ? result : undefined));
  }

  #open(leader: NodeId): MarkerStream | undefined {
    const { image, nodeId, brokerEpoch } = this.#options;
    const address = peerAddress(image.brokers.get(leader));
    if (address === undefined) return undefined;
    const origin = { brokerId: nodeId, brokerEpoch: brokerEpoch(), stream: ++this.#lastStream };
    const stream: MarkerStream = new BatchedCallStream({
      ...this.#options,
      address,
      method: methods.Participants.WriteMarkers,
      request: (markers) => ({
        ...origin,
        markers: markers.map((marker) => ({ ...marker, topicId: uuidToBytes(marker.topicId) })),
      }),
      ended: () => this.#streams.delete(leader),
    });
    this.#streams.set(leader, stream);
    return stream;
  }

  #acknowledged(round: Round): void {
    round.remaining--;
    if (round.remaining > 0 || round.isCancelled) return;
    this.#rounds.delete(round);
    round.status?.resumed();
    round.done();
  }

  #report({ round, topic, partition }: PendingMarker, error: ErrorCode): void {
    const { transactionalId, producerId, producerEpoch } = round.markers;
    const fields = { topic, partition, transactionalId, producerId, producerEpoch, reason: errorInfo(error).meaning };
    // A coordinator that resumes after a pause is fenced before it learns of its successor.
    const level = error === Errors.TRANSACTION_COORDINATOR_FENCED ? 'warn' : 'error';
    this.#options.logger[level]('a partition leader rejected a transaction marker; retrying', fields);
    if (level === 'warn') return;
    round.status ??= this.#options.stoppedParts.track('transaction marker sender', `producer ${producerId}`);
    round.status.stopped(`the leader of ${topic}-${partition} rejects the marker with ${errorInfo(error).name}`);
  }
}
