import { type MessageStream, MoldauError, type Services, type StreamAcceptor, type StreamHandler } from '@moldau/core';
import { apis, decodeRequest, encodeResponse } from '@moldau/kafka-protocol';
import { MalformedMessage, messages, methods } from '@moldau/rpc';
import type { ClientMethods, ServedMethod } from './client-methods.ts';

/** The Kafka APIs that the console needs and the SDK has no method for. */
const allowedApis = ['deleteRecords', 'describeLogDirs'] as const;

/**
 * Serves `Broker.Forward`: a client call that another node has authenticated. The first message names the principal and
 * the method, and the rest is served as on a client port, including authorization. The broker trusts that node about
 * the identity, so only the peer port has this method (W9). The call is canceled if `services` returns undefined, as it
 * does while this broker catches up with the metadata.
 */
export function acceptForwarded(services: () => Services | undefined): StreamAcceptor {
  return (stream) => {
    let hasBegun = false;
    let handler: StreamHandler | undefined;
    const rest: MessageStream = {
      receive: (given) => {
        handler = given;
      },
      send: (bytes) => stream.send(bytes),
      end: () => stream.end(),
      cancel: (...why) => stream.cancel(...why),
      pause: () => stream.pause(),
      resume: () => stream.resume(),
    };
    stream.receive({
      message(bytes, hold) {
        if (hasBegun) return handler?.message(bytes, hold);
        hasBegun = true;
        begin(bytes, rest, services());
      },
      ended: () => (hasBegun ? handler?.ended?.() : stream.cancel()),
      drained: () => handler?.drained?.(),
      closed: (end) => handler?.closed(end),
    });
  };
}

function begin(first: Buffer, rest: MessageStream, services: Services | undefined): void {
  if (services === undefined) return rest.cancel();
  let forwarded: messages.peer.Forwarded;
  try {
    forwarded = messages.peer.Forwarded.decode(first);
  } catch (error) {
    if (!(error instanceof MalformedMessage)) throw error;
    return rest.cancel(error.message);
  }
  const { method, principal, roles, clientHost: address } = forwarded;
  const accept = services.get(method);
  if (accept === undefined) rest.cancel(`this broker does not implement ${method}; upgrade it`);
  else accept(rest, { address, identity: { principal, roles } });
}

/** Serves `Broker.Ask`, which carries an encoded Kafka request. It is available only inside `Broker.Forward`. */
export function kafkaRequestMethod(clients: ClientMethods): ServedMethod {
  return clients.unary(methods.Broker.Ask, ({ apiKey, apiVersion, request }, client, reply) => {
    // The cast is safe because the API, request and response all follow from the same name.
    const name = allowedApis.find((each) => apis[each].key === apiKey) as 'deleteRecords' | undefined;
    if (name === undefined || apiVersion < apis[name].versions.min || apiVersion > apis[name].versions.max)
      throw new MoldauError('UNSUPPORTED_VERSION', `forwarding API ${apiKey} v${apiVersion} to this broker`);
    client.callDirect(name, decodeRequest(apis[name], apiVersion, request), (response) => {
      reply({ response: encodeResponse(apis[name], apiVersion, response) });
    });
  });
}
