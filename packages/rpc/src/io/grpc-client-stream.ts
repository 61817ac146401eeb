import { status } from '@grpc/grpc-js';
import type { StreamEnd } from '@moldau/core';
import { endOf } from './grpc-status.ts';
import { type ClientCall, GrpcStream } from './grpc-stream.ts';

/** The side that opened the stream. It ends with the status that the server gives. */
export class GrpcClientStream extends GrpcStream<ClientCall> {
  /** `target` is what the channel calls the address: it stands for the peer of a call that never got a connection. */
  constructor(call: ClientCall, creditBytes: number, target: string, judged = (end: StreamEnd) => end) {
    super(call, creditBytes);
    call.on('status', ({ code, details }) => {
      // A good end waits until all is read.
      if (code !== status.OK) this.finish(judged(endOf(code, details, call.getPeer() !== target)));
    });
  }

  /** For when the connection goes away under it. */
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
