/** Real timestamps are rarely outside these years, and a timestamp in the wrong unit always is. */
const MISTAKEN_BEFORE = Date.UTC(1990, 0);
const MISTAKEN_FROM = Date.UTC(5000, 0);
/** Milliseconds per second, microsecond and nanosecond. */
const MS_OF_UNITS = [1e3, 1e-3, 1e-6];
const NEAR_MS = 20 * 365 * 86_400_000;
/** Clocks differ a little, so a time is in the future only beyond this margin. */
const CLOCK_SKEW_MS = 60_000;

/**
 * Detects a timestamp that is close to `now` only in another unit than milliseconds, and returns a message with the
 * correct value. Retention would delete such a record, or the broker would reject it.
 */
export function mistakenTime(time: number, now: number): string | undefined {
  if (time >= MISTAKEN_BEFORE && time < MISTAKEN_FROM) return undefined;
  const intended = MS_OF_UNITS.map((factor) => Math.round(time * factor)).find(
    (ms) => ms >= MISTAKEN_BEFORE && Math.abs(ms - now) < NEAR_MS,
  );
  if (intended === undefined) return undefined;
  return `${time} ms are in the year ${yearOf(time)}; ${intended} is ${new Date(intended).toISOString().slice(0, 10)}`;
}

export function isInFuture(time: number, now: number): boolean {
  return time > now + CLOCK_SKEW_MS;
}

/** Also works for times beyond the range of Date. */
function yearOf(time: number): number {
  return 1970 + Math.floor(time / (365.2425 * 86_400_000));
}
