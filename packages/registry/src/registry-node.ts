import type { Cluster, ClusterOptions } from '@moldau/client';
import type { Clock, Configuration, Identity, Logger, NodeId, Random, StoppedParts, Timers } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { Access, AccessSubject } from '@moldau/security';
import type { SchemaWorker } from './schema-tasks.ts';

/** The registry's view of the node that serves it. */
export interface RegistryNode {
  readonly nodeId: NodeId;
  readonly configuration: Configuration;
  readonly image: ClusterImage;
  readonly access: Access;
  readonly worker: SchemaWorker;
  /** Returns a client whose requests reach the brokers over their peer ports. Throws while no broker is known. */
  connect(
    identity: Identity,
    options: Pick<ClusterOptions, 'clientId' | 'defaultApiTimeoutMs' | 'requestTimeoutMs'>,
  ): Cluster;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  readonly logger: Logger;
  readonly stoppedParts: StoppedParts;
  /** Aborts when the node shuts down. */
  readonly closing: AbortSignal;
}

/** A request whose client is authenticated. */
export interface RegistryRequest {
  readonly method: string;
  /** The path and query, still percent-encoded. */
  readonly url: string;
  readonly client: AccessSubject;
  /** At most `REQUEST_BYTES_MAX`. */
  readonly body: Buffer;
  /** Aborts when the client disconnects. A change that has begun is still completed. */
  readonly signal: AbortSignal;
  /** Resolves when the node has the memory to encode a response. */
  admitResponse?(): Promise<void>;
}

export interface RegistryResponse {
  readonly status: number;
  /** JSON, or the bare text of a schema. A long list comes in pieces, each for an event-loop iteration of its own. */
  readonly body: string | Iterable<string>;
}

/** Leaves space for a schema of 1 MiB with escaped quotes. */
export const REQUEST_BYTES_MAX = 3 * 1024 * 1024;
