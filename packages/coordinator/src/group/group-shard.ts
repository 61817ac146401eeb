import { Errors, type Instant } from '@moldau/core';
import type { GroupRecord } from '@moldau/kafka-protocol';
import type { ImageDelta } from '@moldau/metadata';
import type { CoordinatorShard, Moment, ShardEntry } from '../runtime/coordinator-shard.ts';
import { ClassicGroups } from './classic/classic-groups.ts';
import { commitInTransaction } from './commit-in-transaction.ts';
import { commitEach, commitOffsets } from './commit-offsets.ts';
import { ConsumerGroups } from './consumer/consumer-groups.ts';
import { ProtocolSwitch } from './consumer/protocol-switch.ts';
import { copyOffsets } from './copy-offsets.ts';
import { deleteGroup } from './delete-groups.ts';
import { deleteOffsets } from './delete-offsets.ts';
import { describeGroup } from './describe-groups.ts';
import { fetchOffsets } from './fetch-offsets.ts';
import type { Group } from './group.ts';
import type { GroupDecision, GroupInput, GroupReply } from './group-calls.ts';
import type { GroupPorts } from './group-ports.ts';
import { GroupSurvey } from './group-survey.ts';
import { Groups } from './groups.ts';
import { listGroups } from './list-groups.ts';
import { OffsetExpiry } from './offset-expiry.ts';
import { OffsetStore } from './offset-store.ts';
import { renewalsOf } from './renew-offsets.ts';
import { NOTHING } from './respond.ts';
import { rejectOtherProtocol } from './share/reject-other-protocol.ts';
import { isShareRecord } from './share/share-group.ts';
import { ShareGroups } from './share/share-groups.ts';

type Query = GroupInput<'listGroups' | 'describeGroup' | 'describeConsumerGroup' | 'offsetFetch'>;

function isQuery(input: GroupInput): input is Query {
  const { type } = input;
  return (
    type === 'listGroups' || type === 'describeGroup' || type === 'describeConsumerGroup' || type === 'offsetFetch'
  );
}

/** The group coordinator for one partition of `__consumer_offsets`. */
export class GroupShard implements CoordinatorShard<GroupInput, GroupRecord, GroupReply> {
  readonly survey: GroupSurvey;
  readonly #ports: GroupPorts;
  readonly #offsets = new OffsetStore();
  readonly #classic: ClassicGroups;
  readonly #consumer: ConsumerGroups;
  readonly #share: ShareGroups;
  readonly #switch: ProtocolSwitch;
  readonly #groups: Groups;
  readonly #expiry: OffsetExpiry;

