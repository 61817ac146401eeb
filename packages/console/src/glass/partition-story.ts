import { NO_LEADER } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import { type Decision, withoutAborted } from '../events/decision.ts';
import { kindOf, tellOfNode, words } from '../events/tell-decisions.ts';
import type { ClusterEvent } from '../shapes/events.ts';

/**
 * What was decided about one partition and about nodes; newest first, in and out. A record names neither the epoch nor the
 * former leader, so they are counted back from `present`, the partition as it is after the newest decision.
 */
export function partitionStory(
  newestFirst: readonly Decision[],
  topic: string,
  present: Pick<PartitionRegistration, 'topicId' | 'partition' | 'leaderEpoch'> | undefined,
): ClusterEvent[] {
  const decisions = withoutAborted(newestFirst);
  const isOwn = (decision: Decision) => concerns(decision, present);
  const leaders = decisions.flatMap((each) => {
    if (!isOwn(each)) return [];
    return each.what === 'change' ? (each.change.leader ?? []) : each.what === 'partition' ? each.leader : [];
  });
  let later = 0;
  return decisions.flatMap((decision): ClusterEvent[] => {
    if (!isOwn(decision)) return tellOfNode(decision);
    const about = { offset: decision.offset, time: decision.time, topic, partition: present!.partition };
    if (decision.what === 'partition') return [{ ...about, kind: 'topic', text: `created, leader ${decision.leader}` }];
    if (decision.what !== 'change') return [];
    const { change } = decision;
    if (change.leader === undefined) return [{ ...about, kind: kindOf(change), text: words(change) }];
    const epoch = present!.leaderEpoch - later++;
    return [
      { ...about, kind: 'leader', text: words(change, `${succession(leaders[later], change.leader)}, epoch ${epoch}`) },
    ];
  });
}

/** Whether a decision is about this very partition. */
export function concerns(
  decision: Decision,
  own: Pick<PartitionRegistration, 'topicId' | 'partition'> | undefined,
): boolean {
  return 'partition' in decision && decision.topicId === own?.topicId && decision.partition === own.partition;
}

function succession(former: number | undefined, leader: number): string {
  if (leader === NO_LEADER) return 'no leader';
  const isNew = former !== undefined && former !== NO_LEADER && former !== leader;
  return isNew ? `leader ${former} → ${leader}` : `leader ${leader}`;
}
