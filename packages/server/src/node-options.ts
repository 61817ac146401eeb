import type { Configuration, NodeId, Services, Uuid } from '@moldau/core';
import type { UserCredential } from '@moldau/metadata';
import type { ProcessDetails } from '@moldau/operations';
import type { JournalOptions } from '@moldau/storage';
import type { TieringLimits } from '@moldau/tiering';
import type { NodeKeys } from './settings-check.ts';
import type { ProcessStats } from './stats/node-stats.ts';

export interface NodeEndpoint {
  /** The listener name. `PEER` is the listener for other nodes. */
  readonly name: string;
  /** If it is empty, the broker advertises the host by which each client connected. */
  readonly host: string;
  readonly port: number;
  readonly securityProtocol: string;
}

export interface NodeOptions {
  readonly configuration: Configuration;
  /** By default the id stored in the directory, or a new one. */
  readonly clusterId?: Uuid | undefined;
  /** The absolute path of the home directory, which has the state store and the metadata log. */
  readonly directory: string;
  /** The absolute paths of the directories for the replicas of topics. By default, that is the home directory. */
  readonly logDirs?: readonly string[];
  /** Returns where the file system that contains a path is mounted, so that the node can notice an unmounted disk. */
  readonly mountPointOf?: ((path: string) => Promise<string>) | undefined;
  /** The voters in `controller.quorum.voters` with their peer addresses, or else this node alone. */
  readonly voters: readonly { readonly id: NodeId; readonly address: string }[];
  /** The listeners that the broker advertises. */
  readonly endpoints: readonly NodeEndpoint[];
  /** Returns the stats of the process. A simulated node has none. */
  readonly processStats?: () => ProcessStats;
  /** The initial SCRAM users of a new cluster. */
  readonly firstUsers?: readonly UserCredential[];
  /**
   * How many changed partitions are published per event-loop iteration. The simulator lowers it, because it has few.
   */
  readonly partitionsPerTurn?: number;
  /**
   * The size limit of one Raft Fetch or FetchSnapshot response. The simulator lowers it, because it has little
   * metadata.
   */
  readonly metadataPartBytes?: number | undefined;
  /** The size limit of the cache of record batches. The simulator lowers it, because it has few records. */
  readonly cacheBytesMax?: number | undefined;
  /** The disk space that a file keeps for the metadata log. The simulator lowers it, because its files are in memory. */
  readonly metadataBallastBytes?: number | undefined;
  /** How many segment files may stay open while unused. It depends on the process's limit on file descriptors. */
  readonly idleFilesMax?: number | undefined;
  /** How many logs may keep a segment file open because no flush is due. It depends on the same limit. */
  readonly unflushedLogsMax?: number | undefined;
  /**
   * The smallest read that is sent straight from its file instead of copied. The simulator lowers it, because it has
   * small records.
   */
  readonly regionBytesMin?: number | undefined;
  /** The limits of the journal. The simulator lowers them, because it has few logs and small records. */
  readonly journal?: JournalOptions | undefined;
  /** The sizes and times of tiered storage. The simulator lowers them, because its logs are small and its runs short. */
  readonly tieringLimits?: TieringLimits | undefined;
  /** The entries of `controller.quorum.bootstrap.servers` that are this node, besides its advertised peer address. */
  readonly ownSeeds?: readonly string[] | undefined;
  /** Returns the addresses of a seed whose name has several, and otherwise none. Never rejects. */
  readonly resolveSeed?: ((seed: string) => Promise<readonly string[]>) | undefined;
  /** Serves these on the peer port while an empty node waits for a cluster, until `peerServices` replace them. */
  readonly serveWhileFounding?: ((services: Services) => void) | undefined;
  /** Ends the wait for a cluster. The start then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** The keystores and truststores of its listeners. A node without security has none. */
  readonly keys?: NodeKeys | undefined;
  /** Knows the names of the PLAIN users of each listener. */
  readonly authentication?: { plainUsers(listener: string): readonly string[] } | undefined;
  /** Returns the process's part of a support bundle. A simulated node has none. */
  readonly processDetails?: (() => Promise<ProcessDetails>) | undefined;
  /**
   * Ends this node with `MoldauNode.close` in a later event-loop iteration, and starts a new one on its directory. A node
   * without it cannot take part in `moldau quorum recover`.
   */
  readonly restart?: (() => void) | undefined;
}
