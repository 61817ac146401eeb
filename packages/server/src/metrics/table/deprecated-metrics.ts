// Released metrics whose name or type breaks Prometheus' conventions. Code records them under these names, and a node exports
// each of them twice: as released, and under its replacement.
import type { MetricDefinition } from './definition.ts';
import { replicationMetrics, requestMetrics, storageMetrics } from './moldau-metrics.ts';
import { processMetrics } from './process-metrics.ts';

/** Maps a label of a deprecated metric to its name in the replacement. */
export const RENAMED_LABELS: Readonly<Record<string, string>> = { door: 'protocol', way: 'transport' };

const replacements = { ...requestMetrics, ...replicationMetrics, ...storageMetrics, ...processMetrics };

export const deprecatedMetrics = {
  moldau_bytes_in: deprecated('gauge', 'moldau_bytes_in_total'),
  moldau_bytes_out: deprecated('gauge', 'moldau_bytes_out_total'),
  moldau_cpu_seconds: deprecated('gauge', 'moldau_cpu_seconds_total'),
  moldau_event_loop_delay_p99_ms: deprecated('gauge', 'moldau_event_loop_delay_p99_seconds'),
  moldau_fetcher_silent_ms: deprecated('gauge', 'moldau_fetcher_silent_seconds'),
  moldau_fetches_gathered: deprecated('gauge', 'moldau_fetches_gathered_total'),
  moldau_flush_running_ms: deprecated('gauge', 'moldau_flush_running_seconds'),
  moldau_frames: deprecated('counter', 'moldau_frames_total'),
  moldau_gc_pause_ms: deprecated('histogram', 'moldau_gc_pause_seconds'),
  moldau_group_coordinator_load_ms: deprecated('gauge', 'moldau_group_coordinator_load_seconds'),
  moldau_handshakes_refused: deprecated('counter', 'moldau_handshakes_rejected_total'),
  moldau_isr_expands: deprecated('gauge', 'moldau_isr_expands_total'),
  moldau_isr_shrinks: deprecated('gauge', 'moldau_isr_shrinks_total'),
  moldau_lanes_refused: deprecated('counter', 'moldau_lanes_rejected_total'),
  moldau_log_cleaned_bytes: deprecated('counter', 'moldau_log_cleaned_bytes_total'),
  moldau_log_cleaning_errors: deprecated('counter', 'moldau_log_cleaning_errors_total'),
  moldau_log_cleaning_ms: deprecated('histogram', 'moldau_log_cleaning_seconds'),
  moldau_log_cleaning_saved_bytes: deprecated('counter', 'moldau_log_cleaning_saved_bytes_total'),
  moldau_log_flush_ms: deprecated('histogram', 'moldau_log_flush_seconds'),
  moldau_log_last_cleaned_ms_ago: deprecated('gauge', 'moldau_log_last_cleaned_age_seconds'),
  moldau_quota_throttle_ms: deprecated('counter', 'moldau_quota_throttle_seconds_total'),
  moldau_quota_throttled: deprecated('counter', 'moldau_quota_throttled_total'),
  moldau_record_streams: deprecated('counter', 'moldau_record_streams_total'),
  moldau_records_in: deprecated('gauge', 'moldau_records_in_total'),
  moldau_records_out: deprecated('gauge', 'moldau_records_out_total'),
  moldau_region_bytes_copied: deprecated('gauge', 'moldau_region_copied_bytes_total'),
  moldau_region_bytes_sendfile: deprecated('gauge', 'moldau_region_sendfile_bytes_total'),
  moldau_request_ms: deprecated('histogram', 'moldau_request_seconds'),
  moldau_requests: deprecated('counter', 'moldau_requests_total'),
};

function deprecated(type: MetricDefinition['type'], replacedBy: keyof typeof replacements): MetricDefinition {
  const { labels } = replacements[replacedBy];
  const released = (label: string) => Object.keys(RENAMED_LABELS).find((old) => RENAMED_LABELS[old] === label) ?? label;
  return { type, help: `Deprecated: use ${replacedBy}`, labels: labels.map(released), replacedBy };
}
