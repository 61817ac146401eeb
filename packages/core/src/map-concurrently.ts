/** Runs `work` for all items, `limit` at a time, and starts no more after a failure. The results keep their order. */
export async function mapConcurrently<Item, Result>(
  items: readonly Item[],
  limit: number,
  work: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  let next = 0;
  const drain = async () => {
    try {
      for (let index = next++; index < items.length; index = next++) results[index] = await work(items[index]!);
    } finally {
      next = items.length;
    }
  };
  await Promise.all(Array.from({ length: Math.min(limit, items.length) }, drain));
  return results;
}
