import type { BrokerRegistration } from './broker-registration.ts';

const PEER_LISTENER = 'PEER';

/** The address of a broker's peer listener, or undefined if the broker is not registered. */
export function peerAddress(broker: BrokerRegistration | undefined): string | undefined {
  const peer = broker?.endpoints.find(({ name }) => name === PEER_LISTENER);
  return peer && `${peer.host}:${peer.port}`;
}
