import { once } from 'node:events';
import { closeSync, fdatasyncSync, mkdtempSync, openSync, readFileSync, rmSync, writeSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { cpus, loadavg, tmpdir, totalmem } from 'node:os';
import { join } from 'node:path';
import { percentile } from '../kit/statistics.ts';

/** The raw speed of the machine, which makes results from different days and machines comparable. */
export interface Calibration {
  readonly loopbackGBps: number;
  readonly copyGBps: number;
  readonly writeGBps: number;
  /** CPU time of appending to a file, in free memory and in recently used memory (see page-cache.ts). */
  readonly appendFreeSecondsPerGB: number;
  readonly appendTouchedSecondsPerGB: number;
  /**
   * For 4 KiB writes. Below 0.03 ms the flush probably does not reach a disk, and fsync results measure only software.
   */
  readonly fdatasyncP50Ms: number;
  readonly fdatasyncP99Ms: number;
  /** CPU time that other virtual machines on the host took during the calibration. */
  readonly stealPercent: number;
  /** The one-minute load average before the calibration. Above 0.2, wall-clock results are unreliable. */
  readonly load: number;
}

const CHUNK = Buffer.alloc(64 * 1024, 'x');
const GB = 1e9;
const FLUSHES = 200;

export function machine(): string {
  const processors = cpus();
  return `${processors.length} x ${processors[0]?.model}, ${Math.round(totalmem() / 2 ** 30)} GiB, Node ${process.versions.node}, ${process.platform}, TCP ${congestionControl()}`;
}

/** The default of this network namespace. Neither Moldau nor Apache Kafka overrides it, so both run under the same one. */
function congestionControl(): string {
  return readFileSync('/proc/sys/net/ipv4/tcp_congestion_control', 'latin1').trim();
}

export async function calibrate(): Promise<Calibration> {
  const load = loadavg()[0]!;
  const stolen = watchSteal();
  const appendFreeSecondsPerGB = append(0.8 * GB);
  const appendTouchedSecondsPerGB = append(0.8 * GB);
  const loopbackGBps = await loopback(2 * GB);
  const copyGBps = copy(4 * GB);
  const { writeGBps, flushesMs } = disk(GB);
  return {
    loopbackGBps,
    copyGBps,
    writeGBps,
    appendFreeSecondsPerGB,
    appendTouchedSecondsPerGB,
    fdatasyncP50Ms: percentile(flushesMs, 0.5),
    fdatasyncP99Ms: percentile(flushesMs, 0.99),
    stealPercent: stolen(),
    load,
  };
}

/** Returns a function that gives the percentage of CPU time stolen by other virtual machines since this call. */
export function watchSteal(): () => number {
  const before = cpuTimes();
  return () => {
    const after = cpuTimes();
    return (100 * (after.steal - before.steal)) / (after.total - before.total);
  };
}

/** Returns a function that gives the share of time, from 0 to 1, in which the cores have had no work since this call. */
export function watchIdle(): () => number {
  const before = cpuTimes();
  return () => {
    const after = cpuTimes();
    return (after.idle - before.idle) / (after.total - before.total);
  };
}

/** The throughput of one TCP stream in GB/s. */
async function loopback(bytes: number): Promise<number> {
  const server = createServer((socket) => void writeBytes(socket, bytes)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const start = performance.now();
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1').resume();
  await once(socket, 'close');
  server.close();
  return rate(bytes, start);
}

async function writeBytes(socket: Socket, bytes: number): Promise<void> {
  for (let sent = 0; sent < bytes; sent += CHUNK.length) if (!socket.write(CHUNK)) await once(socket, 'drain');
  socket.end();
}

function copy(bytes: number): number {
  const to = Buffer.alloc(64 * CHUNK.length);
  const from = Buffer.alloc(to.length, 'x');
  const start = performance.now();
  for (let copied = 0; copied < bytes; copied += to.length) from.copy(to);
  return rate(bytes, start);
}

function append(bytes: number): number {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-bench-'));
  const file = openSync(join(directory, 'file'), 'w');
  const before = process.cpuUsage();
  for (let written = 0; written < bytes; written += CHUNK.length) writeSync(file, CHUNK);
  const { user, system } = process.cpuUsage(before);
  closeSync(file);
  rmSync(directory, { recursive: true });
  return (user + system) / 1e6 / (bytes / GB);
}

function disk(bytes: number): { writeGBps: number; flushesMs: number[] } {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-bench-'));
  const file = openSync(join(directory, 'file'), 'w');
  const start = performance.now();
  for (let written = 0; written < bytes; written += CHUNK.length) writeSync(file, CHUNK);
  const writeGBps = rate(bytes, start);
  fdatasyncSync(file);
  const flushesMs = Array.from({ length: FLUSHES }, () => {
    writeSync(file, CHUNK, 0, 4096);
    const begin = performance.now();
    fdatasyncSync(file);
    return performance.now() - begin;
  });
  closeSync(file);
  rmSync(directory, { recursive: true });
  return { writeGBps, flushesMs };
}

function rate(bytes: number, start: number): number {
  return bytes / GB / ((performance.now() - start) / 1000);
}

/** The ticks of all CPUs since boot. */
function cpuTimes(): { total: number; idle: number; steal: number } {
  const [line = ''] = readFileSync('/proc/stat', 'utf8').split('\n');
  const times = line.split(/ +/).slice(1, 9).map(Number);
  return { total: times.reduce((sum, time) => sum + time, 0), idle: times[3]! + times[4]!, steal: times[7]! };
}
