import type { RegistryResponse } from './registry-node.ts';

/** The `error_code` values of Confluent's API. The first three digits are the HTTP status. */
const codes = {
  BAD_REQUEST: 400,
  DENIED: 40301,
  NO_ROUTE: 404,
  SUBJECT_NOT_FOUND: 40401,
  VERSION_NOT_FOUND: 40402,
  SCHEMA_NOT_FOUND: 40403,
  SUBJECT_SOFT_DELETED: 40404,
  SUBJECT_NOT_SOFT_DELETED: 40405,
  VERSION_SOFT_DELETED: 40406,
  VERSION_NOT_SOFT_DELETED: 40407,
  NO_SUBJECT_CONFIG: 40408,
  NO_SUBJECT_MODE: 40409,
  METHOD_NOT_ALLOWED: 405,
  INCOMPATIBLE_SCHEMA: 40901,
  INVALID_SCHEMA: 42201,
  INVALID_VERSION: 42202,
  INVALID_CONFIG: 42203,
  INVALID_MODE: 42204,
  NOT_PERMITTED: 42205,
  REFERENCE_EXISTS: 42206,
  ID_MISMATCH: 42207,
  INVALID_SUBJECT: 42208,
  TOO_LARGE: 42209,
  INVALID_RULE_SET: 42210,
  QUOTA_EXCEEDED: 42901,
  STORE_ERROR: 50001,
  TIMED_OUT: 50002,
} as const;

export type RegistryErrorName = keyof typeof codes;

/** A message may quote a request. */
const MESSAGE_LENGTH_MAX = 4000;

export class RegistryError extends Error {
  readonly error: RegistryErrorName;

  constructor(error: RegistryErrorName, message: string) {
    super(message.length > MESSAGE_LENGTH_MAX ? `${message.slice(0, MESSAGE_LENGTH_MAX)}…` : message);
    this.error = error;
  }

  get response(): RegistryResponse {
    return errorResponse(codes[this.error], this.message);
  }
}

export function reject(error: RegistryErrorName, message: string): never {
  throw new RegistryError(error, message);
}

export function errorResponse(errorCode: number, message: string): RegistryResponse {
  return { status: Number(String(errorCode).slice(0, 3)), body: JSON.stringify({ error_code: errorCode, message }) };
}
