import { NO_LEADER } from '@moldau/core';
import { type ClusterImage, type ImageDelta, type PartitionRegistration, ResourceType } from '@moldau/metadata';
import { EXPENDABLE_TOPIC } from '../../client/expendable-topic.ts';
import type { ImageCheck } from './image-check.ts';
import { isReassigning } from './is-reassigning.ts';

/**
 * P14, P22: only a member of the ISR or ELR is elected. A replica in doubt (one that may have lost records in an
 * unclean shutdown) is elected only if all members are in doubt. A new leader gets a new leader epoch, and epochs never
 * decrease.
 */
export class CleanElections implements ImageCheck {
  readonly name = 'P14 P22 elections are clean';
  compared = 0;

  changed(image: ClusterImage, delta: ImageDelta): string | undefined {
    for (const { before, after } of delta.partitions()) {
      if (before === undefined || after === undefined) continue;
      this.compared++;
      const where = `partition ${after.partition}: ${JSON.stringify(before)} became ${JSON.stringify(after)}`;
      if (after.leaderEpoch < before.leaderEpoch || after.partitionEpoch <= before.partitionEpoch)
        return `an epoch decreased, ${where}`;
      if (after.leader === before.leader) continue;
      if (after.leaderEpoch === before.leaderEpoch) return `a new leader in an old epoch, ${where}`;
      const unclean = allowsUnclean(image, after) ? undefined : uncleanElection(image, before, after);
      if (unclean !== undefined) return `${unclean}, ${where}`;
    }
    return undefined;
  }
}

/** Says why the change has elected a replica that may lack committed records, if it has. */
export function uncleanElection(
  image: ClusterImage,
  before: PartitionRegistration,
  after: PartitionRegistration,
): string | undefined {
  if (after.leader === before.leader || after.leader === NO_LEADER || isWithoutCopy(image, before)) return undefined;
  if (completesReassignment(before, after) && after.isr.includes(after.leader)) return undefined;
  const members = [...before.isr, ...before.elr];
  if (!members.includes(after.leader)) return 'elected from outside the ISR and ELR';
  const trusted = members.filter((id) => !before.inDoubt.includes(id));
  return before.inDoubt.includes(after.leader) && trusted.length > 0 ? 'elected in doubt' : undefined;
}

/** Whether a recovery of the quorum found no log of the partition. An operator must then start it empty. */
export function isWithoutCopy(image: ClusterImage, { isr, elr, lastKnownElr }: PartitionRegistration): boolean {
  return image.recovery !== undefined && isr.length + elr.length + lastKnownElr.length === 0;
}

/**
 * Whether one metadata batch made two partition changes: adding the last target replica to the ISR, and completing the
 * reassignment. The second change may elect that replica, although it was not in the ISR before the batch.
 */
function completesReassignment(before: PartitionRegistration, after: PartitionRegistration): boolean {
  return isReassigning(before) && !isReassigning(after) && after.partitionEpoch === before.partitionEpoch + 2;
}

/** Only scenario tests set this on a topic. PR2 checks the unclean elections of the expendable topic. */
function allowsUnclean(image: ClusterImage, { topicId }: PartitionRegistration): boolean {
  const name = image.topics.get(topicId)?.name ?? '';
  return (
    name === EXPENDABLE_TOPIC ||
    image.configs.of(ResourceType.TOPIC, name).get('unclean.leader.election.enable') === 'true'
  );
}
