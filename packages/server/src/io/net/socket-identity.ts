import type { Socket } from 'node:net';
import type { Identity } from '@moldau/core';

const identities = new WeakMap<Socket, Identity>();

/** Who the certificate of a connection names. Undefined: it showed none, or its listener asks for a login. */
export function identityOf(socket: Socket): Identity | undefined {
  return identities.get(socket);
}

export function noteIdentity(socket: Socket, identity: Identity): void {
  identities.set(socket, identity);
}
