import type { Instant } from '@moldau/core';
import { type GroupRecord, groupRecords } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import type { Moment } from '../../runtime/coordinator-shard.ts';
import { IdMap } from '../../runtime/id-map.ts';
import { NamePattern } from '../../runtime/name-pattern.ts';
import { PatternFault } from '../../runtime/pattern-syntax.ts';
import type { GroupClient, GroupDecision, GroupEffect } from '../group-calls.ts';
import { patternRecord } from './consumer-records.ts';
import type { GroupState } from './group-state.ts';
import { InternalTopicFilter } from './internal-topic-filter.ts';
import { removeMembers } from './leave.ts';
import { MemberDeadlines } from './member-deadlines.ts';
import { PatternSearch } from './pattern-search.ts';
import { assignTargets, hashTopics } from './target-assignment.ts';
import { toClassicGroup } from './to-classic-group.ts';

/** Between two searches for the topics of a group's patterns. */
const SEARCH_INTERVAL_MS = 10_000;
/** Of a search, in one turn of the loop. */
const STEPS_MAX = 200_000;

const LONG_AGO = Number.NEGATIVE_INFINITY as Instant;
const NEVER = Number.POSITIVE_INFINITY as Instant;

/** What one leadership remembers of a group. All of it can be lost. */
export class GroupProgress {
  readonly deadlines = new MemberDeadlines();
  readonly internalTopics = new InternalTopicFilter();
  assignedAt = LONG_AGO;
  searchedAt = LONG_AGO;
  search: PatternSearch | undefined;
  /** Of the member with a pattern that was heard last: patterns are matched with its rights, as in Kafka. */
  sees: GroupClient['sees'];
  /** Patterns may match other topics than they did. */
  hasNewTopics = true;
  /** Topics subscribed to may have come, gone or grown since the last target. */
  hasOtherTopics = true;
}

export interface WorkContext {
  readonly image: ClusterImage;
  readonly assignors: readonly string[];
  readonly assignmentIntervalMs: number;
  readonly patternRefreshMs: number;
  readonly hasAccessControl: boolean;
  /** A group goes back to the classic protocol when none of its members speaks another. */
  readonly givesBack: boolean;
  readonly at: Moment;
}

export interface DueWork extends GroupDecision {
  /** When there is more to do, if the group does not change before. */
  readonly next: Instant;
}

/** The first thing that the group needs now. */
export function dueWork(group: GroupState, progress: GroupProgress, context: WorkContext): DueWork {
  const late = lateMembers(group, progress, context.at);
  if (late !== undefined) return late;
  let next = progress.deadlines.next;
  if (group.members.size === 0) return { records: [], whenCommitted: [], next };
  if (context.givesBack && group.classicMembers === group.members.size)
    return { records: toClassicGroup(group, context.image, context.at.wall), whenCommitted: [], next };
  for (const work of [resolvePatterns, followTopics, makeTargets]) {
    const { records, due } = work(group, progress, context);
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

function lateMembers(group: GroupState, { deadlines }: GroupProgress, at: Moment): DueWork | undefined {
  const late = [...deadlines.late(at.now)].filter(([memberId]) => group.members.has(memberId));
  if (late.length === 0) return undefined;
  const whenCommitted = late.map(([member, why]): GroupEffect => {
    return {
      type: 'report',
      level: 'info',
      message: `removed a group member: ${why}`,
      fields: { group: group.id, member },
    };
  });
  const records = removeMembers(group, new Set(late.map(([memberId]) => memberId)), at);
  return { records, whenCommitted, next: at.now };
}

function resolvePatterns(group: GroupState, progress: GroupProgress, context: WorkContext): Step {
  const { image, at, patternRefreshMs } = context;
  const wanted = group.wantedPatterns;
  if (wanted.size === 0 || (context.hasAccessControl && progress.sees === undefined)) return DONE;
  const isSoon = progress.hasNewTopics || wanted.keys().some((source) => !group.patterns.has(source));
  const due = (progress.searchedAt + (isSoon ? SEARCH_INTERVAL_MS : patternRefreshMs)) as Instant;
  if (due > at.now) return { records: [], due };

  progress.search ??= new PatternSearch(
    new IdMap(Array.from(wanted.keys(), (source) => [source, patternOf(source)])),
    image,
    progress.sees,
  );
  const found = progress.search.search(STEPS_MAX);
  if (found === undefined) return { records: [], due: at.now };
  progress.search = undefined;
  progress.searchedAt = at.now;
  const changed = [...progress.internalTopics.apply(group, found)].filter(
    ([source, topics]) => topics.join() !== group.patterns.get(source)?.join(),
  );
  const outdated = [...group.patterns.keys()].filter((source) => !wanted.has(source));
  // What is not written in the end has to be found again.
  progress.hasNewTopics = changed.length > 0;
  const { id: groupId, metadataHash } = group;
  const records = [
    ...changed.map(([source, topics]) => patternRecord(groupId, source, topics, image, at)),
    ...outdated.map((regularExpression) =>
      groupRecords.make('ConsumerGroupRegularExpression', { groupId, regularExpression }),
    ),
  ];
  if (changed.length > 0)
    records.push(groupRecords.make('ConsumerGroupMetadata', { groupId }, { epoch: group.epoch + 1, metadataHash }));
  return { records, due: (at.now + SEARCH_INTERVAL_MS) as Instant };
}

/** One that only another release can have taken matches nothing. */
function patternOf(source: string): NamePattern {
  try {
    return new NamePattern(source);
  } catch (error) {
    if (error instanceof PatternFault) return new NamePattern('');
    throw error;
  }
}

/** A target that is still to be made will know them anyway. */
function followTopics(group: GroupState, progress: GroupProgress, { image }: WorkContext): Step {
  if (!progress.hasOtherTopics || group.epoch > group.assignmentEpoch) return DONE;
  const metadataHash = hashTopics(group.topicNames, image);
  progress.hasOtherTopics = metadataHash !== group.metadataHash;
  if (!progress.hasOtherTopics) return DONE;
  const value = { epoch: group.epoch + 1, metadataHash };
  return { records: [groupRecords.make('ConsumerGroupMetadata', { groupId: group.id }, value)], due: NEVER };
}

function makeTargets(group: GroupState, progress: GroupProgress, context: WorkContext): Step {
  const { members, patterns, epoch } = group;
  if (epoch <= group.assignmentEpoch) return DONE;
  const due = (progress.assignedAt + context.assignmentIntervalMs) as Instant;
  if (due > context.at.now) return { records: [], due };
  const { image, assignors, at } = context;
  return { records: assignTargets(group, { members, patterns, epoch }, image, assignors, at.wall).records, due };
}
