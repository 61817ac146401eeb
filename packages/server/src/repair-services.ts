import type { Ports, StreamAcceptor } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import type { Log, LogManager } from '@moldau/storage';
import type { DiagnosedNode } from './diagnostics/node-diagnostics.ts';
import { NodeDiagnostics } from './diagnostics/node-diagnostics.ts';
import type { NodeOptions } from './node-options.ts';
import type { MetadataLog } from './quorum/metadata-log.ts';
import type { SnapshotFiles } from './quorum/snapshot-files.ts';
import { LogEndImage } from './recovery/log-contents.ts';
import { RecoveryService } from './recovery/recovery-service.ts';
import { settingsCheckService } from './settings-check.ts';
import type { ClusterStats } from './stats/cluster-stats.ts';

type Served = [path: string, acceptor: StreamAcceptor];

export interface RepairServices {
  readonly forPeers: readonly Served[];
  readonly forClients: readonly Served[];
}

export interface RepairedNode extends Pick<DiagnosedNode, 'quorum' | 'image' | 'access' | 'stoppedReason' | 'drill'> {
  readonly describe: () => messages.peer.DiscoverResponse;
  readonly log: MetadataLog;
  readonly snapshots: SnapshotFiles;
  readonly partitionLogs: () => Iterable<Log>;
  readonly logs: Pick<LogManager, 'directories'>;
  readonly stats: Pick<ClusterStats, 'disk'>;
}

/** The services of `moldau doctor` and `moldau quorum recover`, which must work without a quorum. */
export function repairServices(
  node: RepairedNode,
  { configuration, restart, processDetails, keys, authentication }: NodeOptions,
  ports: Ports,
): RepairServices {
  const shared = { ...node, logEndImage: new LogEndImage(node.log, node.snapshots) };
  const offlineDirectories = () => [
    ...new Set(Array.from(node.logs.directories?.offline ?? [], ({ directory }) => directory.path)),
  ];
  const isStopped = node.stoppedReason !== undefined;
  const recovery = new RecoveryService({ ...shared, offlineDirectories, isStopped, restart }, ports);
  const disk: DiagnosedNode['disk'] = () => new Promise((resolve) => node.stats.disk(resolve));
  const { stoppedParts } = ports;
  const diagnostics = new NodeDiagnostics(
    { ...shared, configuration, disk, processDetails, stoppedParts, keys, authentication },
    ports,
  );
  const settingsCheck = settingsCheckService({ nodeId: configuration['node.id'] as number, image: node.image, keys });
  return {
    forPeers: [...recovery.peerServices(), diagnostics.peerService(), settingsCheck],
    forClients: [diagnostics.clientService()],
  };
}
