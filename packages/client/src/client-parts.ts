import type { ClientConfiguration } from '@moldau/core';
import type { ClientPorts } from './client-ports.ts';
import type { AnyBroker } from './cluster/any-broker.ts';
import type { MetadataCache } from './cluster/metadata-cache.ts';

/** What the producers and consumers of one client are given. */
export interface ClientParts {
  readonly ports: ClientPorts;
  readonly metadata: MetadataCache;
  readonly brokers: AnyBroker;
  readonly configuration: ClientConfiguration;
  /** Called when it is closed. */
  readonly closed: () => void;
}
