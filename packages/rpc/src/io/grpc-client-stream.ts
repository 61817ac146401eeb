import { status } from '@grpc/grpc-js';
import type { StreamEnd } from '@moldau/core';
import { endOf } from './grpc-status.ts';
import { type ClientCall, GrpcStream } from './grpc-stream.ts';

/** The client side of a gRPC stream. It ends with the server's status. */
export class GrpcClientStream extends GrpcStream<ClientCall> {
  /**
   * `target` is the channel's name for the address. grpc-js reports it as the peer of a call that never got a
   * connection.
   */
  constructor(call: ClientCall, creditBytes: number, target: string, mapEnd = (end: StreamEnd) => end) {
    super(call, creditBytes);
    call.on('status', ({ code, details }) => {
      // A successful end is reported only after all messages have been read.
      if (code !== status.OK) this.finish(mapEnd(endOf(code, details, call.getPeer() !== target)));
    });
  }

  /** Ends the stream because its connection is going away. */
  break(message: string): void {
    this.fail({ kind: 'unavailable', message });
  }

  fail(end: StreamEnd): void {
    this.finish(end);
    this.call.cancel();
  }

  protected override readAll(): void {
    this.finish({ kind: 'ok' });
  }

  protected override abort(): void {
    this.call.cancel();
  }
}
