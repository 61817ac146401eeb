import type { MarkerRound, TransactionVersion } from '@moldau/coordinator';
import type { ErrorCode, ProducerId } from '@moldau/core';

/** A producer by its name, or a partition leader by its partition number. */
export type Requester = 'a' | 'b' | 0 | 1;

interface Identity {
  readonly producerId: ProducerId;
  readonly producerEpoch: number;
}

export type CoordinatorRequest =
  | ({ readonly type: 'initProducerId' } & Identity)
  | ({
      readonly type: 'addPartitions' | 'verifyPartitions';
      readonly partitions: readonly number[];
      readonly version: TransactionVersion;
    } & Identity)
  | ({ readonly type: 'endTransaction'; readonly committed: boolean; readonly version: TransactionVersion } & Identity);

/** A request to the coordinator with the index `to`. `number` distinguishes it from the sender's earlier requests. */
export interface RequestMessage {
  readonly kind: 'request';
  readonly from: Requester;
  readonly to: number;
  readonly number: number;
  readonly request: CoordinatorRequest;
}

export interface ResponseMessage extends Identity {
  readonly kind: 'response';
  readonly to: Requester;
  readonly number: number;
  readonly errorCode: ErrorCode;
}

/** One record of a producer. `transaction` names the transaction for which it was sent. */
export interface Produced extends Identity {
  readonly kind: 'produced';
  readonly from: 'a' | 'b';
  readonly number: number;
  readonly partition: number;
  readonly sequence: number;
  readonly version: TransactionVersion;
  readonly transaction: string;
}

/** A request to write a transaction marker. `stream` increases whenever the coordinator `from` reconnects. */
export interface Marker {
  readonly kind: 'marker';
  readonly from: number;
  readonly partition: number;
  readonly leaderEpoch: number;
  readonly stream: number;
  readonly marker: Pick<MarkerRound, 'producerId' | 'producerEpoch' | 'committed' | 'version' | 'coordinatorEpoch'>;
}

export interface Marked {
  readonly kind: 'marked';
  readonly to: number;
  readonly marker: Marker;
  readonly errorCode: ErrorCode;
}

export type Message = RequestMessage | ResponseMessage | Produced | Marker | Marked;
