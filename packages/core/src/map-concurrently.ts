/**
 * Runs `work` for all items, `limit` at a time. The results keep their order. The first failure rejects at once, and
 * `afterFailure` says whether the remaining items are still started.
 */
export async function mapConcurrently<Item, Result>(
  items: readonly Item[],
  limit: number,
  work: (item: Item) => Promise<Result>,
  afterFailure: 'stop' | 'continue' = 'stop',
): Promise<Result[]> {
  const results: Result[] = [];
  let next = 0;
  const drain = async () => {
    try {
      for (let index = next++; index < items.length; index = next++) results[index] = await work(items[index]!);
    } finally {
      if (afterFailure === 'stop') next = items.length;
    }
  };
  await Promise.all(Array.from({ length: Math.min(limit, items.length) }, drain));
  return results;
}
