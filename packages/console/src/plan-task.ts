import { planRequest, reassignmentWarnings } from '@moldau/operations';
import type { Tasks } from './worker-tasks.ts';

/** Plans reassignments in the worker. Throws an HttpError. */
export function planTask({ brokers, partitions, tiering, request }: Tasks['plan']['input']): Tasks['plan']['output'] {
  const moves = planRequest({ brokers, partitions: JSON.parse(`[${partitions}]`), tiering }, request);
  return { moves: moves.map((move) => JSON.stringify(move)), notes: reassignmentWarnings(brokers, moves) };
}
