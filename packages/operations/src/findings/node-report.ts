import type { DiskSpace, StoppedPart } from '@moldau/core';
import type { RecoveryReport } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';

/** What only the process around a node knows. */
export interface ProcessDetails {
  readonly versions: Readonly<Record<string, string>>;
  readonly limits: Readonly<Record<string, number | string>>;
  /** The absolute paths of its data directories, without symbolic links. An older version omits them. */
  readonly directories?: readonly string[];
  /** The latest log lines. Empty if the application that embeds the node has its own logger. */
  readonly log: string;
  /** The page `/metrics`. */
  readonly metrics: string;
}

export interface NodeDetails extends Partial<ProcessDetails> {
  readonly settings: Readonly<Record<string, string | null>>;
  readonly disk: DiskSpace | null;
}

/** A running process whose node id is registered with another directory. */
export interface Rival {
  readonly id: number;
  readonly address: string;
  /** The address of the registered process. */
  readonly holderAddress: string;
  readonly isSuperseded: boolean;
}

/** The part of a support bundle's metadata that `doctor` reads. */
export interface ShownImage {
  /** The dynamic settings, by resource. */
  readonly settings: readonly {
    readonly type: number;
    readonly name: string;
    readonly settings: Readonly<Record<string, string | null>>;
  }[];
  readonly brokers: readonly { readonly id: number }[];
  readonly controllers: readonly { readonly id: number }[];
  readonly topics: readonly {
    readonly name: string;
    readonly partitions: readonly Readonly<Record<'replicas' | 'removing', readonly number[]>>[];
  }[];
  readonly [part: string]: unknown;
}

/** The certificate that one listener of a node presents. */
export interface CertificateReport {
  readonly listener: string;
  /** When it expires. */
  readonly endMs: number;
  /** Why the listener could not load its current files or settings, and so uses earlier ones. */
  readonly reloadFault: string | null;
}

/** A node's own view of the quorum. */
export interface NodeReport {
  /** Its role in Raft. */
  readonly role: string;
  /** Whether it leads the quorum, or fetches from a leader. */
  readonly hasLiveLeader: boolean;
  /** Why it runs neither its quorum replica nor its broker. */
  readonly stoppedReason: string | null;
  /** Whether its settings name another node, so that it would join the cluster again with an empty directory. */
  readonly hasSeeds: boolean;
  /** Whether other machines can use its peer port without authentication. */
  readonly isPeerPortOpen: boolean;
  /** The other voters that it cannot reach at the addresses that it has for them. */
  readonly unreachedVoters: readonly { readonly id: number; readonly address: string }[];
  readonly knownNodes: readonly { readonly id: number; readonly address: string }[];
  readonly recovery: RecoveryReport | null;
  /** Its static settings that have no effect. Version 0.1.0 does not report them. */
  readonly ignoredSettings?: readonly string[];
  /** Its replicas in which version 0.1.0 may have brought deleted keys back, as `topic-partition`. */
  readonly withDeletedKeys?: readonly string[];
  /** Its replicas that it cannot repair, each with the first corrupt offset. An older version omits the list. */
  readonly corruptReplicas?: readonly { readonly name: string; readonly offset: number }[];
  /** An older version omits the list. */
  readonly stoppedParts?: readonly StoppedPart[];
  /** Only the quorum leader knows any, and an older version omits the list. */
  readonly rivals?: readonly Rival[];
  /** An older version omits the list. */
  readonly certificates?: readonly CertificateReport[];
  /** A digest of each security setting that it applies, by the setting's description. An older version omits them. */
  readonly securityDigests?: Readonly<Record<string, string>>;
  readonly details?: NodeDetails;
  readonly image?: ShownImage;
}

export interface SurveyedNode {
  readonly address: string;
  /** Null if the node runs an older version. */
  readonly discovered: messages.peer.DiscoverResponse | null;
  /** Null if the node runs an older version, has yet to join, or could not report. */
  readonly report: NodeReport | null;
}

export interface Survey {
  /** The node that was queried first comes first. */
  readonly nodes: readonly SurveyedNode[];
  /** The addresses at which no node responded, each with the id of the node that was expected there, or null. */
  readonly silent: readonly { readonly id: number | null; readonly address: string }[];
}
