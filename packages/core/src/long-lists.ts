// A list that is spread into a call goes onto the stack, which overflows at about 120,000 items. These functions take any length.

/** Like `Math.max(floor, ...numbers)`. */
export function maxOf(numbers: Iterable<number>, floor = Number.NEGATIVE_INFINITY): number {
  let max = floor;
  for (const number of numbers) max = Math.max(max, number);
  return max;
}

/** Like `Math.min(ceiling, ...numbers)`. */
export function minOf(numbers: Iterable<number>, ceiling = Number.POSITIVE_INFINITY): number {
  let min = ceiling;
  for (const number of numbers) min = Math.min(min, number);
  return min;
}

/** Like `list.push(...items)`. */
export function pushAll<Item>(list: Item[], items: Iterable<NoInfer<Item>>): void {
  for (const item of items) list.push(item);
}

/** The sum of the lengths, such as the bytes of several buffers. */
export function totalLength(parts: readonly { readonly length: number }[]): number {
  let total = 0;
  for (const { length } of parts) total += length;
  return total;
}
