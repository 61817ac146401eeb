import { Errors, type Instant } from '@moldau/core';
import type { GroupRecord } from '@moldau/kafka-protocol';
import { groupSetting, type ImageDelta } from '@moldau/metadata';
import { Alarms } from '../../runtime/alarms.ts';
import type { Moment } from '../../runtime/coordinator-shard.ts';
import { IdMap } from '../../runtime/id-map.ts';
import { answer, NOTHING } from '../answer.ts';
import type { ClassicCallName } from '../classic/classic-groups.ts';
import type { GroupProtocol } from '../group.ts';
import type { GroupDecision, GroupInput } from '../group-calls.ts';
import type { GroupPorts } from '../group-ports.ts';
import { checkIdentity, checkRequest, type Fault, fault, JOINING, LEAVING } from './check-heartbeat.ts';
import { answerClassic } from './classic-calls.ts';
import { ConsumerGroup } from './consumer-group.ts';
import { describeConsumerGroup } from './describe-consumer-group.ts';
import { dueWork, GroupProgress } from './due-work.ts';
import { type HeartbeatOutcome, liveOn } from './heartbeat.ts';
import { LastConnections } from './last-connections.ts';
import { leaveForAWhile, removeMembers } from './leave.ts';
import { listed } from './partitions.ts';
import { MemberState } from './reconcile.ts';

/** In one turn of the loop. */
const GROUPS_MAX = 100;
/** After this time without a heartbeat response the SDK looks for another coordinator. */
const SDK_HEARTBEAT_TIMEOUT_MS = 10_000;

type ConsumerCallName = 'consumerGroupHeartbeat' | 'describeConsumerGroup' | ClassicCallName;
type Heartbeat = GroupInput<'consumerGroupHeartbeat'>;

/** The consumer groups of a shard (KIP-848): they share out partitions themselves, and move them member by member. */
export class ConsumerGroups implements GroupProtocol<ConsumerCallName> {
  readonly #ports: GroupPorts;
  readonly #groups = new IdMap<ConsumerGroup>();
  readonly #progress = new IdMap<GroupProgress>();
  readonly #alarms = new Alarms();
  readonly #connections = new LastConnections();
  /** Of the decision whose records are replayed. */
  #now = 0 as Instant;
  /** When this coordinator last had to prove that it leads. */
  #provenAt = 0 as Instant;

  constructor(ports: GroupPorts) {
    this.#ports = ports;
  }

  get(groupId: string): ConsumerGroup | undefined {
    return this.#groups.get(groupId);
  }

  groups(): Iterable<ConsumerGroup> {
    return this.#groups.values();
  }

  /** Classic requests are those of members in a group that has one here. */
  decide(input: GroupInput<ConsumerCallName>, at: Moment): GroupDecision {
    this.#now = at.now;
    if (input.type === 'describeConsumerGroup') return this.#describe(input);
    if (input.type !== 'consumerGroupHeartbeat') return this.#answerClassic(input, at);
    return this.#heartbeat(input, at, this.#groups.get(input.request.groupId));
  }

  /** A consumer joins a group of another protocol: `records` say what is taken over. */
  takeOver(records: readonly GroupRecord[], input: Heartbeat, at: Moment): GroupDecision {
    this.#now = at.now;
    const group = new ConsumerGroup(input.request.groupId);
    for (const record of records) group.replay(record);
    const decision = this.#heartbeat(input, at, group);
    return decision.records.length === 0 ? decision : { ...decision, records: [...records, ...decision.records] };
  }

  /** A member of the classic protocol that commits is alive. */
  heard(groupId: string, memberId: string, { now }: Moment): void {
    this.#now = now;
    const group = this.#groups.get(groupId);
    if (group?.members.get(memberId)?.classicMemberMetadata) this.#heard(group, memberId);
  }

