import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { until } from '../kit/until.ts';

/** `forget`: the longest turn is counted anew from here. `glance`: no garbage is collected first. */
export type Question = 'collect' | 'reset' | 'peek';

export interface Answer {
  /** What is alive after a full collection. */
  readonly heapBytes: number;
  /** CPU time of all threads since the start. */
  readonly cpuMs: number;
  /** The most resident memory that the process has had. */
  readonly peakBytes: number;
  /** Bytes that have come through each open connection. */
  readonly received: readonly number[];
  /** The longest turn of the loop: CPU time of its thread alone, so what others on this machine do does not count. */
  readonly iteration: {
    readonly ms: number;
    /** Of it in the kernel. */
    readonly kernelMs: number;
    /** Pauses to collect garbage, as a clock sees them. */
    readonly collectingMs: number;
  };
}

export interface LogLine {
  /** As pino numbers them: 40 warns, 50 is an error. */
  readonly level: number;
  readonly time: number;
  readonly msg: string;
}

export interface ProcessLimits {
  /** `ulimit -n` */
  readonly descriptors?: number;
  /** Of V8's heap, as it would derive it from the memory of a container. */
  readonly heapMegabytes?: number;
}

const ERROR = 50;
const entrance = join(import.meta.dirname, '../../packages/server/src/main.ts');
const watcher = join(import.meta.dirname, 'watch-node.ts');

/** A single node as its own process, watched from inside. */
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
      `node.id=${port}`, // so large that no request means it by chance
      `listeners=PLAINTEXT://127.0.0.1:${port}`,
      `log.dirs=${join(this.directory, 'data')}`,
      ...sets,
    ];
    const flags = ['--max-semi-space-size=4', '--expose-gc']; // the first as in production
    if (heapMegabytes !== undefined) flags.push(`--max-old-space-size=${heapMegabytes}`);
    const options = [...flags, '--import', watcher, entrance, ...settings.flatMap((set) => ['--set', set])];
    const shell = descriptors === undefined ? [] : ['sh', '-c', `ulimit -n ${descriptors} && exec "$@"`, 'sh'];
    const [program, ...words] = [...shell, process.execPath, ...options];
    this.#process = spawn(program!, words, { stdio: ['ignore', log, log, 'ipc'] });
    closeSync(log);
  }

  /** `port` and the two after it have to be free. */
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

  async measure(question: Question): Promise<Answer> {
    this.#process.send(question);
    const [answer] = await once(this.#process, 'message');
    return answer;
  }

  get logText(): string {
    return readFileSync(this.#logFile, 'utf8');
  }

  get log(): LogLine[] {
    return this.logText.split('\n').flatMap((line) => (line.startsWith('{') ? [JSON.parse(line) as LogLine] : []));
  }

  /** Errors, and what the runtime itself had to say: a stack is no line of the log. */
  get complaints(): string[] {
    const lines = this.logText.split('\n').filter((line) => line !== '');
    return lines.filter((line) => !line.startsWith('{') || (JSON.parse(line) as LogLine).level >= ERROR);
  }

  /** The directory is kept when somebody should look at it. */
  async stop({ keep }: { readonly keep: boolean }): Promise<void> {
    if (!this.hasExited) {
      this.#process.kill('SIGKILL');
      await once(this.#process, 'exit');
    }
    if (!keep) rmSync(this.directory, { recursive: true, force: true });
  }
}
