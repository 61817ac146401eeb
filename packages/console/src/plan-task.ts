import { notesOn, planWish } from '@moldau/operations';
import type { Tasks } from './worker-tasks.ts';

/** Throws a Refusal. */
export function planTask({ brokers, partitions, wish }: Tasks['plan']['input']): Tasks['plan']['output'] {
  const moves = planWish({ brokers, partitions: JSON.parse(`[${partitions}]`) }, wish);
  return { moves: moves.map((move) => JSON.stringify(move)), notes: notesOn(brokers, moves) };
}
