import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { printNotice } from '../terminal/print.ts';

/** An older roll is not continued, because the next one probably has another purpose. */
const AGE_MAX_MS = 24 * 3_600_000;

interface Stored {
  readonly command: string;
  readonly restarted: readonly number[];
  readonly at: number;
}

/** Remembers which nodes an unfinished roll has restarted, so that the same command continues it. */
export class RollProgress {
  readonly restarted: number[];
  readonly #file: string;
  readonly #command: string;

  /** The file is in `directory` for a local cluster, and otherwise in the user's state directory. */
  constructor(clusterId: string, directory: string | undefined, command: string, { fromStart = false } = {}) {
    const stateHome = process.env.XDG_STATE_HOME || join(homedir(), '.local/state');
    this.#file = join(directory ?? join(stateHome, 'moldau'), `roll-${encodeURIComponent(clusterId)}.json`);
    this.#command = command;
    const stored = fromStart ? undefined : this.#read();
    const continues = stored?.command === command && Date.now() - stored.at < AGE_MAX_MS;
    this.restarted = continues && Array.isArray(stored.restarted) ? [...stored.restarted] : [];
    if (!continues) this.finish();
  }

  add(id: number): void {
    this.restarted.push(id);
    const stored: Stored = { command: this.#command, restarted: this.restarted, at: Date.now() };
    try {
      mkdirSync(dirname(this.#file), { recursive: true });
      writeFileSync(this.#file, JSON.stringify(stored), { mode: 0o600 });
    } catch (error) {
      printNotice(`warning: an interrupted roll will start over: ${(error as Error).message}`);
    }
  }

  finish(): void {
    if (this.#read() !== undefined) rmSync(this.#file, { force: true });
  }

  /** Without a readable file the roll starts over, which is safe. */
  #read(): Stored | undefined {
    try {
      return JSON.parse(readFileSync(this.#file, 'utf8')) as Stored;
    } catch {
      return undefined;
    }
  }
}
