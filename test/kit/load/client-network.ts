import { Cluster } from '@moldau/client';
import type { Clock, MessageStream, StreamHandler, Timers, Transport } from '@moldau/core';
import type { MemberIds } from '../../../packages/client/src/client-ports.ts';
import { systemClock, systemRandom, systemTimers } from '../../../packages/client/src/io/system-ports.ts';
import { withKafkaDefaults } from '../../../packages/client/src/kafka-defaults.ts';
import { socketTransport } from '../../../packages/kafka-transport/src/io/socket-transport.ts';
import { type Method, methods } from '../../../packages/rpc/src/index.ts';
import { NetworkTransport } from '../../../packages/rpc/src/io/network-transport.ts';
import { protocol, workerOptions } from '../client-protocol.ts';

const system = { clock: systemClock, timers: systemTimers, random: systemRandom };
const allMethods = Object.values(methods).flatMap((service) => Object.values<Method<object, object>>(service as never));

/** Returns a client whose streams come from `open`, which is given the real network of the tests' protocol. */
export function clientOnNetwork(
  bootstrap: string,
  open: (network: Transport) => Transport['open'],
  time?: Clock & Timers,
): Cluster {
  const isKafka = protocol === 'kafka';
  const network = isKafka ? kafkaNetwork(bootstrap) : new NetworkTransport(system);
  const { idForTransaction } = network as MemberIds;
  const transport = { open: open(network), ...(idForTransaction && { idForTransaction }) };
  const ports = { ...system, ...(time && { clock: time, timers: time }), isKafka, transport };
  const { protocol: _protocol, ...session } = workerOptions;
  return new Cluster(isKafka ? withKafkaDefaults({ bootstrap, ...session }) : { bootstrap }, ports, () =>
    network.close(),
  );
}

/** The Kafka transport with streams of encoded messages, so that a test can disturb them like those of gRPC. */
function kafkaNetwork(bootstrap: string): Transport & MemberIds & { close(): void } {
  const settings = { bootstrapServers: bootstrap.split(','), requestTimeoutMs: 30_000 };
  const transport = socketTransport(system, { settings, idleMs: 60_000, metadataMaxAgeMs: 30_000 });
  const open = (address: string, path: string): MessageStream => {
    const method = allMethods.find((each) => each.path === path)!;
    let receiver: StreamHandler;
    const stream = transport.openTyped(address, method, {
      message: (response) => receiver.message(method.response.encode(response)),
      drained: () => receiver.drained?.(),
      closed: (end) => receiver.closed(end),
    });
    return {
      ...stream,
      receive(handler) {
        receiver = handler;
      },
      send: (bytes) => stream.send(method.request.decode(Buffer.from(bytes))),
    };
  };
  return { open, idForTransaction: transport.idForTransaction.bind(transport), close: () => transport.close() };
}
