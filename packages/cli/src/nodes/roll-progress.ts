import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import type { NodeDescription } from '@moldau/client';
import { printNotice } from '../terminal/print.ts';

/** An older roll is not continued, because the next one probably has another purpose. */
const AGE_MAX_MS = 24 * 3_600_000;

/** What is out of service on a node. A restart must not add to it. */
export type Outages = Pick<NodeDescription, 'offlineReplicas' | 'leaderlessPartitions'>;

interface Stored {
  readonly command: string;
  readonly restarted: readonly number[];
  readonly outages?: Readonly<Record<number, Outages>>;
  readonly at: number;
}

/** Remembers which nodes an unfinished roll has restarted, so that the same command continues it. */
export class RollProgress {
  readonly restarted: number[];
  readonly #outages: Record<number, Outages>;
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
    this.#outages = continues ? { ...stored.outages } : {};
    if (!continues) this.finish();
  }

  add(id: number): void {
    this.restarted.push(id);
    this.#write();
  }

  /**
   * The node's outages before this roll first restarted it, so that a repeated command does not accept what the failed
   * one caused. A node that is down is expected to bring back all its leaders.
   */
  outagesBefore({ id, state, offlineReplicas, leaderlessPartitions }: NodeDescription): Outages {
    this.#outages[id] ??= { offlineReplicas, leaderlessPartitions: state === 'down' ? 0 : leaderlessPartitions };
    this.#write();
    return this.#outages[id];
  }

  finish(): void {
    if (this.#read() !== undefined) rmSync(this.#file, { force: true });
  }

  #write(): void {
    const stored: Stored = {
      command: this.#command,
      restarted: this.restarted,
      outages: this.#outages,
      at: Date.now(),
    };
    try {
      mkdirSync(dirname(this.#file), { recursive: true });
      writeFileSync(this.#file, JSON.stringify(stored), { mode: 0o600 });
    } catch (error) {
      printNotice(`warning: an interrupted roll will start over: ${(error as Error).message}`);
    }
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
