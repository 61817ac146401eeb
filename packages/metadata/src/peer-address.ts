const PEER_LISTENER = 'PEER';

interface Endpoint {
  readonly name: string;
  readonly host: string;
  readonly port: number;
}

/** The address of a node's peer listener, or undefined if the node is not registered. */
export function peerAddress(node: { readonly endpoints: readonly Endpoint[] } | undefined): string | undefined {
  const peer = node?.endpoints.find(({ name }) => name === PEER_LISTENER);
  return peer && `${peer.host}:${peer.port}`;
}

/** The endpoint for which `peerAddress` returns this address. */
export function peerEndpoint(address: string): Endpoint {
  const colon = address.lastIndexOf(':');
  return { name: PEER_LISTENER, host: address.slice(0, colon), port: Number(address.slice(colon + 1)) };
}
