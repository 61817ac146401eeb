// The node loads this module before its own code. It measures the process and reports on request, and changes nothing.
import { subscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';
import { PerformanceObserver } from 'node:perf_hooks';
import type { MeasureMode, Measurement } from './watched-node.ts';

/**
 * A sample is taken once per event-loop iteration, but at most this often. A measurement can be too large by this much.
 */
const SAMPLE_MS = 1;

const none = { ms: 0, kernelMs: 0, began: 0, ended: 0 };
let used = process.threadCpuUsage();
let usedAt = performance.now();
let longest = none;
/** The GC pauses of the longest iteration. The observer reports each either before or after the next sample. */
let collecting = 0;
let collectingSinceSample = 0;

setInterval(sample, SAMPLE_MS).unref();

function sample(): void {
  const { user, system } = process.threadCpuUsage();
  const now = performance.now();
  const kernelMs = (system - used.system) / 1000;
  const ms = (user - used.user) / 1000 + kernelMs;
  if (ms > longest.ms) {
    longest = { ms, kernelMs, began: usedAt, ended: now };
    collecting = collectingSinceSample;
  }
  collectingSinceSample = 0;
  used = { user, system };
  usedAt = now;
}

new PerformanceObserver((list) => {
  for (const { startTime, duration } of list.getEntries()) {
    if (startTime >= usedAt) collectingSinceSample += duration;
    else if (startTime >= longest.began && startTime < longest.ended) collecting += duration;
  }
}).observe({ entryTypes: ['gc'] });

/** The handles of open connections. The node reads through its own sockets, so the accepted sockets count no bytes. */
const handles = new Set<{ readonly bytesRead: number }>();

subscribe('net.server.socket', (message) => {
  const { socket } = message as { readonly socket: Socket & { readonly _handle: { readonly bytesRead: number } } };
  const { _handle: handle } = socket;
  handles.add(handle);
  socket.once('close', () => handles.delete(handle));
});

process.on('message', (mode: MeasureMode) => {
  sample();
  if (mode !== 'peek') gc!(); // not the node's own work, so it is not measured
  used = process.threadCpuUsage();
  usedAt = performance.now();
  const { heapUsed, external } = process.memoryUsage();
  const received = Array.from(handles, ({ bytesRead }) => bytesRead);
  const { ms, kernelMs } = longest;
  const iteration = { ms, kernelMs, collectingMs: collecting };
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  const usage = { cpuMs: (userCPUTime + systemCPUTime) / 1000, peakBytes: maxRSS * 1024 };
  process.send!({ heapBytes: heapUsed + external, ...usage, received, iteration } satisfies Measurement);
  if (mode !== 'reset') return;
  longest = none;
  collecting = 0;
});
process.on('disconnect', () => process.exit()); // the parent process has exited
process.channel!.unref();
