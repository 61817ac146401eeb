import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { v8Flags } from '../../../packages/cli/src/cluster/v8-flags.ts';
import { until } from '../until.ts';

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
}

const ERROR = 50;
const entrance = join(import.meta.dirname, '../../../packages/server/src/main.ts');
const watcher = join(import.meta.dirname, 'watch-node.ts');

/** A single node in its own process, instrumented by watch-node.ts. */
export class WatchedNode {
  readonly port: number;
  readonly sets: readonly string[];
  readonly directory = mkdtempSync(join(tmpdir(), 'moldau-fuzz-'));
  readonly #process: ChildProcess;
  readonly #logFile = join(this.directory, 'node.log');

  private constructor(port: number, sets: readonly string[], { descriptors, heapMegabytes }: ProcessLimits) {
    this.port = port;
    this.sets = sets;
    const log = openSync(this.#logFile, 'a');
    const settings = [
      `node.id=${port}`, // large, so that no random request matches it
      `listeners=PLAINTEXT://127.0.0.1:${port}`,
      `log.dirs=${join(this.directory, 'data')}`,
      ...sets,
    ];
    const flags = [...v8Flags(), '--expose-gc'];
    if (heapMegabytes !== undefined) flags.push(`--max-old-space-size=${heapMegabytes}`);
    const options = [...flags, '--import', watcher, entrance, ...settings.flatMap((set) => ['--set', set])];
    const shell = descriptors === undefined ? [] : ['sh', '-c', `ulimit -n ${descriptors} && exec "$@"`, 'sh'];
    const [program, ...words] = [...shell, process.execPath, ...options];
    this.#process = spawn(program!, words, { stdio: ['ignore', log, log, 'ipc'] });
    closeSync(log);
  }

  /** `port` and the two ports after it must be free. */
  static async start(port: number, sets: readonly string[] = [], limits: ProcessLimits = {}): Promise<WatchedNode> {
    const node = new WatchedNode(port, sets, limits);
    const isReady = async () => {
      if (node.hasExited) throw new Error(`the node did not start: ${node.logText.slice(-2000)}`);
      return (await fetch(`http://127.0.0.1:${port + 2}/readyz`).catch(() => undefined))?.ok === true;
    };
    await until('the node is ready', isReady);
    return node;
  }

  get hasExited(): boolean {
    return this.#process.exitCode !== null || this.#process.signalCode !== null;
  }

  async measure(mode: MeasureMode): Promise<Measurement> {
    this.#process.send(mode);
    const [measurement] = await once(this.#process, 'message');
    return measurement;
  }

  get logText(): string {
    return readFileSync(this.#logFile, 'utf8');
  }

  get log(): LogLine[] {
    return this.logText.split('\n').flatMap((line) => (line.startsWith('{') ? [JSON.parse(line) as LogLine] : []));
  }

  /** The logged errors, and any output of the runtime that is not a log line, such as a stack trace. */
  get errors(): string[] {
    const lines = this.logText.split('\n').filter((line) => line !== '');
    return lines.filter((line) => !line.startsWith('{') || (JSON.parse(line) as LogLine).level >= ERROR);
  }

  /** `keep` leaves the node's directory for inspection. */
  async stop({ keep }: { readonly keep: boolean }): Promise<void> {
    if (!this.hasExited) {
      this.#process.kill('SIGKILL');
      await once(this.#process, 'exit');
    }
    if (!keep) rmSync(this.directory, { recursive: true, force: true });
  }
}
