import type { Identity, MessageStream, Secret } from '@moldau/core';

/** A gRPC connection that must authenticate. */
export interface GuardedConnection {
  /** `host:port` */
  readonly address: string;
  readonly isEncrypted: boolean;
  close(): void;
}

/** An incoming call whose messages have not been read yet. */
export interface GuardedCall {
  readonly stream: MessageStream;
  readonly path: string;
  /** The value of the call's `authorization` metadata. */
  readonly authorization: Secret | undefined;
  /** Whether the client has half-closed the call and all its messages have been read. */
  readonly isRequestComplete: boolean;
  /** Dispatches the call to its method. */
  serve(identity: Identity): void;
  whenOver(callback: () => void): void;
}

/** Authenticates one connection, and admits or rejects each of its calls. */
export interface ConnectionGuard {
  /** Handles a call of `Session.Authenticate`. */
  authenticate(stream: MessageStream): void;
  /** Handles any other call, which it must either serve or cancel. */
  admit(call: GuardedCall): void;
  closed(): void;
}

/** Enforces authentication for all services of a port. */
export interface PortGuard {
  /** The size limit of a `Session.Authenticate` message. */
  readonly messageBytesMax: number;
  connected(connection: GuardedConnection): ConnectionGuard;
}
