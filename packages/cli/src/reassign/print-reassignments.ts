import type { ReassignmentRow } from '@moldau/operations';
import { formatByteSize } from '../terminal/byte-size.ts';
import { printJson, printTable } from '../terminal/print.ts';

export function printReassignments(moves: readonly ReassignmentRow[], { json }: { readonly json: boolean }): void {
  if (json) return printJson({ reassignments: moves });
  if (moves.length === 0) return;
  const withRate = moves.some(({ rate }) => rate > 0);
  printTable([
    ['partition', 'replicas', 'adding', 'removing', 'to copy', ...(withRate ? ['rate'] : [])],
    ...moves.map(({ topic, partition, replicas, adding, removing, bytesLeft, rate }) => [
      `${topic}-${partition}`,
      replicas.filter((id) => !removing.includes(id)).join(','),
      adding.join(',') || '-',
      removing.join(',') || '-',
      bytesLeft === null ? 'unknown' : formatByteSize(bytesLeft),
      ...(withRate ? [`${formatByteSize(rate)}/s`] : []),
    ]),
  ]);
}
