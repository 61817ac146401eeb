import type { KafkaClientPorts } from '@moldau/kafka-client';
import { socketDial } from '@moldau/kafka-client/sockets';
import { KafkaTransport } from '../kafka-transport.ts';
import type { KafkaTransportOptions } from '../transport-parts.ts';

/** Returns a transport on the sockets of the operating system. */
export function socketTransport(ports: Omit<KafkaClientPorts, 'dial'>, options: KafkaTransportOptions): KafkaTransport {
  return new KafkaTransport({ ...ports, dial: socketDial }, options);
}
