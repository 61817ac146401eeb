import { type Clock, type Instant, type Logger, partitionsByTopicId, type TopicId } from '@moldau/core';
import type { ReplicaManager } from '@moldau/replication';
import type { messages } from '@moldau/rpc';
import type { DirectorySet } from '@moldau/storage';

type Heartbeat = messages.peer.HeartbeatRequest;
type Replica = { readonly topicId: TopicId; readonly partition: number };

export interface DirectoryReportOptions {
  readonly directories: DirectorySet;
  readonly replicas: Pick<ReplicaManager, 'offline' | 'stalledPartitions'>;
  readonly clock: Clock;
  readonly logger: Logger;
  /** `log.dir.failure.timeout.ms` */
  readonly timeoutMs: number;
}

const UNCONFIRMED = 'the controller has not confirmed the offline replicas within log.dir.failure.timeout.ms';
const OLD_CONTROLLER = 'the active controller does not know log.dirs.version; upgrade all nodes';
const NO_DIRECTORY = 'every directory in log.dirs has failed';

/** What a broker with several log directories adds to its registration and its heartbeats (O11). */
export class DirectoryReport {
  readonly #options: DirectoryReportOptions;
  #unmarkedSince: Instant | undefined;
  #fenceReason: string | undefined;
  #waitReason = '';
  #firstResponseAt: Instant | undefined;

  constructor(options: DirectoryReportOptions) {
    this.#options = options;
  }

  /** A lost replica is not reported as offline too, because the registration has it created again. */
  registration(lost: readonly Replica[]): Pick<messages.peer.RegisterBrokerRequest, 'offline' | 'logDirs'> {
    const { directories, replicas } = this.#options;
    const keyOf = ({ topicId, partition }: Replica) => `${topicId}/${partition}`;
    const isLost = new Set(lost.map(keyOf));
    const offline = replicas.offline.all.filter((replica) => !isLost.has(keyOf(replica)));
    return { offline: partitionsByTopicId(offline), logDirs: directories.forReplicas.map(({ path }) => path) };
  }

  /**
   * Names the offline replicas until the metadata shows them. A controller that does not mark them could let them lead,
   * so the broker then stays fenced, or requests to be, which controllers of all versions understand.
   */
  heartbeat(isFenced: boolean): Pick<Heartbeat, 'offline' | 'stalled' | 'wantFence' | 'wantLogDirs'> {
    const { directories, replicas, clock, logger, timeoutMs } = this.#options;
    const { unmarked } = replicas.offline;
    this.#unmarkedSince = unmarked.length === 0 ? undefined : (this.#unmarkedSince ?? clock.now());
    const isOverdue = this.#unmarkedSince !== undefined && clock.now() - this.#unmarkedSince >= timeoutMs;
    const reason = isOverdue ? UNCONFIRMED : directories.isUsable ? undefined : NO_DIRECTORY;
    if (reason !== undefined && reason !== this.#fenceReason)
      logger.error(`this broker requests to be fenced: ${reason}`);
    this.#fenceReason = reason;
    return {
      offline: partitionsByTopicId(unmarked),
      stalled: partitionsByTopicId([...replicas.stalledPartitions()]),
      wantFence: reason !== undefined || (isFenced && unmarked.length > 0),
      wantLogDirs: !directories.isEnabled,
    };
  }

  /** Logs why the controller cannot raise `log.dirs.version`, whenever the reason changes. */
  waitsFor(given: string): void {
    const { directories, clock, timeoutMs } = this.#options;
    this.#firstResponseAt ??= clock.now();
    const isIgnored = !directories.isEnabled && clock.now() - this.#firstResponseAt >= timeoutMs;
    const reason = given || (isIgnored ? OLD_CONTROLLER : '');
    if (reason !== '' && reason !== this.#waitReason)
      this.#options.logger.warn(`new replicas go only to ${directories.home.path} for now: ${reason}`);
    this.#waitReason = reason;
  }
}
