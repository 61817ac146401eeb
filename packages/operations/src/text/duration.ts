const UNITS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };
/** An ISO 8601 duration, as Kafka's tools accept it. Months are excluded because their length varies. */
const ISO = /^P(?=.)(?:(\d+)D)?(?:T(?=.)(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?)?$/i;

/**
 * Parses `500ms`, `15s`, `2m`, `1h`, `7d` or `PT1H30M` into milliseconds. A bare number is milliseconds. Returns
 * undefined for other text.
 */
export function durationOf(text: string): number | undefined {
  const [, ...parts] = ISO.exec(text) ?? [];
  const inIso = parts.reduce((sum, part, index) => sum + Number(part ?? 0) * UNITS['dhms'[index]!]!, 0);
  if (parts.length > 0) return inIso;
  const [, number, unit = 'ms'] = /^(\d+(?:\.\d+)?)(ms|s|m|h|d)?$/.exec(text) ?? [];
  return number === undefined ? undefined : Number(number) * UNITS[unit]!;
}

/** Formats a duration in the largest unit that fits, such as `11.6m`. */
export function formatDuration(ms: number): string {
  for (const unit of ['d', 'h', 'm', 's']) {
    const size = UNITS[unit]!;
    if (ms >= size) return `${Number((ms / size).toFixed(1))}${unit}`;
  }
  return `${Math.round(ms)}ms`;
}
