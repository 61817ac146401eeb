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
import type { Access } from '@moldau/security';
import type { MetadataReader } from './events/decision-log.ts';
import type { ConsoleWorker } from './worker-tasks.ts';

export interface Login {
  readonly identity: Identity;
}

export interface Logins {
  readonly isRequired: boolean;
  /** For WWW-Authenticate. */
  readonly challenges: readonly string[];
  logIn(
    shown: { authorization?: string; user?: string; password?: Secret; certificate?: Identity },
    from: { readonly address: string; readonly isEncrypted: boolean },
  ): Promise<{ readonly login: Login } | { readonly refused: string }>;
  /** `ended`: its credential was changed or removed, or its token is over. */
  watch(login: Login, ended: () => void): { cancel(): void };
}

/** What all nodes say of themselves, for whomever. */
export interface Figures {
  nodes(topics?: readonly string[]): Promise<ReadonlyMap<NodeId, messages.peer.NodeFigures | undefined>>;
  groups(asked?: {
    groups?: readonly string[];
    partitions?: boolean;
    history?: boolean;
  }): Promise<{ readonly groups: readonly messages.peer.GroupFigures[]; readonly missing: readonly NodeId[] }>;
}

/** The node that serves the console, as far as the console may see it. */
export interface ConsoleNode {
  readonly nodeId: NodeId;
  readonly clusterId: string;
  readonly version: string;
  readonly configuration: Configuration;
  /** The `--dir` of the `moldau up` that has made this node, if one has. */
  readonly clusterDirectory: string | undefined;
  readonly image: ClusterImage;
  readonly voters: readonly { readonly id: NodeId; readonly address: string }[];
  /** Of the quorum; -1: none. */
  leader(): number;
  /** It has taken part since its start, so its image is not that of long ago. */
  wasReady(): boolean;
  readonly access: Access;
  readonly logins: Logins | undefined;
  readonly figures: Figures;
  readonly metadataLog: MetadataReader;
  /** What it serves to other nodes. */
  readonly peerServices: Services;
  /** `console.token`, or the node's own. */
  token(): Promise<Secret>;
  readonly worker: ConsoleWorker;
  readonly transport: Transport;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  readonly offload: Offload;
  readonly logger: Logger;
  /** Aborts when the node ends. */
  readonly closing: AbortSignal;
}
