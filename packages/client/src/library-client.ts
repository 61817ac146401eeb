import { type ClientConfiguration, invalidConfig } from '@moldau/core';
import type { Admin } from './admin.ts';
import type { ClientPorts } from './client-ports.ts';
import type { DeadLetters } from './consumer/dead-letters.ts';
import type { Consumer, ConsumerOptions } from './consumer.ts';
import type { Producer, ProducerOptions } from './producer.ts';

/** The parts of a client that redrives, stream processing and connectors use. */
export interface LibraryClient {
  readonly admin: Admin;
  readonly ports: ClientPorts;
  readonly configuration: ClientConfiguration;
  readonly consumer: (options: ConsumerOptions) => Consumer;
  readonly producer: (options: ProducerOptions) => Producer;
  readonly deadLetters: DeadLetters;
  /** The client closes its runs first, and its tables after all that may read them. */
  readonly runs: Set<Dependent>;
  readonly tables: Set<Dependent>;
}

interface Dependent {
  /** The consumer that it closes itself. */
  readonly consumer?: Consumer | undefined;
  /** It never rejects. */
  close(options: { readonly timeoutMs: number }): Promise<void>;
}

/** A registered symbol, because a library may be bundled with its own copy of this module. */
export const LIBRARY_CLIENT: unique symbol = Symbol.for('moldau.libraryClient');

/** Throws INVALID_CONFIG unless the first argument of this call is a client. */
export function libraryClientOf(client: unknown, call: string): LibraryClient {
  const found: LibraryClient | undefined = Object(client)[LIBRARY_CLIENT];
  if (found !== undefined) return found;
  throw invalidConfig(`the first argument of ${call} is not a client`, 'pass the result of `await connect()`');
}
