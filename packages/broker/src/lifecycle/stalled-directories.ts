import type { Clock, Configuration, Instant, NodeId } from '@moldau/core';
import { type ClusterImage, effectiveMinInsyncReplicas } from '@moldau/metadata';
import type { ReplicaManager } from '@moldau/replication';
import type { DirectorySet } from '@moldau/storage';

type Directory = DirectorySet['home'];

export interface StalledDirectoriesHost {
  readonly nodeId: NodeId;
  readonly configuration: Configuration;
  readonly image: ClusterImage;
  readonly replicas: Pick<ReplicaManager, 'partitions'>;
  readonly clock: Pick<Clock, 'now'>;
}

const TIMEOUT = 'log.dir.stall.timeout.ms';
/** A longer gap between two responses adds only this many heartbeat intervals, because the process may have been paused. */
const GAP_INTERVALS_MAX = 4;

/**
 * Takes a log directory offline whose disk hangs (O15). That lasts until a restart, so it must not happen to storage
 * that stalls under several disks and then returns, nor to a directory that a partition needs.
 */
export class StalledDirectories {
  readonly #host: StalledDirectoriesHost;
  readonly #directories: DirectorySet;
  /** For how long one call has hung while nothing spoke against failing its directory. */
  #candidate:
    | { readonly directory: Directory; readonly since: Instant; readonly countedMs: number; readonly at: Instant }
    | undefined;

  constructor(host: StalledDirectoriesHost, directories: DirectorySet) {
    this.#host = host;
    this.#directories = directories;
  }

  /** Called for each heartbeat response. Without an active controller, no directory fails for a stall. */
  review(isOnlyStalledBroker: boolean): void {
    const { configuration, clock } = this.#host;
    const previous = this.#candidate;
    this.#candidate = undefined;
    for (const directory of this.#directories.others) {
      const { stall } = directory;
      const { since } = stall;
      if (since === undefined) continue;
      const reason = this.#reasonToSpare(directory, isOnlyStalledBroker);
      stall.outlook = reason
        ? `the directory stays online, because ${reason}`
        : `the directory goes offline after ${TIMEOUT}`;
      if (reason !== undefined) continue;
      const now = clock.now();
      const gapMsMax = GAP_INTERVALS_MAX * configuration['broker.heartbeat.interval.ms'];
      const continues = previous?.directory === directory && previous.since === since;
      const countedMs = continues ? previous.countedMs + Math.min(now - previous.at, gapMsMax) : 0;
      this.#candidate = { directory, since, countedMs, at: now };
      if (countedMs >= configuration[TIMEOUT])
        directory.fail({ code: 'ETIMEDOUT', message: `its disk has not responded within ${TIMEOUT}` });
    }
  }

  #reasonToSpare(directory: Directory, isOnlyStalledBroker: boolean): string | undefined {
    const { nodeId, image, replicas } = this.#host;
    const other = this.#directories.all.find((each) => each !== directory && each.stall.since !== undefined);
    if (other !== undefined) return `${other.path} hangs too`;
    if (!isOnlyStalledBroker) return 'the controller has not confirmed that the disks of the other brokers work';
    if (!this.#directories.isEnabled) return 'the cluster cannot handle offline replicas yet';
    for (const { log, topicId, topicName, partition } of replicas.partitions()) {
      const state = log.directory === directory ? image.partition(topicId, partition) : undefined;
      if (state === undefined) continue;
      if (state.isr.filter((id) => id !== nodeId).length < effectiveMinInsyncReplicas(image, topicName, state))
        return `${topicName}-${partition} has too few other in-sync replicas`;
    }
    return undefined;
  }
}
