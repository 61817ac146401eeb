import { type ErrorCode, Errors } from '@moldau/core';
import { KafkaClientError } from '@moldau/kafka-client';

/** The remedy for a copy that cannot continue. This cluster may hold the only copy of some records, so it names the price. */
export const COPY_AGAIN =
  'delete the topic here to copy it again, which loses the records that the source no longer has';

/** An expected failure of an operation on a mirror. The message is shown to the operator as it is. */
export class MirrorError extends Error {
  readonly code: ErrorCode;

  constructor(code: number, message: string) {
    super(message);
    this.code = code as ErrorCode;
  }
}

/** Returns the failure as the operator sees it. Any other error is a bug, and is thrown again. */
export function expected(error: unknown): MirrorError {
  if (error instanceof MirrorError) return error;
  if (!(error instanceof KafkaClientError)) throw error;
  const code = error.retriable || error.kind === 'closed' ? Errors.BROKER_NOT_AVAILABLE : Errors.INVALID_CONFIG;
  return new MirrorError(code, `the source: ${error.message}`);
}
