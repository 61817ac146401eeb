import type { ReassignmentRow } from '@moldau/operations';
import { formatByteSize } from '../terminal/byte-size.ts';
import { printJson, printTable } from '../terminal/print.ts';
import { type LogDirMove, printLogDirMoves } from './run-log-dir-moves.ts';

export function printReassignments(
  moves: readonly ReassignmentRow[],
  { json }: { readonly json: boolean },
  logDirMoves: readonly LogDirMove[] = [],
): void {
  if (json) return printJson({ reassignments: moves, ...(logDirMoves.length > 0 && { logDirMoves }) });
  if (moves.length > 0) printRows(moves);
  printLogDirMoves(logDirMoves);
}

function printRows(moves: readonly ReassignmentRow[]): void {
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
