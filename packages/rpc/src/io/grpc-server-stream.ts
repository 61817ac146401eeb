import { status } from '@grpc/grpc-js';
import type { StreamRejection } from '@moldau/core';
import { statusOfFailure } from './grpc-status.ts';
import { GrpcStream, type ServerCall } from './grpc-stream.ts';

/** The side that accepted the stream. Its end is the end for both. */
export class GrpcServerStream extends GrpcStream<ServerCall> {
  constructor(call: ServerCall, creditBytes: number, isBroken: () => boolean) {
    super(call, creditBytes);
    // Comes at every end, also after the status has been sent.
    call.on('cancelled', () => {
      if (call.writableFinished) this.finish({ kind: 'ok' });
      else if (isBroken()) this.finish({ kind: 'unavailable', message: 'the connection broke' });
      else this.finish({ kind: 'cancelled' });
    });
  }

  protected override readAll(): void {
    this.tellEnded();
  }

  protected override abort(reason?: string, refusal?: StreamRejection): void {
    const cancelled = { code: status.CANCELLED, details: 'cancelled by the server' };
    this.call.emit('error', reason === undefined ? cancelled : { code: statusOfFailure(refusal), details: reason });
  }
}
