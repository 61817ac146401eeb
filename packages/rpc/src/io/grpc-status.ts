import { status } from '@grpc/grpc-js';
import type { StreamEnd, StreamRejection } from '@moldau/core';

/**
 * grpc-js reports INTERNAL for some streams that ended without a status, such as those of a stopping node. Only the
 * message distinguishes them from a failure that the server reported.
 */
const BROKEN_OFF = /^(?:Received RST_STREAM with code|Write error:|Failed to start HTTP\/2 stream)/;

/** Converts a gRPC status to a StreamEnd. `sent` is whether the stream had a connection. */
export function endOf(code: number, details: string, sent: boolean): StreamEnd {
  if (code === status.OK) return { kind: 'ok' };
  if (code === status.CANCELLED) return { kind: 'cancelled' };
  if (code === status.UNIMPLEMENTED) return { kind: 'unimplemented', message: details };
  if (code === status.UNAVAILABLE) return { kind: sent ? 'unavailable' : 'unreachable', message: causeIn(details) };
  if (code === status.INTERNAL && BROKEN_OFF.test(details)) return { kind: 'unavailable', message: details };
  if (code === status.UNAUTHENTICATED) return { kind: 'failed', message: details, refusal: 'login' };
  if (code === status.PERMISSION_DENIED) return { kind: 'failed', message: details, refusal: 'rights' };
  return { kind: 'failed', message: `${details} (gRPC status ${code})` };
}

export function statusOfFailure(rejection: StreamRejection | undefined): status {
  if (rejection === undefined) return status.INTERNAL;
  return rejection === 'login' ? status.UNAUTHENTICATED : status.PERMISSION_DENIED;
}

/**
 * Extracts the cause from a grpc-js message: `No connection established. Last error: Error: connect …. Resolution note:
 * `.
 */
function causeIn(details: string): string {
  const cause = /Last error: (?:Error: )?(.+?)\.? Resolution note/.exec(details)?.[1] ?? details;
  return cause.replace(/ \(\d{4}-\d\d-\S+Z\)$/, '');
}
