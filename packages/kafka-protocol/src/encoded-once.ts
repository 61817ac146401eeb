/** The bytes of one array, by the compiled function that wrote them. Each message version has its own functions. */
type Encodings = Map<unknown, Uint8Array>;

const encodings = new WeakMap<readonly unknown[], Encodings>();

/**
 * Marks an array of structs that many responses share. A stepwise writer encodes it once for each version, and then
 * copies the bytes. Neither the array nor anything in it may change afterward.
 */
export function encodedOnce<Item>(items: readonly Item[]): readonly Item[] {
  encodings.set(items, new Map());
  return items;
}

/** Returns undefined unless the array is marked. */
export function encodingsOf(items: readonly unknown[]): Encodings | undefined {
  return encodings.get(items);
}
