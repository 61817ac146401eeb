/** Resolves in a later event-loop iteration. A single `setImmediate` may still run in the current one. */
export function nextIteration(): Promise<void> {
  return new Promise((resolve) => setImmediate(() => setImmediate(resolve)));
}
