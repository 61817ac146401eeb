import { type Instant, instantAfter, NamePattern, NEVER, PatternSyntaxError } from '@moldau/core';
import { type GroupRecord, groupRecords } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import type { Moment } from '../../runtime/coordinator-shard.ts';
import { IdMap } from '../../runtime/id-map.ts';
import type { GroupClient, GroupDecision, GroupEffect } from '../group-calls.ts';
import { patternRecord } from './consumer-records.ts';
import type { GroupState } from './group-state.ts';
import { InternalTopicFilter } from './internal-topic-filter.ts';
import { removeMembers } from './leave.ts';
import { MemberDeadlines } from './member-deadlines.ts';
import { PatternSearch } from './pattern-search.ts';
import { assignTargets, hashTopics } from './target-assignment.ts';
import { toClassicGroup } from './to-classic-group.ts';
import { WithheldTopics } from './withheld-topics.ts';

/** The minimum interval between two searches for the topics that match a group's subscription patterns. */
const SEARCH_INTERVAL_MS = 10_000;
/** How many steps of regular expression matching a search may take in one event-loop iteration. */
const STEPS_MAX = 200_000;

const LONG_AGO = Number.NEGATIVE_INFINITY as Instant;

/** The state of a group that is kept in memory only. It is lost on a coordinator failover. */
export class GroupSoftState {
  readonly deadlines = new MemberDeadlines();
  readonly internalTopics = new InternalTopicFilter();
  readonly withheld = new WithheldTopics();
  assignedAt = LONG_AGO;
  searchedAt = LONG_AGO;
  search: PatternSearch | undefined;
  /**
   * Whether a topic may be described by the pattern subscriber that sent the latest heartbeat. As in Kafka, this one
   * member's permissions filter the matches of all the group's patterns.
   */
  sees: GroupClient['sees'];
  /** Whether the patterns may match different topics than in the last search. */
  hasNewTopics = true;
  /** Whether a subscribed topic may have been created, deleted or expanded since the last target assignment. */
  hasTopicChanges = true;
}

export interface WorkContext {
  readonly image: ClusterImage;
  readonly assignors: readonly string[];
  readonly assignmentIntervalMs: number;
  readonly patternRefreshMs: number;
  readonly hasAccessControl: boolean;
  /** Whether a group with only classic members is downgraded to the classic protocol. */
  readonly allowsDowngrade: boolean;
  readonly at: Moment;
}

export interface DueWork extends GroupDecision {
  /** When the group next has work to do, unless it changes first. */
  readonly next: Instant;
}

/** Returns the most urgent work: expiring members, a downgrade, resolving patterns, or a new target assignment. */
export function dueWork(group: GroupState, softState: GroupSoftState, context: WorkContext): DueWork {
  const expired = expireMembers(group, softState, context.at);
  if (expired !== undefined) return expired;
  let next = softState.deadlines.next;
  if (group.members.size === 0) return { records: [], whenCommitted: [], next };
  if (context.allowsDowngrade && group.classicMembers === group.members.size)
    return { records: toClassicGroup(group, context.image, context.at.wall), whenCommitted: [], next };
  for (const work of [resolvePatterns, checkTopicChanges, computeTargets]) {
    const { records, due } = work(group, softState, context);
    if (records.length > 0) return { records, whenCommitted: [], next };
    next = Math.min(next, due) as Instant;
  }
  return { records: [], whenCommitted: [], next };
}

interface Step {
  readonly records: readonly GroupRecord[];
  readonly due: Instant;
}

const DONE: Step = { records: [], due: NEVER };

function expireMembers(group: GroupState, { deadlines }: GroupSoftState, at: Moment): DueWork | undefined {
  const expired = [...deadlines.expired(at.now)].filter(([memberId]) => group.members.has(memberId));
  if (expired.length === 0) return undefined;
  const whenCommitted = expired.map(([member, reason]): GroupEffect => {
    return {
      type: 'report',
      level: 'info',
      message: `removed a group member: ${reason}`,
      fields: { group: group.id, member },
    };
  });
  const records = removeMembers(group, new Set(expired.map(([memberId]) => memberId)), at);
  return { records, whenCommitted, next: at.now };
}

function resolvePatterns(group: GroupState, softState: GroupSoftState, context: WorkContext): Step {
  const { image, at, patternRefreshMs } = context;
  const wanted = group.subscribedPatterns;
  if (wanted.size === 0 || (context.hasAccessControl && softState.sees === undefined)) return DONE;
  const isSoon = softState.hasNewTopics || wanted.keys().some((source) => !group.patterns.has(source));
  const due = instantAfter(softState.searchedAt, isSoon ? SEARCH_INTERVAL_MS : patternRefreshMs);
  if (due > at.now) return { records: [], due };

  softState.search ??= new PatternSearch(
    new IdMap(Array.from(wanted.keys(), (source) => [source, patternOf(source)])),
    image,
    softState.sees,
  );
  const found = softState.search.search(STEPS_MAX);
  if (found === undefined) return { records: [], due: at.now };
  softState.search = undefined;
  softState.searchedAt = at.now;
  const changed = [...softState.internalTopics.apply(group, found)].filter(
    ([source, topics]) => topics.join() !== group.patterns.get(source)?.join(),
  );
  const outdated = [...group.patterns.keys()].filter((source) => !wanted.has(source));
  // Search again soon, in case these records are not written.
  softState.hasNewTopics = changed.length > 0;
  const { id: groupId, metadataHash } = group;
  const records = [
    ...changed.map(([source, topics]) => patternRecord(groupId, source, topics, image, at)),
    ...outdated.map((regularExpression) =>
      groupRecords.make('ConsumerGroupRegularExpression', { groupId, regularExpression }),
    ),
  ];
  if (changed.length > 0)
    records.push(groupRecords.make('ConsumerGroupMetadata', { groupId }, { epoch: group.epoch + 1, metadataHash }));
  return { records, due: instantAfter(at.now, SEARCH_INTERVAL_MS) };
}

/** Compiles a stored pattern. If another release stored one that this release cannot parse, it matches no topic. */
function patternOf(source: string): NamePattern {
  try {
    return new NamePattern(source);
  } catch (error) {
    if (error instanceof PatternSyntaxError) return new NamePattern('');
    throw error;
  }
}

/**
 * Bumps the group epoch when subscribed topics have changed. A pending target assignment covers such changes already.
 */
function checkTopicChanges(group: GroupState, softState: GroupSoftState, { image }: WorkContext): Step {
  if (!softState.hasTopicChanges || group.epoch > group.assignmentEpoch) return DONE;
  const metadataHash = hashTopics(group.topicNames, image);
  softState.hasTopicChanges = metadataHash !== group.metadataHash;
  if (!softState.hasTopicChanges) return DONE;
  const value = { epoch: group.epoch + 1, metadataHash };
  return { records: [groupRecords.make('ConsumerGroupMetadata', { groupId: group.id }, value)], due: NEVER };
}

function computeTargets(group: GroupState, softState: GroupSoftState, context: WorkContext): Step {
  const { members, patterns, epoch } = group;
  if (epoch <= group.assignmentEpoch) return DONE;
  const due = instantAfter(softState.assignedAt, context.assignmentIntervalMs);
  if (due > context.at.now) return { records: [], due };
  const { image, assignors, at } = context;
  return { records: assignTargets(group, { members, patterns, epoch }, image, assignors, at.wall).records, due };
}
