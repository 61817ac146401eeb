import type { ClientTls, Ports, Secret } from '@moldau/core';
import type { ClientAuthenticator } from '@moldau/security';

/** With `frames`, responses are read into pooled memory, which `KafkaConnection.recycle` returns. */
export type KafkaClientPorts = Pick<Ports, 'clock' | 'timers' | 'random' | 'dial'> & Partial<Pick<Ports, 'frames'>>;

export interface SaslSettings {
  readonly mechanism: 'PLAIN' | 'SCRAM-SHA-256' | 'SCRAM-SHA-512';
  readonly username: string;
  readonly password: Secret;
}

/** How to reach a cluster that speaks the Kafka protocol. */
export interface KafkaClientSettings {
  /** Each as `host:port`. */
  readonly bootstrapServers: readonly string[];
  readonly tls?: ClientTls | undefined;
  readonly sasl?: SaslSettings | undefined;
  /** Replaces `sasl`. It provides each SASL exchange, so it can present a new token. */
  readonly authenticator?: ClientAuthenticator | undefined;
  readonly clientId?: string | undefined;
  /** Each new connection must lead to this cluster. Without it, the client pins the first id that it sees. */
  readonly clusterId?: string | undefined;
  readonly requestTimeoutMs?: number | undefined;
  /** Limits each step of a connection's setup. The first step includes the DNS lookup and the TLS handshake. */
  readonly connectionSetupTimeoutMs?: number | undefined;
  /** How long a call that is safe to repeat is retried after a retriable error. By default it makes one attempt. */
  readonly retryMs?: number | undefined;
  readonly maxResponseBytes?: number | undefined;
}

export const DEFAULT_CLIENT_ID = 'moldau';
export const DEFAULT_REQUEST_TIMEOUT_MS = 30_000;
export const DEFAULT_SETUP_TIMEOUT_MS = 10_000;
export const DEFAULT_MAX_RESPONSE_BYTES = 128 * 1024 * 1024;
