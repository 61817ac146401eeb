import { Cluster, type ClusterOptions } from '@moldau/client';
import { MoldauError, type NodeId, type Transport } from '@moldau/core';
import { apis, decodeResponse, encodeRequest, type RequestInputOf, type ResponseOf } from '@moldau/kafka-protocol';
import { peerAddress } from '@moldau/metadata';
import { HttpError } from '@moldau/operations';
import { call, MemoryTransport, type Method, messages, methods, type Sendable } from '@moldau/rpc';
import type { AccessSubject } from '@moldau/security';
import type { ConsoleNode } from './console-node.ts';
import type { ConsoleUser } from './console-user.ts';
import { perNode } from './per-node.ts';
import { slicerOf, whenAborted } from './time-slicer.ts';

/**
 * The timeout for requests to brokers. It is shorter than the SDK's default, because a person is waiting for the page.
 */
export const REQUEST_TIMEOUT_MS = 10_000;

const HERE = 'here';
export const CONSOLE_CLIENT = { clientId: 'moldau-console', defaultApiTimeoutMs: REQUEST_TIMEOUT_MS };

/** What a client inside a node needs. Pass the same object each time, because its transport is cached. */
export type ConnectingNode = Pick<
  ConsoleNode,
  'nodeId' | 'image' | 'voters' | 'peerServices' | 'transport' | 'clock' | 'timers' | 'random' | 'offload' | 'closing'
>;

/**
 * The transport for calls to any node. Calls to this node stay in memory. Remote calls use the connection for bulk
 * data, so that they cannot delay the quorum's votes and heartbeats, which use another one.
 */
export const peersOf = perNode((node: ConnectingNode): Transport => {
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

/** Returns the peer address of a broker or voter. */
export function addressOf({ image, voters }: ConnectingNode, id: number): string | undefined {
  return peerAddress(image.brokers.get(id as NodeId)) ?? voters().find((voter) => voter.id === id)?.address;
}

/** Returns a transport that wraps each SDK stream in `Broker.Forward`, so that the broker authorizes it as the user. */
export function forwardingAs(node: ConnectingNode, { identity, remoteAddress }: AccessSubject): Transport {
  const { principal, roles } = identity;
  return {
    open(address, method, traffic) {
      const stream = peersOf(node).open(address, methods.Broker.Forward.path, traffic);
      stream.send(messages.peer.Forwarded.encode({ method, principal, roles, clientHost: remoteAddress }));
      return stream;
    },
  };
}

/** Returns an SDK client that acts as the user. Throws an HttpError while this node knows no broker. */
export function connectAs(
  node: ConnectingNode,
  user: AccessSubject,
  client: Pick<ClusterOptions, 'clientId' | 'defaultApiTimeoutMs' | 'requestTimeoutMs'> = CONSOLE_CLIENT,
): Cluster {
  const { image, nodeId, clock, timers, random, offload } = node;
  const rank = ({ id, fenced }: { id: number; fenced: boolean }) => (fenced ? 2 : id === nodeId ? 0 : 1);
  const brokers = [...image.brokers.values()].sort((one, other) => rank(one) - rank(other));
  const bootstrap = brokers.flatMap((broker) => peerAddress(broker)?.replace(/^([^[]*:.*):/, '[$1]:') ?? []);
  if (bootstrap.length === 0)
    throw new HttpError(
      503,
      'BROKER_NOT_AVAILABLE',
      `node ${nodeId} knows no broker to send the request to`,
      '',
      'start one, or wait for it',
    );
  const options = { ...client, bootstrap };
  return new Cluster(options, { transport: forwardingAs(node, user), clock, timers, random, offload });
}

/**
 * Creates and closes an SDK client to compile its code, which would otherwise block the event loop during a request.
 */
export async function warmUpSdk(node: ConnectingNode): Promise<void> {
  const { clock, timers, random, offload } = node;
  const ports = { transport: peersOf(node), clock, timers, random, offload };
  void new Cluster({ bootstrap: `${HERE}:1`, defaultApiTimeoutMs: REQUEST_TIMEOUT_MS }, ports).close({ timeoutMs: 0 });
  await slicerOf(node).next();
  messages.peer.Forwarded.encode({ method: '', principal: HERE, roles: [], clientHost: '' });
}

/** Makes one call to one node. Rejects with an HttpError, or with a MoldauError if the node lacks the method. */
export function callNode<Request, Response>(
  node: ConsoleNode,
  transport: Transport,
  id: number,
  method: Method<Request, Response>,
  request: Sendable<Request>,
  timeoutMs = REQUEST_TIMEOUT_MS,
): Promise<Response> {
  const { clock, timers } = node;
  return new Promise((resolve, reject) => {
    const fail = (why: string) =>
      reject(
        new HttpError(
          503,
          'BROKER_NOT_AVAILABLE',
          `node ${id} does not respond`,
          why,
          'see the overview, and try again',
        ),
      );
    const address = addressOf(node, id);
    if (address === undefined) return fail('its address is not known');
    call(transport, address, method, request, { clock, timers, timeoutMs }, (end, response) => {
      if (end === undefined) resolve(response!);
      else if (end.kind !== 'unimplemented') fail('message' in end ? end.message : 'it is not ready');
      else
        reject(
          new MoldauError('UNSUPPORTED_VERSION', `the console's request to node ${id}`, {
            hint: `upgrade node ${id} to the Moldau version that serves this console`,
          }),
        );
    });
  });
}

/** Sends, as the user, a Kafka request for which the SDK has no method. */
export async function sendKafkaRequest<Name extends 'deleteRecords' | 'describeLogDirs'>(
  node: ConsoleNode,
  user: ConsoleUser,
  broker: number,
  name: Name,
  request: RequestInputOf<Name>,
): Promise<ResponseOf<Name>> {
  const api = apis[name as 'deleteRecords']; // the union type hides that `name` ties the request to its API
  const apiVersion = api.versions.max;
  const encoded = { apiKey: api.key, apiVersion, request: encodeRequest(api, apiVersion, request as never) };
  const { response } = await callNode(node, forwardingAs(node, user), broker, methods.Broker.Ask, encoded);
  return decodeResponse(api, apiVersion, response) as unknown as ResponseOf<Name>;
}
