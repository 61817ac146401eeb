import type { ReassignmentRow } from '@moldau/operations/shapes';
import { rate } from '../../format.ts';
import { State } from '../../parts/state.tsx';
import { useWritten } from './traffic.ts';

export function TooLow({
  reassignments,
  limit,
}: {
  reassignments: readonly ReassignmentRow[];
  limit: number | null | undefined;
}) {
  const written = useWritten(reassignments);
  if (limit == null || written < limit) return null;
  return (
    <p>
      <State is="warn">At this limit it never ends.</State> Producers write {rate(written)} to the partitions that one
      broker gets. Choose a higher limit.
    </p>
  );
}