  constructor(ports: GroupPorts) {
    this.#ports = ports;
    this.#classic = new ClassicGroups(ports);
    this.#consumer = new ConsumerGroups(ports);
    this.#share = new ShareGroups(ports, (groupId) => this.#groups.get(groupId));
    this.#switch = new ProtocolSwitch(this.#classic, this.#consumer, ports);
    this.#groups = new Groups([this.#classic, this.#consumer, this.#share], this.#offsets);
    this.#expiry = new OffsetExpiry(ports, this.#groups, this.#offsets);
    this.survey = new GroupSurvey(this.#groups, this.#offsets, ports.image);
  }

  decide(input: GroupInput, at: Moment): GroupDecision {
    const { image } = this.#ports;
    if (isQuery(input)) return this.#query(input);
    const group = this.#groups.get(input.request.groupId);
    const rejection = group?.type === 'share' ? rejectOtherProtocol(input) : undefined;
    if (rejection !== undefined) return rejection;
    switch (input.type) {
      case 'joinGroup':
      case 'syncGroup':
      case 'heartbeat':
      case 'leaveGroup':
      case 'consumerGroupHeartbeat':
        return this.#switch.decide(input, at);
      case 'offsetCommit':
        return this.#commit(input, group, at);
      case 'txnOffsetCommit':
        return commitInTransaction(input, group, this.#ports, at);
      case 'offsetDelete':
        return deleteOffsets(input, group, this.#offsets, image);
      case 'copyOffsets':
        this.#expiry.stalledCopies.noteCopy(input.request.offsets, at.wall);
        return copyOffsets(input, group, this.#offsets, this.#ports, at);
      case 'deleteGroup':
        return deleteGroup(input, group, this.#offsets, this.#ports);
      case 'shareGroupHeartbeat':
      case 'describeShareGroup':
      case 'shareGroupStates':
      case 'alterShareGroupOffsets':
      case 'deleteShareGroupOffsets':
      case 'copyShareOffsets':
      case 'shareState':
        return this.#share.decide(input, at);
    }
  }

  query(input: GroupInput): GroupDecision | undefined {
    return isQuery(input) ? this.#query(input) : undefined;
  }

  /**
   * Does time-driven work, such as expiring sessions or offsets. Each call decides one piece of it, so that a failed
   * append does not affect unrelated work.
   */
  tick(at: Moment): GroupDecision {
    for (const each of [this.#classic, this.#consumer, this.#share, this.#expiry]) {
      const decision = each.tick(at);
      if (decision.records.length + decision.whenCommitted.length > 0) return decision;
    }
    return NOTHING;
  }

  replay(entry: ShardEntry<GroupRecord>): void {
    if (entry.type === 'marker') {
      this.#offsets.end(entry.producerId, entry.committed);
      return;
    }
    const { record, offset, producerId } = entry;
    if (isShareRecord(record)) this.#share.replay(record);
    else if (record.type !== 'OffsetCommit') {
      this.#classic.replay(record);
      this.#consumer.replay(record);
    } else if (record.value === null) this.#offsets.remove(record.key);
    else this.#offsets.put(record.key, record.value, offset, producerId);
  }

  lead(at: Moment): void {
    this.#classic.lead(at);
    this.#consumer.lead(at);
    this.#share.lead(at);
    this.#expiry.lead(at);
  }

  imageChanged(delta: ImageDelta): void {
    this.#consumer.imageChanged(delta);
    this.#share.imageChanged(delta);
    this.#expiry.imageChanged(delta);
  }

  nextDeadline(): Instant | undefined {
    const next = Math.min(
      this.#classic.nextDeadline() ?? Number.POSITIVE_INFINITY,
      this.#consumer.nextDeadline() ?? Number.POSITIVE_INFINITY,
      this.#share.nextDeadline() ?? Number.POSITIVE_INFINITY,
      this.#expiry.nextDeadline() ?? Number.POSITIVE_INFINITY,
    );
    return Number.isFinite(next) ? (next as Instant) : undefined;
  }

  #query(input: Query): GroupDecision {
    switch (input.type) {
      case 'listGroups':
        return listGroups(input, this.#groups);
      case 'describeGroup':
        return describeGroup(input, this.#groups.get(input.request.groupId));
      case 'describeConsumerGroup':
        return this.#consumer.describe(input);
      case 'offsetFetch':
        return fetchOffsets(input, this.#groups.get(input.request.groupId), this.#offsets, this.#ports.image);
    }
  }

  #commit(input: GroupInput<'offsetCommit'>, group: Group | undefined, at: Moment): GroupDecision {
    if (this.#consumer.isAbandoned(input, at))
      return commitEach(input, Errors.COORDINATOR_NOT_AVAILABLE, this.#ports, at);
    const decision = commitOffsets(input, group, this.#ports, at);
    if (decision.records.length > 0) this.#consumer.rememberStream(input);
    if (input.request.onlyRenews)
      return { ...decision, records: renewalsOf(decision.records, this.#offsets, this.#ports.image) };
    if (decision.records.length > 0)
      for (const each of [this.#classic, this.#consumer])
        each.renewSession(input.request.groupId, input.request.memberId, at);
    return decision;
  }
}