  tick(at: Moment): GroupDecision {
    this.#now = at.now;
    for (let left = GROUPS_MAX; left > 0; left--) {
      const groupId = this.#alarms.ringing(at.now);
      if (groupId === undefined) break;
      const group = this.#groups.get(groupId);
      const work = group && dueWork(group, this.#progressOf(groupId), { ...this.#workContext(groupId), at });
      // It rings on until all is done: the log may refuse the records.
      if (work !== undefined && work.records.length > 0) return work;
      this.#alarms.stop(groupId);
      if (work !== undefined) this.#alarms.ring(groupId, work.next);
      if (work?.next === at.now) break; // a search goes on in the next turn
    }
    return NOTHING;
  }

  replay(record: GroupRecord): void {
    if (!('groupId' in record.key)) return;
    const { groupId } = record.key;
    const group = this.#groups.get(groupId) ?? new ConsumerGroup(groupId);
    group.replay(record);
    if (group.isGone) {
      this.#groups.delete(groupId);
      this.#progress.delete(groupId);
      return;
    }
    this.#groups.set(groupId, group);
    this.#note(group, record);
    this.#alarms.ring(groupId, this.#now);
  }

  lead(at: Moment): void {
    this.#now = at.now;
    this.#progress.clear();
    for (const [groupId, group] of this.#groups) {
      const reconnectBy = (at.now + this.#reconnectTimeoutMs(groupId)) as Instant;
      for (const [memberId, { reconnectsPromptly }] of group.members) {
        if (reconnectsPromptly) this.#progressOf(groupId).deadlines.heard(memberId, reconnectBy);
        else this.#heard(group, memberId);
        this.#noteRevocation(group, memberId);
      }
      this.#alarms.ring(groupId, at.now);
    }
  }

  imageChanged(delta: ImageDelta): void {
    const names = new Set<string>();
    let hasNew = false;
    for (const { before, after } of delta.topics.values()) {
      names.add((after ?? before)!.name);
      hasNew ||= after !== undefined;
    }
    for (const { before, after } of delta.partitions())
      if (before === undefined) names.add(this.#ports.image.topics.get(after!.topicId)?.name ?? '');
    if (names.size === 0) return;
    for (const [groupId, group] of this.#groups) {
      const hasOthers = [...names].some((name) => group.topicNames.has(name));
      const mayMatch = hasNew && group.wantedPatterns.size > 0;
      const progress = this.#progressOf(groupId);
      progress.hasOtherTopics ||= hasOthers;
      progress.hasNewTopics ||= mayMatch;
      if (hasOthers || mayMatch) this.#alarms.ring(groupId, this.#now);
    }
  }

  nextDeadline(): Instant | undefined {
    return this.#alarms.next;
  }

  #heartbeat(input: Heartbeat, at: Moment, group: ConsumerGroup | undefined): GroupDecision {
    const { request, client, caller } = input;
    const { groupId } = request;
    // Its client no longer waits for an answer; this one says nothing of the group.
    if (this.#connections.isOutdated(groupId, request.memberId, client.connection, at.now))
      return this.#refuse(
        input,
        fault(Errors.COORDINATOR_NOT_AVAILABLE, 'The member has spoken over a newer connection.'),
      );
    // An older client is given its id.
    const memberId = request.memberId || this.#ports.random.uuid();
    const outcome = this.#outcomeOf(input, memberId, group, at);
    if (!('errorCode' in outcome) || group?.members.has(memberId))
      this.#connections.remember(groupId, memberId, client.connection);
    if ('errorCode' in outcome) return this.#refuse(input, outcome);

    const { records, epoch, assignment } = outcome;
    if (this.#groups.get(groupId)?.members.has(memberId)) this.#heard(group!, memberId);
    if (client.sees !== undefined) this.#noteRights(input, group?.members.get(memberId)?.subscribedTopicRegex);
    if (group?.members.get(memberId)?.subscribedTopicRegex) this.#noteClientKind(groupId, memberId, client);
    const proven = records.length === 0 && (assignment !== undefined || this.#isProofDue(groupId));
    if (proven) this.#provenAt = at.now;
    const reply = {
      throttleTimeMs: 0,
      errorCode: Errors.NONE,
      memberId,
      memberEpoch: epoch,
      heartbeatIntervalMs: epoch < 0 ? 0 : this.#setting(groupId, 'group.consumer.heartbeat.interval.ms'),
      assignment: assignment === undefined ? null : { topicPartitions: listed(assignment) },
    };
    const recent = group?.members.get(memberId)?.reconnectsPromptly && { provenWithinMs: reply.heartbeatIntervalMs };
    return { records, whenCommitted: [{ type: 'answer', caller, reply, proven, ...recent }] };
  }

  /**
   * How long a live SDK member can take to reach a new coordinator. A silent predecessor keeps it until its next heartbeat times
   * out. A deposed one serves it for one more heartbeat interval, and then fails to prove its leadership.
   */
  #reconnectTimeoutMs(groupId: string): number {
    const { configuration } = this.#ports;
    const heartbeatMs = this.#setting(groupId, 'group.consumer.heartbeat.interval.ms');
    const failsAfterMs = Math.max(SDK_HEARTBEAT_TIMEOUT_MS, heartbeatMs + configuration['offsets.commit.timeout.ms']);
    const timeoutMs = heartbeatMs + failsAfterMs + configuration['group.consumer.stream.grace.ms'];
    return Math.min(timeoutMs, this.#setting(groupId, 'group.consumer.session.timeout.ms'));
  }

  /** A new leadership searches for the topics of patterns only when it knows whose rights count. */
  #noteRights({ request, client }: Heartbeat, formerPattern: string | null | undefined): void {
    if (!(request.subscribedTopicRegex ?? formerPattern) || request.memberEpoch < JOINING) return;
    const progress = this.#progressOf(request.groupId);
    if (progress.sees === undefined) this.#alarms.ring(request.groupId, this.#now);
    progress.sees = client.sees;
  }

  #noteClientKind(groupId: string, memberId: string, { excludesInternalTopics }: Heartbeat['client']): void {
    const progress = this.#progressOf(groupId);
    if (excludesInternalTopics) progress.internalTopics.forget(memberId);
    else if (progress.internalTopics.addKafkaClient(memberId)) {
      progress.hasNewTopics = true;
      this.#alarms.ring(groupId, this.#now);
    }
  }

  #outcomeOf(
    { request: sent, version, client }: Heartbeat,
    memberId: string,
    known: ConsumerGroup | undefined,
    at: Moment,
  ): HeartbeatOutcome | Fault {
    const { groupId, memberEpoch } = sent;
    const assignors = this.#assignors;
    const wrong = checkRequest(sent, version, assignors);
    if (wrong !== undefined) return wrong;
    if (memberEpoch !== JOINING && known === undefined)
      return fault(Errors.GROUP_ID_NOT_FOUND, `There is no group '${groupId}'.`);
    const group = known ?? new ConsumerGroup(groupId);
    const request = { ...sent, memberId };
    const stranger = checkIdentity(group, request, this.#ports.configuration['group.consumer.max.size']);
    if (stranger !== undefined) return stranger;
    if (memberEpoch >= JOINING) return liveOn(request, client, { group, image: this.#ports.image, assignors, at });
    const records =
      memberEpoch === LEAVING ? removeMembers(group, new Set([memberId]), at) : leaveForAWhile(group, memberId);
    return { records, epoch: memberEpoch, assignment: undefined };
  }

  #answerClassic(input: GroupInput<ClassicCallName>, at: Moment): GroupDecision {
    const { groupId } = input.request;
    const group = this.#groups.get(groupId) ?? new ConsumerGroup(groupId);
    const context = { group, ports: this.#ports, image: this.#ports.image, assignors: this.#assignors, at };
    const decision = answerClassic(input, context);
    if (input.type === 'leaveGroup') return decision;
    const { memberId } = input.request;
    const error = errorIn(decision);
    const metadata = group.members.get(memberId);
    if (metadata === undefined || (error !== Errors.NONE && error !== Errors.REBALANCE_IN_PROGRESS)) return decision;
    this.#heard(group, memberId);
    const { deadlines } = this.#progressOf(groupId);
    if (error !== Errors.NONE) deadlines.asked(memberId, (at.now + metadata.rebalanceTimeoutMs) as Instant);
    else if (input.type === 'joinGroup' && !isRevoking(group, memberId)) deadlines.revoking(memberId, undefined);
    return decision;
  }

  #refuse({ caller }: Heartbeat, { errorCode, errorMessage }: Fault): GroupDecision {
    const reply = { errorCode, errorMessage, memberEpoch: 0, heartbeatIntervalMs: 0 };
    return answer(caller, { throttleTimeMs: 0, ...reply }, [errorCode]);
  }

  #describe({ request: { groupId }, caller }: GroupInput<'describeConsumerGroup'>): GroupDecision {
    const group = this.#groups.get(groupId);
    if (group !== undefined) return answer(caller, describeConsumerGroup(group, this.#ports.image, this.#assignors));
    const blank = { groupId, groupState: '', groupEpoch: 0, assignmentEpoch: 0, assignorName: '', members: [] };
    const errorMessage = `There is no consumer group '${groupId}'.`;
    const errorCode = groupId === '' ? Errors.INVALID_GROUP_ID : Errors.GROUP_ID_NOT_FOUND;
    return answer(caller, { ...blank, errorCode, errorMessage });
  }

  /** Replay is where members come and go, so their deadlines begin and end there. */
  #note(group: ConsumerGroup, { type, key, value }: GroupRecord): void {
    if (type === 'ConsumerGroupTargetAssignmentMetadata') this.#progressOf(group.id).assignedAt = this.#now;
    if (type === 'ConsumerGroupCurrentMemberAssignment') this.#noteRevocation(group, key.memberId);
    if (type !== 'ConsumerGroupMemberMetadata') return;
    if (!value?.subscribedTopicRegex) this.#progressOf(group.id).internalTopics.forget(key.memberId);
    if (value === null) this.#progressOf(group.id).deadlines.forget(key.memberId);
    else this.#heard(group, key.memberId);
  }

  #heard(group: ConsumerGroup, memberId: string): void {
    const own = group.members.get(memberId)?.classicMemberMetadata?.sessionTimeoutMs;
    const timeout = own ?? this.#setting(group.id, 'group.consumer.session.timeout.ms');
    this.#progressOf(group.id).deadlines.heard(memberId, (this.#now + timeout) as Instant);
  }

  #noteRevocation(group: ConsumerGroup, memberId: string): void {
    const timeout = group.members.get(memberId)?.rebalanceTimeoutMs ?? 0;
    const until = isRevoking(group, memberId) ? ((this.#now + timeout) as Instant) : undefined;
    this.#progressOf(group.id).deadlines.revoking(memberId, until);
  }

  /** Else a member might work on while a newer coordinator has given its partitions away. */
  #isProofDue(groupId: string): boolean {
    return this.#now - this.#provenAt > this.#setting(groupId, 'group.consumer.session.timeout.ms') / 2;
  }

  get #assignors(): readonly string[] {
    return this.#ports.configuration['group.consumer.assignors'];
  }

  #workContext(groupId: string) {
    const { image, configuration } = this.#ports;
    return {
      image,
      assignors: this.#assignors,
      assignmentIntervalMs: this.#setting(groupId, 'group.consumer.assignment.interval.ms'),
      patternRefreshMs: configuration['group.consumer.regex.refresh.interval.ms'],
      hasAccessControl: configuration['authorizer.class.name'] !== '',
      givesBack: ['bidirectional', 'downgrade'].includes(configuration['group.consumer.migration.policy']),
    };
  }

  #setting(groupId: string, name: Parameters<typeof groupSetting>[2]): number {
    const { image, configuration } = this.#ports;
    return groupSetting(image.configs, configuration, name, groupId);
  }

  #progressOf(groupId: string): GroupProgress {
    const progress = this.#progress.get(groupId) ?? new GroupProgress();
    this.#progress.set(groupId, progress);
    return progress;
  }
}

function isRevoking({ assignments }: ConsumerGroup, memberId: string): boolean {
  return assignments.get(memberId)?.state === MemberState.UNREVOKED_PARTITIONS;
}

function errorIn({ whenCommitted: [effect] }: GroupDecision): number | undefined {
  return effect?.type === 'answer' && 'errorCode' in effect.reply ? effect.reply.errorCode : undefined;
}
