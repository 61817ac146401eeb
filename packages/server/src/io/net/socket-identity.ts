import type { Socket } from 'node:net';
import type { Identity } from '@moldau/core';

const identities = new WeakMap<Socket, Identity>();

/**
 * Returns the principal of the client certificate. It is undefined without a certificate, or if the listener uses SASL.
 */
export function identityOf(socket: Socket): Identity | undefined {
  return identities.get(socket);
}

export function setIdentity(socket: Socket, identity: Identity): void {
  identities.set(socket, identity);
}
