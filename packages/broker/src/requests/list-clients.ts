import type { messages } from '@moldau/rpc';
import type { Requester } from './requester.ts';

/** A Kafka protocol connection, or a long-lived gRPC stream. */
export interface ConnectedClient {
  readonly requester: Requester;
  /** The name and version of the client library, if it has sent them. */
  readonly software?: string;
  readonly requests: number;
}

/** The most clients listed. Building a longer list would block the event loop. */
const ROWS_MAX = 2000;
/** Longer client ids and software names are truncated. */
const NAME_LENGTH_MAX = 200;

/** Lists the connected clients. All streams of one gRPC connection share a row. */
export function listClients(...kinds: readonly Iterable<ConnectedClient>[]): messages.peer.Client[] {
  const rows = new Map<string, messages.peer.Client>();
  for (const clients of kinds)
    for (const { requester, software = '', requests } of clients) {
      if (rows.size === ROWS_MAX) break;
      const { protocol, listener, remoteAddress: address, connection } = requester;
      const key = `${listener} ${address} ${protocol === 'kafka' ? connection : ''}`;
      const previous = rows.get(key);
      rows.set(key, {
        protocol,
        listener,
        address,
        connection: previous?.connection ?? connection,
        principal: requester.identity.principal,
        clientId: previous?.clientId || (requester.clientId ?? '').slice(0, NAME_LENGTH_MAX),
        software: software.slice(0, NAME_LENGTH_MAX),
        requests: (previous?.requests ?? 0) + requests,
      });
    }
  return [...rows.values()];
}
