// Released metrics whose name or type breaks Prometheus' conventions. Each is exported twice: under its replacement, and unchanged.
import type { Labels } from '@moldau/core';
import type { Family, Sample } from './family.ts';

/** Released name to replacement, both without `moldau_`. `_total` makes a counter, and `_ms` is converted to seconds. */
export const REPLACEMENTS: ReadonlyMap<string, string> = new Map([
  ['bytes_in', 'bytes_in_total'],
  ['bytes_out', 'bytes_out_total'],
  ['cpu_seconds', 'cpu_seconds_total'],
  ['event_loop_delay_p99_ms', 'event_loop_delay_p99_seconds'],
  ['fetcher_silent_ms', 'fetcher_silent_seconds'],
  ['fetches_gathered', 'fetches_gathered_total'],
  ['flush_running_ms', 'flush_running_seconds'],
  ['frames', 'frames_total'],
  ['gc_pause_ms', 'gc_pause_seconds'],
  ['group_coordinator_load_ms', 'group_coordinator_load_seconds'],
  ['handshakes_refused', 'handshakes_rejected_total'],
  ['isr_expands', 'isr_expands_total'],
  ['isr_shrinks', 'isr_shrinks_total'],
  ['lanes_refused', 'lanes_rejected_total'],
  ['log_cleaned_bytes', 'log_cleaned_bytes_total'],
  ['log_cleaning_errors', 'log_cleaning_errors_total'],
  ['log_cleaning_ms', 'log_cleaning_seconds'],
  ['log_cleaning_saved_bytes', 'log_cleaning_saved_bytes_total'],
  ['log_flush_ms', 'log_flush_seconds'],
  ['log_last_cleaned_ms_ago', 'log_last_cleaned_age_seconds'],
  ['quota_throttle_ms', 'quota_throttle_seconds_total'],
  ['quota_throttled', 'quota_throttled_total'],
  ['record_streams', 'record_streams_total'],
  ['records_in', 'records_in_total'],
  ['records_out', 'records_out_total'],
  ['region_bytes_copied', 'region_copied_bytes_total'],
  ['region_bytes_sendfile', 'region_sendfile_bytes_total'],
  ['request_ms', 'request_seconds'],
  ['requests', 'requests_total'],
]);

const PREFIX = 'moldau_';
const LABEL_NAMES: Readonly<Record<string, string>> = { door: 'protocol', way: 'transport' };
const MS_PER_SECOND = 1000;

/** Adds the replacement of each family that has one, and marks the released family as deprecated. */
export function* withReplacements(families: Iterable<Family>): Generator<Family> {
  for (const family of families) {
    const replacement = REPLACEMENTS.get(family.name.slice(PREFIX.length));
    if (replacement === undefined) {
      yield family;
      continue;
    }
    const name = `${PREFIX}${replacement}`;
    const samples = [...family.samples];
    const divisor = /_ms(_|$)/.test(family.name) ? MS_PER_SECOND : 1;
    yield {
      name,
      type: name.endsWith('_total') ? 'counter' : family.type,
      help: replacement.replaceAll('_', ' '),
      samples: samples.map((sample) => converted(sample, divisor)),
    };
    yield { ...family, help: `Deprecated: use ${name}`, samples };
  }
}

/** In a histogram the unit applies to the sum and to the bucket bounds. The other lines count observations. */
function converted([value, labels = {}, suffix = '']: Sample, divisor: number): Sample {
  const renamed: Labels = Object.fromEntries(
    Object.entries(labels).map(([label, text]) => [
      LABEL_NAMES[label] ?? label,
      label === 'le' && typeof text === 'number' ? text / divisor : text,
    ]),
  );
  return [suffix === '' || suffix === '_sum' ? value / divisor : value, renamed, suffix];
}
