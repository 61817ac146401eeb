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
      <State is="warn">With this throttle, the reassignment will never finish.</State> Producers write {rate(written)}{' '}
      to the partitions that one broker must copy. Choose a higher throttle.
    </p>
  );
}
