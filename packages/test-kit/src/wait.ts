/**
 * The one limit of a wait for a condition in real time, as the options of `vi.waitUntil` and `vi.waitFor`.
 * It is much longer than any wait needs, so that only a hang reaches it, even on a loaded machine.
 */
export const WAIT = { timeout: 120_000, interval: 20 } as const;
