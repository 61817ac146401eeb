import { status } from '@grpc/grpc-js';
import type { StreamRejection } from '@moldau/core';
import { statusOfFailure } from './grpc-status.ts';
import { GrpcStream, type ServerCall } from './grpc-stream.ts';

/** The server side of a gRPC stream. When it ends, the stream ends for both sides. */
export class GrpcServerStream extends GrpcStream<ServerCall> {
  constructor(call: ServerCall, creditBytes: number, isBroken: () => boolean) {
    super(call, creditBytes);
    // grpc-js emits this at every end, even after the status has been sent.
    call.on('cancelled', () => {
      if (call.writableFinished) this.finish({ kind: 'ok' });
      else if (isBroken()) this.finish({ kind: 'unavailable', message: 'the connection broke' });
      else this.finish({ kind: 'cancelled' });
    });
  }

  protected override readAll(): void {
    this.notifyEnded();
  }

  protected override abort(reason?: string, rejection?: StreamRejection): void {
    const cancelled = { code: status.CANCELLED, details: 'cancelled by the server' };
    this.call.emit('error', reason === undefined ? cancelled : { code: statusOfFailure(rejection), details: reason });
  }
}
