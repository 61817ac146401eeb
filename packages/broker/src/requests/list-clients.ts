import type { messages } from '@moldau/rpc';
import type { Requester } from './requester.ts';

/** A connection in Kafka's protocol, or a stream of gRPC that stays open. */
export interface ConnectedClient {
  readonly requester: Requester;
  /** Name and version of its library, where it has told them. */
  readonly software?: string;
  readonly requests: number;
}

/** More are of no use to people, and would hold the loop. */
const ROWS_MAX = 2000;
/** Of what a client calls itself. */
const NAME_LENGTH_MAX = 200;

/** The streams that one connection of gRPC has are one row. */
export function listClients(...kinds: readonly Iterable<ConnectedClient>[]): messages.peer.Client[] {
  const rows = new Map<string, messages.peer.Client>();
  for (const clients of kinds)
    for (const { requester, software = '', requests } of clients) {
      if (rows.size === ROWS_MAX) break;
      const { protocol, listener, remoteAddress: address, connection } = requester;
      const key = `${listener} ${address} ${protocol === 'kafka' ? connection : ''}`;
      const previous = rows.get(key);
      rows.set(key, {
        ...{ protocol, listener, address },
        connection: previous?.connection ?? connection,
        principal: requester.identity.principal,
        clientId: previous?.clientId || (requester.clientId ?? '').slice(0, NAME_LENGTH_MAX),
        software: software.slice(0, NAME_LENGTH_MAX),
        requests: (previous?.requests ?? 0) + requests,
      });
    }
  return [...rows.values()];
}
