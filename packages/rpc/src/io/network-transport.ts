import type { ByteStream, FrameMemory, MessageStream, Traffic, Transport } from '@moldau/core';
import { LaneTransport, type LaneTransportOptions } from '../lane/lane-transport.ts';
import { DialedSecuredStream } from './dialed-secured-stream.ts';
import { DialedStream } from './dialed-stream.ts';
import { type CutRule, GrpcTransport, type GrpcTransportOptions } from './grpc-transport.ts';

/** A shorter frame usually arrives in one read. */
const FRESH_FRAME_BYTES_MIN = 64 * 1024;

/**
 * Frame memory for a process that cannot pool, because the application keeps the records. A large frame is allocated in
 * full once enough of it has arrived, so it is not copied as it grows. The memory is never reused.
 */
const freshFrames: FrameMemory = {
  take: (bytes) =>
    bytes < FRESH_FRAME_BYTES_MIN ? undefined : { bytes: Buffer.allocUnsafeSlow(bytes), finish() {}, release() {} },
  hold: () => undefined,
};

export type NetworkTransportOptions = GrpcTransportOptions & Omit<LaneTransportOptions, 'grpc' | 'dial'>;

/**
 * The Transport of nodes and of the SDK. It uses gRPC, and lanes (dedicated TCP connections) for streams of records.
 */
export class NetworkTransport implements Transport {
  readonly #grpc: GrpcTransport;
  readonly #lanes: LaneTransport;
  readonly #dialed = new Set<ByteStream>();

  constructor(options: NetworkTransportOptions) {
    this.#grpc = new GrpcTransport(options);
    const { secure } = options;
    const dial = (address: string) =>
      secure ? new DialedSecuredStream(address, secure, this.#dialed) : new DialedStream(address, this.#dialed);
    this.#lanes = new LaneTransport({ frames: freshFrames, ...options, grpc: this.#grpc, dial });
  }

  open(address: string, method: string, traffic: Traffic): MessageStream {
    return this.#lanes.open(address, method, traffic);
  }

  /**
   * Injects a network partition, like `GrpcTransport.cut`. A lane closes with the gRPC call that opened it, so it is
   * cut too.
   */
  cut(isCut: CutRule | undefined): void {
    this.#grpc.cut(isCut);
  }

  /** Breaks all streams; later ones end as `unreachable`. */
  close(): void {
    this.#grpc.close();
    for (const stream of this.#dialed) stream.destroy();
  }
}
