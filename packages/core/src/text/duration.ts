const DAY_MS = 86_400_000;
/** The units from the largest to the smallest, each with its spellings. Months and years have no fixed length. */
const UNITS: readonly (readonly [ms: number, words: string])[] = [
  [7 * DAY_MS, 'w|weeks?'],
  [DAY_MS, 'd|days?'],
  [3_600_000, 'h|hrs?|hours?'],
  [60_000, 'm|mins?|minutes?'],
  [1000, 's|secs?|seconds?'],
  [1, 'ms|msecs?|millis|milliseconds?'],
];
const NUMBER = String.raw`(\d+(?:\.\d+)?|\.\d+)`;
const WITH_UNITS = new RegExp(`^${UNITS.map(([, words]) => `(?:${NUMBER}\\s*(?:${words})\\s*)?`).join('')}$`, 'i');
/** An ISO 8601 duration, as Kafka's tools accept it. It has the same groups as `WITH_UNITS`. */
const ISO = /^P(?=.)(?:(\d+)W)?(?:(\d+)D)?(?:T(?=.)(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?)?$/i;

/**
 * Parses `500ms`, `15 s`, `1m30s`, `7 days` or `PT1H30M` into milliseconds. A bare number is milliseconds. Returns
 * undefined for other text, and for `1M`, which other tools read as a month.
 */
export function durationOf(given: string): number | undefined {
  const text = given.trim();
  if (/^\d+(?:\.\d+)?$/.test(text)) return Number(text);
  if (text === '' || /^[\d.]+\s*M$/.test(text)) return undefined;
  const parts = (WITH_UNITS.exec(text) ?? ISO.exec(text))?.slice(1);
  return parts?.reduce((sum, part, index) => sum + Number(part ?? 0) * UNITS[index]![0], 0);
}
