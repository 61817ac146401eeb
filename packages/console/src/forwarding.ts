import { Cluster } from '@moldau/client';
import { MoldauError, type NodeId, type Transport } from '@moldau/core';
import { apis, decodeResponse, encodeRequest, type RequestInputOf, type ResponseOf } from '@moldau/kafka-protocol';
import { peerAddress } from '@moldau/metadata';
import { HttpError } from '@moldau/operations';
import { call, MemoryTransport, type Method, messages, methods, type Sendable } from '@moldau/rpc';
import type { ConsoleNode } from './console-node.ts';
import { perNode } from './per-node.ts';
import { turnsOf, whenAborted } from './turns.ts';
import type { Visitor } from './visitor.ts';

/** People wait at the page. */
export const PATIENCE_MS = 10_000;

const HERE = 'here';

/** The way to the peer port of any node. That to this one has no socket, and none waits behind votes and heartbeats. */
export const peersOf = perNode((node: ConsoleNode): Transport => {
  const memory = new MemoryTransport(new Map(), node);
  memory.serve(HERE, node.peerServices);
  whenAborted(node.closing, () => memory.close());
  const bare = (address = '') => address.replace(/[[\]]/g, '');
  return {
    open: (address, method) =>
      bare(address) === bare(addressOf(node, node.nodeId))
        ? memory.open(HERE, method)
        : node.transport.open(address, method, 'data'),
  };
});

/** Of the peer port of a broker or a voter. */
export function addressOf({ image, voters }: ConsoleNode, id: number): string | undefined {
  return peerAddress(image.brokers.get(id as NodeId)) ?? voters.find((voter) => voter.id === id)?.address;
}

/** Carries the streams of a client to the gates of brokers, each in a `Broker.Forward` that names the visitor. */
export function forwardingAs(node: ConsoleNode, { identity, remoteAddress }: Visitor): Transport {
  const { principal, roles } = identity;
  return {
    open(address, method, traffic) {
      const stream = peersOf(node).open(address, methods.Broker.Forward.path, traffic);
      stream.send(messages.peer.Forwarded.encode({ method, principal, roles, clientHost: remoteAddress }));
      return stream;
    },
  };
}

/** The SDK as the visitor. Throws an HttpError while this node knows no broker. */
export function connectAs(node: ConsoleNode, visitor: Visitor): Cluster {
  const { image, nodeId, clock, timers, random, offload } = node;
  const rank = ({ id, fenced }: { id: number; fenced: boolean }) => (fenced ? 2 : id === nodeId ? 0 : 1);
  const brokers = [...image.brokers.values()].sort((one, other) => rank(one) - rank(other));
  const bootstrap = brokers.flatMap((broker) => peerAddress(broker)?.replace(/^([^[]*:.*):/, '[$1]:') ?? []);
  if (bootstrap.length === 0)
    throw new HttpError(503, 'BROKER_NOT_AVAILABLE', `node ${nodeId} knows no broker`, '', 'start one, or wait for it');
  const options = { bootstrap, clientId: 'moldau-console', defaultApiTimeoutMs: PATIENCE_MS };
  return new Cluster(options, { transport: forwardingAs(node, visitor), clock, timers, random, offload });
}

/** Makes an SDK that is never used. Its code is compiled at the first call, which is too much for the turn of a request. */
export async function warmUpSdk(node: ConsoleNode): Promise<void> {
  const { clock, timers, random, offload } = node;
  const ports = { transport: peersOf(node), clock, timers, random, offload };
  void new Cluster({ bootstrap: `${HERE}:1`, defaultApiTimeoutMs: PATIENCE_MS }, ports).close({ timeoutMs: 0 });
  await turnsOf(node).next();
  messages.peer.Forwarded.encode({ method: '', principal: HERE, roles: [], clientHost: '' });
}

/** One call of one node. Rejects with an HttpError. */
export function askNode<Request, Response>(
  node: ConsoleNode,
  transport: Transport,
  id: number,
  method: Method<Request, Response>,
  request: Sendable<Request>,
  timeoutMs = PATIENCE_MS,
): Promise<Response> {
  const { clock, timers } = node;
  return new Promise((resolve, reject) => {
    const refuse = (why: string) =>
      reject(
        new HttpError(
          503,
          'BROKER_NOT_AVAILABLE',
          `node ${id} does not answer`,
          why,
          'see the overview, and try again',
        ),
      );
    const address = addressOf(node, id);
    if (address === undefined) return refuse('its address is not known');
    call(transport, address, method, request, { clock, timers, timeoutMs }, (end, response) => {
      if (end === undefined) resolve(response!);
      else if (end.kind !== 'unimplemented') refuse('message' in end ? end.message : 'it is not ready');
      else reject(new MoldauError('UNSUPPORTED_VERSION', `node ${id}`, { hint: 'upgrade it to this version' }));
    });
  });
}

/** One of Kafka's requests for which the SDK has no method, as the visitor. */
export async function askInKafka<Name extends 'deleteRecords' | 'describeLogDirs'>(
  node: ConsoleNode,
  visitor: Visitor,
  broker: number,
  name: Name,
  request: RequestInputOf<Name>,
): Promise<ResponseOf<Name>> {
  const api = apis[name as 'deleteRecords']; // the name ties request and API together, which their union hides
  const apiVersion = api.versions.max;
  const asked = { apiKey: api.key, apiVersion, request: encodeRequest(api, apiVersion, request as never) };
  const { response } = await askNode(node, forwardingAs(node, visitor), broker, methods.Broker.Ask, asked);
  return decodeResponse(api, apiVersion, response) as unknown as ResponseOf<Name>;
}
