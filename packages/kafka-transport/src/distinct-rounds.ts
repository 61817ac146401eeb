/**
 * Divides items into as few lists as possible so that no list repeats a key. The items of one key keep their order
 * across the lists. Kafka keeps only one entry for each partition of a request.
 */
export function distinctRounds<Item>(items: readonly Item[], keyOf: (item: Item) => string): Item[][] {
  const rounds: Item[][] = [];
  const counts = new Map<string, number>();
  for (const item of items) {
    const key = keyOf(item);
    const round = counts.get(key) ?? 0;
    counts.set(key, round + 1);
    rounds[round] ??= [];
    rounds[round].push(item);
  }
  return rounds;
}
