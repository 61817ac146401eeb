import { Errors, NamePattern, PatternSyntaxError } from '@moldau/core';
import type { GroupRecord } from '@moldau/kafka-protocol';
import { isInternalTopic } from '@moldau/metadata';
import { IdMap } from '../../runtime/id-map.ts';
import type { GroupClient } from '../group-calls.ts';
import {
  checkEpoch,
  type HeartbeatError,
  type HeartbeatRequest,
  heartbeatError,
  JOIN_EPOCH,
} from './check-heartbeat.ts';
import { patternRecord } from './consumer-records.ts';
import { type MemberMetadata, type ResolvedPatterns, storedMemberId } from './group-state.ts';
import { metadataAfter } from './member-metadata.ts';
import { areSame, NO_PARTITIONS, partitionsOf } from './partitions.ts';
import { PatternSearch } from './pattern-search.ts';
import type { AssignedPartitions } from './reconcile.ts';
import { type StepContext, updateMember } from './update-member.ts';
import type { WithheldTopics } from './withheld-topics.ts';

/**
 * How many matching steps a heartbeat may spend on finding the topics of a pattern, while it blocks other requests.
 * Longer searches run in the background.
 */
const STEPS_MAX = 50_000;
/**
 * Once a group stores this many patterns, new ones are resolved only in the background, which also drops unused ones.
 */
const PATTERNS_MAX = 100;

export interface HeartbeatOutcome {
  readonly records: readonly GroupRecord[];
  readonly epoch: number;
  /** Undefined if the member already knows its assignment. */
  readonly assignment: AssignedPartitions | undefined;
}

/** Handles the heartbeat of a member that joins or stays: updates its subscription and reconciles its assignment. */
export function handleHeartbeat(
  request: HeartbeatRequest,
  client: GroupClient,
  context: StepContext,
  withheldTopics: () => WithheldTopics,
): HeartbeatOutcome | HeartbeatError {
  const { group } = context;
  const { memberId, memberEpoch, instanceId } = request;
  const joins = memberEpoch === JOIN_EPOCH;
  const owned = request.topicPartitions === null ? undefined : partitionsOf(request.topicPartitions);
  const epochError = checkEpoch(group, request, owned);
  if (epochError !== undefined) return epochError;

  const previousId = storedMemberId(group, memberId, instanceId);
  const metadata = metadataAfter(group.members.get(previousId), request, client);
  const resolved = resolveNow(metadata, client, context);
  if ('errorCode' in resolved) return resolved;
  const { patterns } = resolved;
  const isBehind = memberEpoch < (group.assignments.get(previousId)?.epoch ?? 0);
  const knows = joins ? 'nothing' : isBehind ? 'its last state' : 'its state';
  const report = { memberId, previousId, metadata, patterns, owned: joins ? NO_PARTITIONS : owned, knows } as const;
  const { records, before, after } = updateMember(report, context);
  const isKnown = knows === 'its state' && !isFullRequest(request) && areSame(after.assigned, before.assigned);
  const outcome = { records: [...resolved.records, ...records], epoch: after.epoch };
  const { sees } = client;
  if (sees === undefined) return { ...outcome, assignment: isKnown ? undefined : after.assigned };
  const withheld = withheldTopics();
  if (isKnown && !withheld.owesAssignment(memberId, sees)) return { ...outcome, assignment: undefined };
  const member = { memberId, subscribed: metadata.subscribedTopicNames };
  const assignment = withheld.filter(member, after.assigned, context.image, sees);
  return 'errorCode' in assignment ? assignment : { ...outcome, assignment };
}

function isFullRequest(request: HeartbeatRequest): boolean {
  const { subscribedTopicNames, subscribedTopicRegex, topicPartitions, rebalanceTimeoutMs } = request;
  return rebalanceTimeoutMs >= 0 && topicPartitions !== null && (subscribedTopicNames ?? subscribedTopicRegex) !== null;
}

interface Resolved {
  readonly patterns: ResolvedPatterns;
  readonly records: readonly GroupRecord[];
}

/**
 * Finds the topics that match a new pattern, if that is cheap. Members with the same pattern share the result, so
 * internal topics are left out if one of them may use Moldau's SDK, whose patterns never match those.
 */
function resolveNow(
  { subscribedTopicRegex: source }: MemberMetadata,
  { sees, excludesInternalTopics }: GroupClient,
  context: StepContext,
): Resolved | HeartbeatError {
  const { group, image, at } = context;
  const known = { patterns: group.patterns, records: [] };
  if (source === null) return known;
  const resolved = (matched: readonly string[], isRestricted = true): Resolved => {
    const topics = isRestricted ? matched.filter((name) => !isInternalTopic(name)) : matched;
    return {
      patterns: new IdMap([...group.patterns, [source, topics]]),
      records: [patternRecord(group.id, source, topics, image, at)],
    };
  };
  const stored = group.patterns.get(source);
  if (stored !== undefined) return excludesInternalTopics && stored.some(isInternalTopic) ? resolved(stored) : known;
  try {
    const search = new PatternSearch(new Map([[source, new NamePattern(source)]]), image, sees);
    const topics = group.patterns.size < PATTERNS_MAX ? search.search(STEPS_MAX)?.get(source) : undefined;
    if (topics === undefined) return known;
    // If other members already use the pattern, they may be SDK members, so leave out internal topics.
    return resolved(topics, excludesInternalTopics === true || group.subscribedPatterns.has(source));
  } catch (error) {
    if (!(error instanceof PatternSyntaxError)) throw error;
    return heartbeatError(
      Errors.INVALID_REGULAR_EXPRESSION,
      `'${source}' is not a valid RE2 pattern: ${error.message}.`,
    );
  }
}
