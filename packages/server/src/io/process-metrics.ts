import { readdirSync } from 'node:fs';
import { monitorEventLoopDelay, PerformanceObserver } from 'node:perf_hooks';
import type { Metrics } from '@moldau/core';
import { regionTraffic } from './socket-outlet.ts';

const NS_PER_MS = 1e6;

/** How the process itself fares. The returned function ends the watching. */
export function watchProcess(metrics: Metrics): () => void {
  const delay = monitorEventLoopDelay({ resolution: 20 });
  delay.enable();
  const pauses = new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) metrics.duration('gc_pause_ms', duration);
  });
  pauses.observe({ entryTypes: ['gc'] });
  const since = performance.now();
  const gauges = [
    metrics.gauge('event_loop_delay_p99_ms', () => {
      const worst = delay.percentile(99) / NS_PER_MS;
      delay.reset(); // each scrape sees the time since the last one
      return worst;
    }),
    metrics.gauge('resident_memory_bytes', () => process.memoryUsage.rss()),
    metrics.gauge('cpu_seconds', () => process.cpuUsage().user / 1e6 + process.cpuUsage().system / 1e6),
    metrics.gauge('open_files', openFiles),
    metrics.gauge('region_bytes_sendfile', () => regionTraffic.sendfileBytes),
    metrics.gauge('region_bytes_copied', () => regionTraffic.copiedBytes),
    metrics.gauge('uptime_seconds', () => (performance.now() - since) / 1000),
  ];
  return () => {
    delay.disable();
    pauses.disconnect();
    for (const remove of gauges) remove();
  };
}

/** -1 where the system does not tell. */
function openFiles(): number {
  try {
    return readdirSync('/proc/self/fd').length;
  } catch {
    return -1;
  }
}
