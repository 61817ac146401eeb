import { ANONYMOUS, type Identity, type Peer } from '@moldau/core';

/** Who asks, and by which way. */
export interface Requester {
  readonly protocol: 'kafka' | 'grpc';
  readonly listener: string;
  readonly identity: Identity;
  /** As the client calls itself. */
  readonly clientId: string | null;
  /** This node as the client reached it, `host:port`; advertised where nothing else is set. */
  readonly localAddress: string;
  readonly remoteAddress: string;
  /** Rises with each client that connects. */
  readonly connection: number;
  /** Of a member stream: see `GroupClient`. */
  readonly reconnectsPromptly?: boolean;
}

let connections = 0;

/** A client that has just connected. */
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
