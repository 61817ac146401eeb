import { type ErrorCode, Errors } from '@moldau/core';

/** A failure that is expected in operation. Its message is for the operator, and its code for clients. */
export class RemoteError extends Error {
  readonly code: ErrorCode;

  constructor(message: string, code: ErrorCode = Errors.KAFKA_STORAGE_ERROR) {
    super(message);
    this.code = code;
  }
}

/** A request to the store has failed. `StoreRequests` has logged that. */
export class StoreError extends RemoteError {}

/** The store works, but lacks an object. To a client this is never a missing offset (TS3). */
export class MissingObject extends RemoteError {
  readonly key: string;
  readonly detail: string;

  constructor(key: string, detail = '') {
    super(`the object ${key} is missing${detail && `: ${detail}`}`);
    this.key = key;
    this.detail = detail;
  }
}

export class CorruptObject extends RemoteError {
  readonly key: string;
  readonly detail: string;

  constructor(key: string, detail: string) {
    super(`the object ${key} is corrupt: ${detail}`, Errors.CORRUPT_MESSAGE);
    this.key = key;
    this.detail = detail;
  }
}

/** Ends the work of a leadership or a broker that is over. */
export class Ended extends RemoteError {
  constructor() {
    super('the broker has stopped this work', Errors.NOT_LEADER_OR_FOLLOWER);
  }
}

export function isDamage(error: unknown): error is MissingObject | CorruptObject {
  return error instanceof MissingObject || error instanceof CorruptObject;
}

/** Returns a failure of the store or of the local disk. Anything else is a bug, and is thrown again. */
export function expected(error: unknown): RemoteError {
  if (error instanceof RemoteError) return error;
  const { code, message } = (error ?? {}) as { code?: unknown; message?: string };
  if (typeof code === 'string' && /^E[A-Z]+$/.test(code)) return new RemoteError(`cannot use the log: ${message}`);
  throw error;
}
