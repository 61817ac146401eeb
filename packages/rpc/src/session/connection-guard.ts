import type { Identity, MessageStream, Secret } from '@moldau/core';

/** A connection of gRPC, as its guard sees it. */
export interface GuardedConnection {
  /** `host:port` */
  readonly address: string;
  readonly isEncrypted: boolean;
  close(): void;
}

/** A stream of which nothing has been read. */
export interface GuardedCall {
  readonly stream: MessageStream;
  readonly path: string;
  /** The metadata of that name. */
  readonly authorization: Secret | undefined;
  /** Its client has sent all that it will, and that was read. */
  readonly isRequestComplete: boolean;
  /** Hands it to its method. */
  serve(identity: Identity): void;
  whenOver(callback: () => void): void;
}

/** Decides about each stream of one connection. */
export interface ConnectionGuard {
  /** A stream of `Session.Authenticate`. */
  authenticate(stream: MessageStream): void;
  /** Any other: it has to be served or cancelled. */
  admit(call: GuardedCall): void;
  closed(): void;
}

/** Stands before all services of a port. */
export interface PortGuard {
  /** Of a message of `Session.Authenticate`. */
  readonly messageBytesMax: number;
  connected(connection: GuardedConnection): ConnectionGuard;
}
