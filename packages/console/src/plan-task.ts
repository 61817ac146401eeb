import { planRequest, reassignmentWarnings } from '@moldau/operations';
import type { Tasks } from './worker-tasks.ts';

/** Throws an HttpError. */
export function planTask({ brokers, partitions, wish }: Tasks['plan']['input']): Tasks['plan']['output'] {
  const moves = planRequest({ brokers, partitions: JSON.parse(`[${partitions}]`) }, wish);
  return { moves: moves.map((move) => JSON.stringify(move)), notes: reassignmentWarnings(brokers, moves) };
}
