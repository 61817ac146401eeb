import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { TopicPartition } from '@moldau/client';
import type { HistoryEvent } from './events.ts';
import type { HistoryCluster } from './history-cluster.ts';
import type { HistoryLog } from './history-log.ts';

export const JAVA_COPIERS = 'java-copiers';
export const JAVA_TAIL = 'java-tail';

const program = join(import.meta.dirname, 'HistoryClients.java');

/** Runs `HistoryClients.java` and adds its events to the history. The process ends when its standard input closes. */
export class JavaClients implements Disposable {
  readonly #child: ChildProcess;
  /** Resolves the command that the program has confirmed. */
  readonly #waiting = new Map<string, () => void>();
  readonly #failed: Promise<never>;

  /** `options` go before the program's name. */
  constructor(options: readonly string[], cluster: HistoryCluster, log: HistoryLog) {
    const { bootstrap, directory, prefix = '', slowdown = 1, javaSettings = [] } = cluster;
    const errors = openSync(join(directory, 'java.log'), 'a');
    const words = ['-Xmx256m', `-Dslowdown=${slowdown}`, ...options, program, bootstrap, prefix, ...javaSettings];
    const child = spawn('java', words, { stdio: ['pipe', 'pipe', errors] });
    closeSync(errors);
    this.#child = child;
    child.stdin!.on('error', () => {}); // `#failed` reports the exit
    createInterface({ input: child.stdout! }).on('line', (line) => {
      if (line.startsWith('{') && line.endsWith('}')) log.add(JSON.parse(line) as HistoryEvent);
      else this.#waiting.get(line)?.();
    });
    this.#failed = new Promise((_, reject) => {
      child.once('error', reject);
      child.once('close', (code, signal) => reject(new Error(`Java exited with ${signal ?? code}; see java.log`)));
    });
    this.#failed.catch(() => {});
  }

  /** Resolves when the program has executed the command, and all earlier events are in the history. */
  command(command: 'start' | 'stop-writing' | 'stop-reading'): Promise<void> {
    this.#child.stdin!.write(`${command}\n`);
    return Promise.race([this.#failed, new Promise<void>((resolve) => this.#waiting.set(command, resolve))]);
  }

  /** Makes the program's transactions write to this partition from now on. */
  offer({ topic, partition }: TopicPartition): void {
    this.#child.stdin!.write(`offer ${topic} ${partition}\n`);
  }

  [Symbol.dispose](): void {
    this.#child.kill('SIGKILL');
  }
}
