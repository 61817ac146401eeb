// Metrics of the process, mostly under the names that Node.js dashboards expect.
import { counter, gauge, histogram } from './definition.ts';

/** Reported by every node. */
export const processMetrics = {
  moldau_build_info: gauge('Always 1. The label is the version of Moldau.', ['version']),
  moldau_uptime_seconds: gauge('Time since the node started.'),
  moldau_cpu_seconds_total: counter('CPU time of the process.'),
  moldau_resident_memory_bytes: gauge('Resident memory of the process.'),
  moldau_open_files: gauge('Open file descriptors, or -1 if the system does not report them.'),
  moldau_event_loop_delay_p99_seconds: gauge(
    '99th percentile of the time that a timer of 20 ms takes. An idle node reports about 0.02.',
  ),
  moldau_gc_pause_seconds: histogram('Duration of garbage collections.'),
  process_cpu_seconds_total: counter('User and system CPU time.'),
  process_cpu_user_seconds_total: counter('User CPU time.'),
  process_cpu_system_seconds_total: counter('System CPU time.'),
  process_resident_memory_bytes: gauge('Resident memory.'),
  process_start_time_seconds: gauge('Start time of the process, in seconds since 1970.'),
  process_open_fds: gauge('Open file descriptors. Linux only.'),
  process_max_fds: gauge('Limit on open file descriptors. Linux only.'),
  kafka_server_kafkaserver_linux_disk_read_bytes: gauge('Bytes that the process has read from disks. Linux only.'),
  kafka_server_kafkaserver_linux_disk_write_bytes: gauge('Bytes that the process has written to disks. Linux only.'),
  kafka_network_socketserver_networkprocessoravgidle_percent: gauge('Idle ratio of the event loop, from 0 to 1.'),
  kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent: gauge(
    'Idle ratio of the event loop, from 0 to 1.',
  ),
  nodejs_eventloop_lag_seconds: gauge('Mean event-loop delay.'),
  nodejs_eventloop_lag_mean_seconds: gauge('Mean event-loop delay.'),
  nodejs_eventloop_lag_p50_seconds: gauge('Median event-loop delay.'),
  nodejs_eventloop_lag_p90_seconds: gauge('90th percentile of the event-loop delay.'),
  nodejs_eventloop_lag_p99_seconds: gauge('99th percentile of the event-loop delay.'),
  nodejs_eventloop_lag_max_seconds: gauge('Maximum event-loop delay.'),
  nodejs_version_info: gauge('Always 1. The labels are the version of Node.js.', [
    'version',
    'major',
    'minor',
    'patch',
  ]),
  nodejs_heap_size_total_bytes: gauge('Size of the JavaScript heap.'),
  nodejs_heap_size_used_bytes: gauge('Used part of the JavaScript heap.'),
  nodejs_external_memory_bytes: gauge('Buffers and other memory outside the JavaScript heap.'),
  nodejs_heap_space_size_total_bytes: gauge('Size of a V8 heap space.', ['space']),
  nodejs_heap_space_size_used_bytes: gauge('Used part of a V8 heap space.', ['space']),
  nodejs_heap_space_size_available_bytes: gauge('Available part of a V8 heap space.', ['space']),
};
