import { status } from '@grpc/grpc-js';
import type { StreamEnd, StreamRejection } from '@moldau/core';

/**
 * grpc-js gives status 13 to some streams that ended without any status, as those of a node that stops. Only its words tell them
 * from a failure that the server reports.
 */
const BROKEN_OFF = /^(?:Received RST_STREAM with code|Write error:|Failed to start HTTP\/2 stream)/;

/** What the end of a stream means to us when it came with this status of gRPC; `sent`: it had a connection to go out on. */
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

export function statusOfFailure(refusal: StreamRejection | undefined): status {
  if (refusal === undefined) return status.INTERNAL;
  return refusal === 'login' ? status.UNAUTHENTICATED : status.PERMISSION_DENIED;
}

/** grpc-js tells of its own steps too: `No connection established. Last error: Error: connect …. Resolution note: `. */
function causeIn(details: string): string {
  const cause = /Last error: (?:Error: )?(.+?)\.? Resolution note/.exec(details)?.[1] ?? details;
  return cause.replace(/ \(\d{4}-\d\d-\S+Z\)$/, '');
}
