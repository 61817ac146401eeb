// Metrics of the process, under the names that Prometheus' client libraries and Node.js dashboards use.
import { readFileSync } from 'node:fs';
import { getHeapSpaceStatistics } from 'node:v8';
import { type Family, family, samplesOf } from '../../metrics/family.ts';
import { memoryUsage } from './memory-usage.ts';
import type { ProcessMetrics } from './process-metrics.ts';

export function* processFamilies(metrics: ProcessMetrics): Generator<Family> {
  const { user, system } = process.cpuUsage();
  yield family('moldau_build_info', [[1, { version: metrics.version }]]);
  yield family('process_cpu_seconds_total', (user + system) / 1e6);
  yield family('process_cpu_user_seconds_total', user / 1e6);
  yield family('process_cpu_system_seconds_total', system / 1e6);
  yield family('process_resident_memory_bytes', memoryUsage().rss);
  yield family('process_start_time_seconds', Math.round(performance.timeOrigin) / 1000);
  yield family(
    'process_open_fds',
    metrics.read('open_files').filter(([count]) => count >= 0),
  );
  yield family('process_max_fds', readProc('/proc/self/limits', /^Max open files +(\d+)/m));
  const disk = (way: string) => readProc('/proc/self/io', new RegExp(`^${way}_bytes: (\\d+)`, 'm'));
  yield family('kafka_server_kafkaserver_linux_disk_read_bytes', disk('read'));
  yield family('kafka_server_kafkaserver_linux_disk_write_bytes', disk('write'));
  yield* loopFamilies(metrics);
  yield* heapFamilies();
}

function* loopFamilies(metrics: ProcessMetrics): Generator<Family> {
  const loop = metrics.loop.read();
  for (const statistic of ['p50', 'p90', 'p99', 'max', 'mean'] as const)
    yield family(`nodejs_eventloop_lag_${statistic}_seconds`, loop[statistic] / 1000);
  yield family('nodejs_eventloop_lag_seconds', loop.mean / 1000);
  yield family('kafka_network_socketserver_networkprocessoravgidle_percent', loop.idle);
  yield family('kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent', loop.idle);
}

function* heapFamilies(): Generator<Family> {
  const { heapTotal, heapUsed, external } = memoryUsage();
  const [major = '', minor = '', patch = ''] = process.versions.node.split('.');
  yield family('nodejs_version_info', [[1, { version: process.version, major, minor, patch }]]);
  yield family('nodejs_heap_size_total_bytes', heapTotal);
  yield family('nodejs_heap_size_used_bytes', heapUsed);
  yield family('nodejs_external_memory_bytes', external);
  const spaces = getHeapSpaceStatistics();
  const sizes = { total: 'space_size', used: 'space_used_size', available: 'space_available_size' } as const;
  for (const name of ['total', 'used', 'available'] as const) {
    const samples = samplesOf(spaces, (space) => [
      space[sizes[name]],
      { space: space.space_name.replace(/_space$/, '') },
    ]);
    yield family(`nodejs_heap_space_size_${name}_bytes`, samples);
  }
}

/** Reads a number from a file in /proc. Returns no sample if the system does not provide it. */
function readProc(path: string, pattern: RegExp): Family['samples'] {
  try {
    const [, number] = pattern.exec(readFileSync(path, 'latin1')) ?? [];
    return number === undefined ? [] : [[Number(number)]];
  } catch {
    return [];
  }
}
