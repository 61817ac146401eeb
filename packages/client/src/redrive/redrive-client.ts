import type { Admin } from '../admin.ts';
import type { ClientPorts } from '../client-ports.ts';
import type { Consumer, ConsumerOptions } from '../consumer.ts';
import type { Producer, ProducerOptions } from '../producer.ts';

/** The parts of a client that a redrive uses. */
export interface RedriveClient {
  readonly admin: Admin;
  readonly ports: ClientPorts;
  readonly consumer: (options: ConsumerOptions) => Consumer;
  readonly producer: (options: ProducerOptions) => Producer;
}
