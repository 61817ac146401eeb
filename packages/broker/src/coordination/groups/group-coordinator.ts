import {
  checkGroupRequest,
  type GroupCallName,
  type GroupCalls,
  type GroupClient,
  type GroupInput,
  type GroupPorts,
  type GroupReply,
  type GroupShard,
  type GroupSurvey,
  type ShardMarker,
  Shards,
} from '@moldau/coordinator';
import type { Configuration, ErrorCode, Random } from '@moldau/core';
import { type GroupRecord, groupRecords } from '@moldau/kafka-protocol';
import type { ClusterImage, ImageDelta } from '@moldau/metadata';
import { compressionOfCode } from '@moldau/records';
import type { Partition, ReplicaLogs, ReplicaManager } from '@moldau/replication';
import { ShardLeadership } from '../shard-leadership.ts';
import { type ShardPorts, shardEnvironment } from '../shard-ports.ts';
import { GroupWatchers, WatchedGroupShard } from './group-watchers.ts';

export const OFFSETS_TOPIC = '__consumer_offsets';

const WARNING_INTERVAL_MS = 10_000;

export interface GroupCoordinatorOptions extends Pick<GroupPorts, 'resumeDeadLetters'>, ShardPorts {
  readonly image: ClusterImage;
  readonly configuration: Configuration;
  readonly logs: Pick<ReplicaLogs, 'retentionTime'>;
  readonly random: Random;
  readonly replicas: Pick<ReplicaManager, 'prove'>;
  /** Called on each offset commit, and after loading a partition that has offsets. The broker then samples lag. */
  readonly hasOffsets: () => void;
}

/** The client that sent a group request, and the API version that it used. */
export interface GroupCaller {
  readonly client: GroupClient;
  readonly version: number;
}

/**
 * Coordinates the groups whose partition of `__consumer_offsets` this broker leads. A shard is the coordinator state of
 * one such partition.
 */
export class GroupCoordinator {
  readonly shards: Shards<GroupInput, GroupRecord, GroupReply>;
  readonly watchers: GroupWatchers;
  readonly #leadership: ShardLeadership;
  readonly #options: GroupCoordinatorOptions;
  #noWarningBefore = 0;

  constructor(options: GroupCoordinatorOptions) {
    const { image, configuration, logs, clock, timers, stoppedParts } = options;
    this.#options = options;
    this.watchers = new GroupWatchers({ clock, timers });
    this.shards = new Shards<GroupInput, GroupRecord, GroupReply>({
      topicName: OFFSETS_TOPIC,
      part: 'group coordinator',
      stoppedParts,
      image,
      environment: {
        format: groupRecords,
        compression: compressionOfCode(configuration['offsets.topic.compression.codec']) ?? 'none',
        bytesPerRead: configuration['offsets.load.buffer.size'],
        commitTimeoutMs: configuration['offsets.commit.timeout.ms'],
        retentionTime: () => logs.retentionTime,
        ...shardEnvironment(options, 'groups'),
      },
      makeShard: () => new WatchedGroupShard(options, this.watchers, options.hasOffsets),
      reloading: () => this.watchers.allChanged(),
    });
    const { 'message.max.bytes': maxBytes } = configuration;
    this.#leadership = new ShardLeadership(this.shards, { clock, image, maxBytes, replicas: options.replicas });
  }

  /** Called when this broker gains or loses the leadership of a partition. */
  onLeadershipChange(partition: Partition): void {
    if (partition.topicName !== OFFSETS_TOPIC) return;
    this.watchers.allChanged();
    this.#leadership.onLeadershipChange(partition);
  }

  /** Whether the group's shard is loaded here and handles requests without queueing them. */
  isServing(groupId: string): boolean {
    const shard = this.shards.of(groupId);
    return typeof shard === 'object' && shard.isServing;
  }

  /** Returns a read-only view of the groups in each loaded shard. */
  surveys(): GroupSurvey[] {
    return this.shards.serving().map((shard) => (shard as GroupShard).survey);
  }

  /** Applies a transaction marker: the transaction's pending offsets are committed or discarded. */
  transactionEnded(partition: number, marker: ShardMarker): void {
    this.shards.transactionEnded(partition, marker);
  }

  imageChanged(delta: ImageDelta): void {
    if (delta.topics.size > 0 || delta.partitionCount > 0) this.shards.imageChanged(delta);
  }

  /**
   * Submits a request to the group's shard. Calls `done` once, possibly synchronously, with a message if the request
   * exceeds a limit.
   */
  submit<Name extends Exclude<GroupCallName, 'listGroups'>>(
    type: Name,
    request: GroupCalls[Name]['request'],
    { client, version }: GroupCaller,
    done: (reply: GroupCalls[Name]['response'] | ErrorCode, message?: string) => void,
  ): void {
    const exceeded = checkGroupRequest({ type, request, client } as Parameters<typeof checkGroupRequest>[0]);
    if (exceeded !== undefined) {
      this.#warn(`rejected a group request from ${client.host}: ${exceeded.errorMessage}`);
      return done(exceeded.errorCode, exceeded.errorMessage);
    }
    const shard = this.shards.of(request.groupId);
    if (typeof shard === 'number') return done(shard);
    shard.submit((caller) => ({ type, request, version, client, caller }) as unknown as GroupInput, done as never);
  }

  /** Lists the groups of all shards on this broker. */
  list(
    request: GroupCalls['listGroups']['request'],
    { client, version }: GroupCaller,
    done: (groups: GroupCalls['listGroups']['response'] | ErrorCode) => void,
  ): void {
    this.shards.submitToAll((caller) => ({ type: 'listGroups', request, version, client, caller }), done);
  }

  close(): void {
    this.watchers.close();
    this.shards.close();
  }

  /** Logs a rate-limited warning, because most group responses have no field for an error message. */
  #warn(message: string): void {
    const { clock, logger } = this.#options;
    if (clock.now() < this.#noWarningBefore) return;
    this.#noWarningBefore = clock.now() + WARNING_INTERVAL_MS;
    logger.warn(message);
  }
}
