import { NO_LEADER } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import { type Decision, withoutAborted } from '../events/decision.ts';
import { describeChange, describeNodeDecision, kindOf } from '../events/describe-decisions.ts';
import type { ClusterEvent } from '../shapes/events.ts';

/**
 * Returns the events of one partition and of the nodes. Input and output are newest first. A PartitionChangeRecord has
 * no leader epoch, so epochs are counted backward from `present`, the partition's current state. The previous leader
 * comes from the preceding record.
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
    if (!isOwn(decision)) return describeNodeDecision(decision);
    const about = { offset: decision.offset, time: decision.time, topic, partition: present!.partition };
    if (decision.what === 'partition') return [{ ...about, kind: 'topic', text: `created, leader ${decision.leader}` }];
    if (decision.what !== 'change') return [];
    const { change } = decision;
    if (change.leader === undefined) return [{ ...about, kind: kindOf(change), text: describeChange(change) }];
    const epoch = present!.leaderEpoch - later++;
    return [
      {
        ...about,
        kind: 'leader',
        text: describeChange(change, `${succession(leaders[later], change.leader)}, epoch ${epoch}`),
      },
    ];
  });
}

/** Whether a decision is about this partition. */
export function concerns(
  decision: Decision,
  own: Pick<PartitionRegistration, 'topicId' | 'partition'> | undefined,
): boolean {
  return 'partition' in decision && decision.topicId === own?.topicId && decision.partition === own.partition;
}

function succession(previous: number | undefined, leader: number): string {
  if (leader === NO_LEADER) return 'no leader';
  const isNew = previous !== undefined && previous !== NO_LEADER && previous !== leader;
  return isNew ? `leader ${previous} → ${leader}` : `leader ${leader}`;
}
