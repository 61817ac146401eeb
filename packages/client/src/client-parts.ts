import type { ClientConfiguration } from '@moldau/core';
import type { ClientPorts } from './client-ports.ts';
import type { AnyBroker } from './cluster/any-broker.ts';
import type { MetadataCache } from './cluster/metadata-cache.ts';

/** The dependencies that a client passes to its producers and consumers. */
export interface ClientParts {
  readonly ports: ClientPorts;
  readonly metadata: MetadataCache;
  readonly brokers: AnyBroker;
  readonly configuration: ClientConfiguration;
  /** Called when the producer or consumer has closed. */
  readonly closed: () => void;
}
