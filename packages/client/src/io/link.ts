import type { ClientConfiguration, MoldauError, Transport } from '@moldau/core';
import type { ClientAuthenticator } from '@moldau/security';

export interface LinkOptions {
  readonly configuration: ClientConfiguration;
  readonly authenticator: ClientAuthenticator | undefined;
  readonly warn: (message: string) => void;
  readonly logger: { warn(message: string, fields?: object): void };
  /** Receives the reason why the first call keeps retrying, at most once. */
  readonly stalled: ((message: string) => void) | undefined;
  /** Ends the first call early, after a failure that a retry cannot fix. */
  readonly failed: (error: MoldauError) => void;
}

/** The transport of a new client, and what `connect` needs to know of its first connections. */
export interface Link {
  readonly transport: Transport & { close(): void };
  /** Called when the first call has succeeded. Rejects if the client must not be used. */
  connected(): Promise<void>;
  /** Called when the first call has failed. Returns the error to throw. */
  explain(error: unknown): unknown;
}
