import { planRequest, reassignmentWarnings } from '@moldau/operations';
import type { Tasks } from './worker-tasks.ts';

/** Plans reassignments in the worker. Throws an HttpError. */
export function planTask({ brokers, partitions, request }: Tasks['plan']['input']): Tasks['plan']['output'] {
  const moves = planRequest({ brokers, partitions: JSON.parse(`[${partitions}]`) }, request);
  return { moves: moves.map((move) => JSON.stringify(move)), notes: reassignmentWarnings(brokers, moves) };
}
