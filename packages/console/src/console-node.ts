import type {
  Clock,
  Configuration,
  Identity,
  Logger,
  NodeId,
  Offload,
  Random,
  Secret,
  Services,
  Timers,
  Transport,
} from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import type { Access, AccessSubject } from '@moldau/security';
import type { MetadataReader } from './events/decision-log.ts';
import type { ConsoleWorker } from './worker-tasks.ts';

export interface Login {
  readonly identity: Identity;
}

export interface Logins {
  readonly isRequired: boolean;
  /** The values of the WWW-Authenticate header. */
  readonly challenges: readonly string[];
  logIn(
    shown: { authorization?: string; user?: string; password?: Secret; certificate?: Identity },
    from: { readonly address: string; readonly isEncrypted: boolean },
  ): Promise<{ readonly login: Login } | { readonly rejected: string; readonly isRetriable?: true }>;
  /** Calls `ended` when the login's credential is changed or removed, or its token expires. */
  watch(login: Login, ended: () => void): { cancel(): void };
}

/** Collects the stats of all nodes, without any authorization. */
export interface StatsSource {
  nodes(topics?: readonly string[]): Promise<ReadonlyMap<NodeId, messages.peer.NodeFigures | undefined>>;
  groups(query?: {
    groups?: readonly string[];
    partitions?: boolean;
    history?: boolean;
  }): Promise<{ readonly groups: readonly messages.peer.GroupFigures[]; readonly missing: readonly NodeId[] }>;
}

/** The REST API of the built-in schema registry, called in memory. */
export interface BuiltInRegistry {
  handle(request: {
    readonly method: string;
    readonly url: string;
    readonly client: AccessSubject;
    readonly body: Buffer;
    readonly signal: AbortSignal;
  }): Promise<{ readonly status: number; readonly body: string | Iterable<string> }>;
}

/** The console's view of the node that serves it. */
export interface ConsoleNode {
  readonly nodeId: NodeId;
  readonly clusterId: string;
  readonly version: string;
  readonly configuration: Configuration;
  /** The `--dir` of the `moldau up` command that created this node, if any. */
  readonly clusterDirectory: string | undefined;
  readonly image: ClusterImage;
  voters(): readonly { readonly id: NodeId; readonly address: string }[];
  /** The leader of the metadata quorum, or -1 if there is none. */
  leader(): number;
  /** Whether the node has caught up since it started, so that its metadata image is not stale. */
  wasReady(): boolean;
  readonly access: Access;
  readonly logins: Logins | undefined;
  readonly stats: StatsSource;
  readonly metadataLog: MetadataReader;
  /** The gRPC services that this node offers to other nodes. The console calls them in memory. */
  readonly peerServices: Services;
  /** The value of `console.token`, or the token that the node generated. */
  token(): Promise<Secret>;
  readonly worker: ConsoleWorker;
  /** Loads the built-in schema registry. */
  readonly registry: () => Promise<BuiltInRegistry>;
  readonly transport: Transport;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  readonly offload: Offload;
  readonly logger: Logger;
  /** Aborts when the node shuts down. */
  readonly closing: AbortSignal;
}
