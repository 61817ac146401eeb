import { type ErrorName, errorInfo } from '@moldau/core';

/** Whether the same call may succeed later, by the kind of failure. For `broker` the error code decides. */
const isRetriable = {
  /** No connection was made, so the broker received nothing. */
  unreachable: true,
  /** The connection ended. The broker may have processed the request. */
  disconnected: true,
  /** No response arrived in time. The broker may still process the request. */
  timeout: true,
  /** The bytes are not a valid response, or exceed the size limit. */
  malformed: true,
  /** One side rejected the other's certificate, or only one side uses TLS. */
  tls: false,
  authentication: false,
  /** The broker has no version of the API that the request needs. */
  unsupported: false,
  /** The address leads to another cluster than the expected one. */
  'cluster-id': false,
  /** The response has an error code. */
  broker: false,
  /** The caller closed the client or the connection. */
  closed: false,
} as const;

export type KafkaClientErrorKind = keyof typeof isRetriable;

/** The only error that the client throws for a failed call. Its message is one line, and never contains a secret. */
export class KafkaClientError extends Error {
  override readonly name = 'KafkaClientError';
  readonly kind: KafkaClientErrorKind;
  readonly retriable: boolean;
  /** Kafka's name for the error code, if the kind is `broker`. */
  readonly error: ErrorName | undefined;
  /** The broker closed a new connection after ApiVersions, as a SASL listener does if a client does not authenticate. */
  suggestsSasl = false;

  constructor(kind: KafkaClientErrorKind, message: string, code?: { name: ErrorName; retriable: boolean }) {
    super(message);
    this.kind = kind;
    this.retriable = code?.retriable ?? isRetriable[kind];
    this.error = code?.name;
  }
}

/** Describes an error code in a response. `what` is the failed operation, and `detail` the broker's own message. */
export function brokerError(code: number, what: string, detail?: string | null): KafkaClientError {
  const info = errorInfo(code);
  const reported = detail ? ` (${oneLine(detail)})` : '';
  return new KafkaClientError('broker', `${what}${reported}: ${info.meaning} (${info.name})`, info);
}

const DETAIL_LENGTH_MAX = 300;

/** Makes a text from the broker fit into an error message. */
export function oneLine(text: string): string {
  return text
    .slice(0, DETAIL_LENGTH_MAX)
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim();
}
