import type { ClusterImage, ImageDelta } from '@moldau/metadata';
import type { ImageCheck } from './image-check.ts';
import { isReassigning } from './is-reassigning.ts';

/**
 * P23: a reassignment that removes a replica completes only when the ISR is at least as large as the smaller of the old
 * and new replica sets.
 */
export class CompleteReassignments implements ImageCheck {
  readonly name = 'P23 moves end with whole replicas';
  compared = 0;

  changed(_image: ClusterImage, delta: ImageDelta): string | undefined {
    for (const { before, after } of delta.partitions()) {
      if (before === undefined || after === undefined) continue;
      this.compared++;
      if (!isReassigning(before) || isReassigning(after)) continue;
      const previous = before.replicas.filter((id) => !before.adding.includes(id));
      if (previous.every((id) => after.replicas.includes(id))) continue; // no replica was removed
      if (after.isr.length < Math.min(previous.length, after.replicas.length))
        return `partition ${after.partition} was reassigned from ${previous} to ${after.replicas} with only ${after.isr} in the ISR`;
    }
    return undefined;
  }
}
