import { Errors } from '@moldau/core';
import type { GroupRecord } from '@moldau/kafka-protocol';
import { isInternalTopic } from '@moldau/metadata';
import { IdMap } from '../../runtime/id-map.ts';
import { NamePattern } from '../../runtime/name-pattern.ts';
import { PatternFault } from '../../runtime/pattern-syntax.ts';
import type { GroupClient } from '../group-calls.ts';
import { checkEpoch, type Fault, fault, type HeartbeatRequest, JOINING } from './check-heartbeat.ts';
import { patternRecord } from './consumer-records.ts';
import { type MemberMetadata, placeOf, type ResolvedPatterns } from './group-state.ts';
import { metadataAfter } from './member-metadata.ts';
import { type StepContext, takeStep } from './member-step.ts';
import { areSame, NO_PARTITIONS, partitionsOf } from './partitions.ts';
import { PatternSearch } from './pattern-search.ts';
import type { AssignedPartitions } from './reconcile.ts';

/** A pattern that needs more is left to `tick`: the heartbeats of others wait meanwhile. */
const STEPS_MAX = 50_000;
/** Further patterns of a group are left to `tick` too, which also removes those that no member uses. */
const PATTERNS_MAX = 100;

export interface HeartbeatOutcome {
  readonly records: readonly GroupRecord[];
  readonly epoch: number;
  /** Undefined where the member knows it. */
  readonly assignment: AssignedPartitions | undefined;
}

/** A member joins or lives on: what it wants now, and the next step towards its target. */
export function liveOn(request: HeartbeatRequest, client: GroupClient, context: StepContext): HeartbeatOutcome | Fault {
  const { group } = context;
  const { memberId, memberEpoch, instanceId } = request;
  const joins = memberEpoch === JOINING;
  const owned = request.topicPartitions === null ? undefined : partitionsOf(request.topicPartitions);
  const refusal = checkEpoch(group, request, owned);
  if (refusal !== undefined) return refusal;

  const formerId = placeOf(group, memberId, instanceId);
  const metadata = metadataAfter(group.members.get(formerId), request, client);
  const resolved = resolveNow(metadata, client, context);
  if ('errorCode' in resolved) return resolved;
  const { patterns } = resolved;
  const isBehind = memberEpoch < (group.assignments.get(formerId)?.epoch ?? 0);
  const knows = joins ? 'nothing' : isBehind ? 'its last state' : 'its state';
  const speaker = { memberId, formerId, metadata, patterns, owned: joins ? NO_PARTITIONS : owned, knows } as const;
  const { records, before, after } = takeStep(speaker, context);
  const isKnown = knows === 'its state' && !isWhole(request) && areSame(after.assigned, before.assigned);
  return {
    records: [...resolved.records, ...records],
    epoch: after.epoch,
    assignment: isKnown ? undefined : after.assigned,
  };
}

function isWhole(request: HeartbeatRequest): boolean {
  const { subscribedTopicNames, subscribedTopicRegex, topicPartitions, rebalanceTimeoutMs } = request;
  return rebalanceTimeoutMs >= 0 && topicPartitions !== null && (subscribedTopicNames ?? subscribedTopicRegex) !== null;
}

interface Resolved {
  readonly patterns: ResolvedPatterns;
  readonly records: readonly GroupRecord[];
}

/** With the topics of a new pattern, where these are found in no time. See `InternalTopicFilter` for internal topics. */
function resolveNow(
  { subscribedTopicRegex: source }: MemberMetadata,
  { sees, excludesInternalTopics }: GroupClient,
  context: StepContext,
): Resolved | Fault {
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
    // If the pattern is in use already, its other members may be the SDK's.
    return resolved(topics, excludesInternalTopics === true || group.wantedPatterns.has(source));
  } catch (error) {
    if (!(error instanceof PatternFault)) throw error;
    return fault(Errors.INVALID_REGULAR_EXPRESSION, `'${source}' is no pattern in RE2's syntax: ${error.message}.`);
  }
}
