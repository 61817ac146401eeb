import type { ClientPorts } from '../client-ports.ts';
import type { AnyBroker } from '../cluster/any-broker.ts';
import type { LeaderCalls } from '../cluster/leader-calls.ts';
import type { Consumer, ConsumerOptions } from '../consumer.ts';

/** The dependencies that the parts of the admin client share. */
export interface AdminParts {
  readonly ports: ClientPorts;
  readonly brokers: AnyBroker;
  readonly leaders: LeaderCalls;
  /** The timeout of calls that do not specify one. */
  readonly timeoutMs: number;
  /** The client id, which brokers use to apply quotas. */
  readonly client?: { id: string } | undefined;
  /** Creates the consumer that reads record timestamps to measure consumer lag in time. */
  readonly consumer: (options: ConsumerOptions) => Consumer;
}
