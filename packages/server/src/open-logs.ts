import { type Ports, StartRefused, type TopicConfiguration } from '@moldau/core';
import {
  CORDONED_LOG_DIRS,
  isCordonedPath,
  LOG_DIRS_VERSION,
  type MetadataLoader,
  nodeSetting,
  unknownLogDir,
} from '@moldau/metadata';
import { attachDirectories, type DirectorySetOptions, hasAttachedDirectories, LogManager } from '@moldau/storage';
import type { Established } from './founding/establish-identity.ts';
import { markCompactedLogs, markJournal, markLogDirs, unmarkJournal } from './node-identity.ts';
import { withPacedFlushes } from './paced-flushes.ts';

/** Below this size a copy is cheaper than a separate `sendfile` call. */
const REGION_BYTES_MIN = 32 * 1024;
/** A read needs the transaction indexes of several segments at once. */
const INDEX_BYTES_MIN = 4 * 1024 * 1024;
/** A restart changes each partition of the broker twice. This is enough for tens of thousands. */
const METADATA_BALLAST_BYTES = 4 * 1024 * 1024;

/** Opens and recovers the node's log directories. */
export async function openLogs(
  options: Established,
  settings: TopicConfiguration,
  loader: MetadataLoader,
  ports: Ports,
): Promise<LogManager> {
  const { configuration, directory, logDirs = [] } = options;
  const { files, state, frames, clock, timers, logger, metrics, pause } = ports;
  const hasSeveral = logDirs.some((path) => path !== directory) || hasAttachedDirectories(state);
  return await LogManager.open({
    path: directory,
    directories: hasSeveral ? await attach(options, loader, ports) : undefined,
    files: withPacedFlushes(files, `${directory}/__cluster_metadata-0`),
    state,
    frames,
    memory: ports.memory,
    cacheBytesMax: options.cacheBytesMax ?? ports.memory.cacheBytes,
    indexBytesMax: Math.max(ports.memory.cacheBytes, INDEX_BYTES_MIN),
    metadataBallastBytes: options.metadataBallastBytes ?? METADATA_BALLAST_BYTES,
    idleFilesMax: options.idleFilesMax,
    unflushedLogsMax: options.unflushedLogsMax,
    clock,
    timers,
    logger,
    metrics,
    pause,
    random: ports.random,
    stoppedParts: ports.stoppedParts,
    settings,
    checkpointIntervalMs: configuration['replica.high.watermark.checkpoint.interval.ms'],
    retentionIntervalMs: configuration['log.retention.check.interval.ms'],
    producerExpirationMs: () => nodeSetting(loader.image.configs, configuration, 'producer.id.expiration.ms'),
    scrubIntervalMs: configuration['log.scrub.interval.ms'],
    scrubBytesPerSecondMax: configuration['log.scrub.io.max.bytes.per.second'],
    regionBytesMin: configuration['log.regions.enable'] ? (options.regionBytesMin ?? REGION_BYTES_MIN) : undefined,
    beforeGaps: () => markCompactedLogs(state),
    journal: configuration['log.journal.enable'] && { ...options.journal, beforeFirstFile: () => markJournal(state) },
    afterJournalRemoved: () => unmarkJournal(state),
    cleanerSetting: (name) => nodeSetting(loader.image.configs, configuration, name),
  });
}

async function attach(options: Established, loader: MetadataLoader, ports: Ports): Promise<DirectorySetOptions> {
  const { configuration, directory, logDirs = [directory], identity, mountPointOf } = options;
  const { files, state, random } = ports;
  const unknown = unknownLogDir(configuration[CORDONED_LOG_DIRS], logDirs);
  if (unknown !== undefined) throw new StartRefused(unknown, 'name directories by their absolute paths, or all by *');
  const paths = logDirs.filter((path) => path !== directory);
  const beforeFirstWrite = () => markLogDirs(state);
  const { nodeId, clusterId } = identity;
  const attaching = { paths, nodeId, clusterId, files, state, random, mountPointOf, beforeFirstWrite, ports };
  return {
    attached: await attachDirectories(attaching),
    stoppedParts: ports.stoppedParts,
    isHomeForReplicas: logDirs.includes(directory),
    isEnabled: () => loader.image.features.has(LOG_DIRS_VERSION),
    isCordoned: (path) => isCordonedPath(nodeSetting(loader.image.configs, configuration, CORDONED_LOG_DIRS), path),
    diskMaxPercent: () => nodeSetting(loader.image.configs, configuration, 'balancer.disk.max.percent'),
    bytesPerSecondMax: () =>
      nodeSetting(loader.image.configs, configuration, 'replica.alter.log.dirs.io.max.bytes.per.second'),
  };
}
