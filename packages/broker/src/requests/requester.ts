import { ANONYMOUS, type Identity, type Peer } from '@moldau/core';

/** The client that sent a request, and the connection that it used. */
export interface Requester {
  readonly protocol: 'kafka' | 'grpc';
  readonly listener: string;
  readonly identity: Identity;
  /** The `client.id`, which the client chooses freely and which is not authenticated. */
  readonly clientId: string | null;
  /** The `host:port` at which the client reached this node. Its host is advertised if none is configured. */
  readonly localAddress: string;
  readonly remoteAddress: string;
  /** A number that increases with each new connection. */
  readonly connection: number;
  /**
   * Set for a gRPC group member. It reconnects at once when its coordinator moves, so the new coordinator removes it
   * after a short timeout if it does not.
   */
  readonly reconnectsPromptly?: boolean;
}

let connections = 0;

/** Creates the requester of a new connection. */
export function newRequester(
  protocol: Requester['protocol'],
  listener: string,
  { address, localAddress = '', identity = ANONYMOUS }: Peer,
): Requester {
  const connection = ++connections;
  return {
    protocol,
    listener,
    identity,
    clientId: null,
    localAddress,
    remoteAddress: address,
    connection,
  };
}
