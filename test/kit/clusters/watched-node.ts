import { once } from 'node:events';
import { join } from 'node:path';
import { v8Flags } from '../../../packages/cli/src/cluster/v8-flags.ts';
import type { NodeProcess } from './node-process.ts';
import type { ProcessCluster } from './process-cluster.ts';

/**
 * `collect` runs the garbage collector before measuring, and `peek` does not. `reset` collects, and then restarts the
 * search for the longest iteration.
 */
export type MeasureMode = 'collect' | 'reset' | 'peek';

export interface Measurement {
  /** The heap and external memory in use. */
  readonly heapBytes: number;
  /** The CPU time of all threads since the start. */
  readonly cpuMs: number;
  /** The peak resident memory of the process. */
  readonly peakBytes: number;
  /** The bytes received on each open connection. */
  readonly received: readonly number[];
  /**
   * The longest event-loop iteration. It is measured in CPU time of the main thread, so other processes do not affect
   * it.
   */
  readonly iteration: {
    readonly ms: number;
    /** The part of `ms` that was spent in the kernel. */
    readonly kernelMs: number;
    /** The GC pauses, in wall-clock time. V8 does not report its steps of incremental marking, so they are missing. */
    readonly collectingMs: number;
  };
}

export interface LogLine {
  /** pino's numeric level: 40 is a warning, and 50 is an error. */
  readonly level: number;
  readonly time: number;
  readonly msg: string;
}

export interface ProcessLimits {
  /** The limit of open files, as in `ulimit -n`. */
  readonly descriptors?: number;
  /** The limit of V8's heap, which V8 would otherwise derive from a container's memory. */
  readonly heapMegabytes?: number;
  /**
   * Makes glibc reuse freed memory for blocks of every size. By default it maps each block above 32 MiB again, and the
   * page faults, whose cost depends on the hypervisor, would then be charged to large requests only.
   */
  readonly reusesMemory?: boolean;
}

const ERROR = 50;

/** Starts a single node, instrumented by watch-node.ts. `port` and the two ports after it must be free. */
export async function startWatched(
  cluster: ProcessCluster,
  port: number,
  sets: readonly string[],
  { descriptors, heapMegabytes, reusesMemory }: ProcessLimits = {},
): Promise<NodeProcess> {
  const nodeFlags = [...v8Flags(), '--expose-gc', '--import', join(import.meta.dirname, 'watch-node.ts')];
  if (heapMegabytes !== undefined) nodeFlags.push(`--max-old-space-size=${heapMegabytes}`);
  const prefix = descriptors === undefined ? [] : ['sh', '-c', `ulimit -n ${descriptors} && exec "$@"`, 'sh'];
  const env = reusesMemory ? { MALLOC_MMAP_MAX_: '0', MALLOC_TRIM_THRESHOLD_: String(2 ** 31 - 1) } : {};
  const id = port; // large, so that no random request matches it
  const node = await cluster.add(id, {}, { ports: [port, port + 1, port + 2] });
  await node.launch({ nodeFlags, prefix, env, ipc: true, args: sets.flatMap((set) => ['--set', set]) }).ready();
  return node;
}

export async function measureNode({ child }: NodeProcess, mode: MeasureMode): Promise<Measurement> {
  child!.send(mode);
  const [measurement] = await once(child!, 'message');
  return measurement;
}

export function logLines({ log }: NodeProcess): LogLine[] {
  return log.split('\n').flatMap((line) => (line.startsWith('{') ? [JSON.parse(line) as LogLine] : []));
}

/** The logged errors, and any output of the runtime that is not a log line, such as a stack trace. */
export function errorsOf({ log }: NodeProcess): string[] {
  const lines = log.split('\n').filter((line) => line !== '');
  return lines.filter((line) => !line.startsWith('{') || (JSON.parse(line) as LogLine).level >= ERROR);
}
