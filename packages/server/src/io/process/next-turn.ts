/** Resolves in a later turn of the event loop. One `setImmediate` may still be in this one. */
export function nextTurn(): Promise<void> {
  return new Promise((resolve) => setImmediate(() => setImmediate(resolve)));
}
