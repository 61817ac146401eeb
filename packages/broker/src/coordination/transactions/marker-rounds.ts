import type { MarkerRound } from '@moldau/coordinator';
import {
  type Clock,
  type ErrorCode,
  Errors,
  errorInfo,
  type Instant,
  type Logger,
  NO_LEADER,
  type NodeId,
  type Timers,
  type Transport,
  uuidToBytes,
} from '@moldau/core';
import { type ClusterImage, peerAddress } from '@moldau/metadata';
import { type messages, methods } from '@moldau/rpc';
import type { MarkerWriter, PartitionMarker } from './marker-writer.ts';
import { QuestionStream } from './question-stream.ts';

type MarkerStream = QuestionStream<PartitionMarker, messages.peer.WriteMarkersRequest>;

export interface MarkerRoundsOptions {
  readonly nodeId: NodeId;
  readonly brokerEpoch: () => number;
  readonly image: ClusterImage;
  /** For the partitions that this broker leads itself. */
  readonly writer: Pick<MarkerWriter, 'write'>;
  readonly transport: Transport;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
}

interface Round {
  readonly markers: MarkerRound;
  readonly done: () => void;
  left: number;
  isCancelled: boolean;
}

/** One partition that has not acknowledged yet. */
interface Sought {
  readonly round: Round;
  readonly topic: string;
  readonly partition: number;
}

/** Leaders change within this time. */
const RETRY_MS = 50;
/** Of an error that time alone does not mend. */
const LONG_RETRY_MS = 1_000;

/** Another coordinator leads, or something is wrong: neither ends the round, for the outcome of the transaction stands. */
const strange: ReadonlySet<ErrorCode> = new Set([
  Errors.INVALID_PRODUCER_EPOCH,
  Errors.TRANSACTION_COORDINATOR_FENCED,
  Errors.UNKNOWN_SERVER_ERROR,
]);

/** Has the ends of transactions written into all their partitions, wherever those are led, for as long as it takes. */
export class MarkerRounds {
  readonly #options: MarkerRoundsOptions;
  readonly #rounds = new Set<Round>();
  readonly #streams = new Map<NodeId, MarkerStream>();
  #lastStream = 0;

  constructor(options: MarkerRoundsOptions) {
    this.#options = options;
  }

  /** `done` comes when each partition has the marker or is gone. */
  begin(markers: MarkerRound, done: () => void): void {
    const round: Round = { markers, done, left: 1, isCancelled: false };
    this.#rounds.add(round);
    for (const { topic, partitionIds } of markers.partitions)
      for (const partition of partitionIds) {
        round.left++;
        this.#seek({ round, topic, partition });
      }
    this.#acknowledged(round);
  }

  /** Those that `matches` go on no more. */
  cancel(matches: (markers: MarkerRound) => boolean): void {
    for (const round of this.#rounds) {
      if (!matches(round.markers)) continue;
      round.isCancelled = true;
      this.#rounds.delete(round);
    }
  }

  close(): void {
    this.cancel(() => true);
    for (const stream of [...this.#streams.values()]) stream.close();
  }

  #seek(sought: Sought): void {
    const { round, topic: name, partition } = sought;
    if (round.isCancelled) return;
    const topic = this.#options.image.topicNamed(name);
    const registration = topic?.partitions[partition];
    // The partition was in the coordinator's image when it joined, and a successor's image is newer still: it is deleted.
    if (topic === undefined || registration === undefined) return this.#acknowledged(round);
    const { leader, leaderEpoch } = registration;
    if (leader === NO_LEADER) return this.#seekLater(sought, RETRY_MS);
    const { producerId, producerEpoch, coordinatorEpoch, version, committed } = round.markers;
    const marker = { producerId, producerEpoch, coordinatorEpoch, transactionVersion: version, committed };
    this.#write(leader, { ...marker, topicId: topic.id, partition, leaderEpoch }, (error) => {
      if (round.isCancelled) return;
      if (error === Errors.NONE) return this.#acknowledged(round);
      const isStrange = error !== undefined && strange.has(error);
      if (isStrange) this.#report(sought, error);
      this.#seekLater(sought, isStrange ? LONG_RETRY_MS : RETRY_MS);
    });
  }

  #seekLater(sought: Sought, ms: number): void {
    const { clock, timers } = this.#options;
    timers.at((clock.now() + ms) as Instant, () => this.#seek(sought));
  }

  /** `answered` hears undefined when it is not known whether the marker was written. */
  #write(leader: NodeId, marker: PartitionMarker, answered: (error: ErrorCode | undefined) => void): void {
    if (leader === this.#options.nodeId) return this.#options.writer.write(marker, answered);
    const stream = this.#streams.get(leader) ?? this.#open(leader);
    if (stream === undefined) answered(undefined);
    else stream.ask(marker, (verdict) => answered(typeof verdict === 'number' ? verdict : undefined));
  }

  #open(leader: NodeId): MarkerStream | undefined {
    const { image, nodeId, brokerEpoch } = this.#options;
    const address = peerAddress(image.brokers.get(leader));
    if (address === undefined) return undefined;
    const origin = { brokerId: nodeId, brokerEpoch: brokerEpoch(), stream: ++this.#lastStream };
    const stream: MarkerStream = new QuestionStream({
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
    round.left--;
    if (round.left > 0 || round.isCancelled) return;
    this.#rounds.delete(round);
    round.done();
  }

  #report({ round, topic, partition }: Sought, error: ErrorCode): void {
    const { transactionalId, producerId, producerEpoch } = round.markers;
    const fields = { topic, partition, transactionalId, producerId, producerEpoch, reason: errorInfo(error).meaning };
    this.#options.logger.error('a partition refuses the end of a transaction, and is asked again', fields);
  }
}
