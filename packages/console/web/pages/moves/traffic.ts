import type { ReassignmentRow, TopicRow, TopicStats } from '@moldau/operations/shapes';
import { address } from '../../route.ts';
import { FIGURES_MS, useAsked } from '../../use-asked.ts';
import { useLive } from '../../use-live.ts';

/** One question for figures names no more. The first topics stand for the others. */
const TOPICS_MAX = 40;

/** The most that one broker has to take, given what each move weighs for one new replica. */
export function busiest(moves: readonly ReassignmentRow[], weightOf: (move: ReassignmentRow) => number): number {
  const taken = new Map<number, number>();
  for (const move of moves) for (const id of move.adding) taken.set(id, (taken.get(id) ?? 0) + weightOf(move));
  return [...taken.values()].reduce((a, b) => Math.max(a, b), 0);
}

/** `bytesLeft` counts all new replicas of a partition. */
export function bytesOfOne({ bytesLeft, adding }: ReassignmentRow): number {
  return (bytesLeft ?? 0) / adding.length;
}

/** Bytes a second that producers write to the partitions which the busiest broker gets. A lower limit never ends. */
export function useWritten(moves: readonly ReassignmentRow[]): number {
  const names = [...new Set(moves.map(({ topic }) => topic))].slice(0, TOPICS_MAX);
  const path = names.length > 0 && address(['topics', 'figures'], { names: names.join() });
  const figures = useAsked<TopicStats[]>(path, FIGURES_MS).value ?? [];
  const topics: readonly TopicRow[] = useLive('topics', names.length > 0).value ?? [];
  const perPartition = new Map(
    figures.map(({ name, bytesIn }) => [
      name,
      (bytesIn ?? 0) / (topics.find((topic) => topic.name === name)?.partitionCount ?? Number.POSITIVE_INFINITY),
    ]),
  );
  return busiest(moves, ({ topic }) => perPartition.get(topic) ?? 0);
}
