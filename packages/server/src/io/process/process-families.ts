// The process, under the names that Prometheus' own clients and boards for Node.js use.
import { readFileSync } from 'node:fs';
import { getHeapSpaceStatistics } from 'node:v8';
import { counter, type Family, gauge, samplesOf } from '../../metrics/family.ts';
import type { ProcessMetrics } from './process-metrics.ts';

export function* processFamilies(metrics: ProcessMetrics): Generator<Family> {
  const { user, system } = process.cpuUsage();
  yield gauge('moldau_build_info', 'Version of the node', [[1, { version: metrics.version }]]);
  yield counter('process_cpu_seconds_total', 'Processor time', (user + system) / 1e6);
  yield counter('process_cpu_user_seconds_total', 'Processor time outside of the kernel', user / 1e6);
  yield counter('process_cpu_system_seconds_total', 'Processor time in the kernel', system / 1e6);
  yield gauge('process_resident_memory_bytes', 'Resident memory', process.memoryUsage.rss());
  yield gauge('process_start_time_seconds', 'When the process began', Math.round(performance.timeOrigin) / 1000);
  yield gauge(
    'process_open_fds',
    'Open files and sockets',
    metrics.read('open_files').filter(([count]) => count >= 0),
  );
  yield gauge('process_max_fds', 'Their limit', told('/proc/self/limits', /^Max open files +(\d+)/m));
  const disk = (way: string) => told('/proc/self/io', new RegExp(`^${way}_bytes: (\\d+)`, 'm'));
  yield gauge('kafka_server_kafkaserver_linux_disk_read_bytes', 'Bytes read from disks', disk('read'));
  yield gauge('kafka_server_kafkaserver_linux_disk_write_bytes', 'Bytes written to disks', disk('write'));
  yield* loopFamilies(metrics);
  yield* heapFamilies();
}

function* loopFamilies(metrics: ProcessMetrics): Generator<Family> {
  const loop = metrics.loop.read();
  for (const figure of ['p50', 'p90', 'p99', 'max', 'mean'] as const)
    yield gauge(
      `nodejs_eventloop_lag_${figure}_seconds`,
      `How late the event loop was: ${figure}`,
      loop[figure] / 1000,
    );
  yield gauge('nodejs_eventloop_lag_seconds', 'How late the event loop was: mean', loop.mean / 1000);
  const idle = 'Idle share of the event loop, 0 to 1';
  yield gauge('kafka_network_socketserver_networkprocessoravgidle_percent', idle, loop.idle);
  yield gauge('kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent', idle, loop.idle);
}

function* heapFamilies(): Generator<Family> {
  const { heapTotal, heapUsed, external } = process.memoryUsage();
  const [major = '', minor = '', patch = ''] = process.versions.node.split('.');
  yield gauge('nodejs_version_info', 'Version of Node.js', [[1, { version: process.version, major, minor, patch }]]);
  yield gauge('nodejs_heap_size_total_bytes', 'Size of the heap', heapTotal);
  yield gauge('nodejs_heap_size_used_bytes', 'What is used of it', heapUsed);
  yield gauge('nodejs_external_memory_bytes', 'Buffers and other memory outside of the heap', external);
  const spaces = getHeapSpaceStatistics();
  const sizes = { total: 'space_size', used: 'space_used_size', available: 'space_available_size' } as const;
  for (const [name, size] of Object.entries(sizes)) {
    const samples = samplesOf(spaces, (space) => [space[size], { space: space.space_name.replace(/_space$/, '') }]);
    yield gauge(`nodejs_heap_space_size_${name}_bytes`, `Bytes of a space of the heap: ${name}`, samples);
  }
}

/** No sample where the system does not tell. */
function told(path: string, pattern: RegExp): Family['samples'] {
  try {
    const [, number] = pattern.exec(readFileSync(path, 'latin1')) ?? [];
    return number === undefined ? [] : [[Number(number)]];
  } catch {
    return [];
  }
}
