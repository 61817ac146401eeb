/** Sorts in place, in ascending order. Partitions are mostly in order already, and a check costs far less than `sort`. */
export function sortBy<Item>(items: Item[], keyOf: (item: Item) => number): Item[] {
  for (let i = 1; i < items.length; i++)
    if (keyOf(items[i]!) < keyOf(items[i - 1]!)) return items.sort((a, b) => keyOf(a) - keyOf(b));
  return items;
}
