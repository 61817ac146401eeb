import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { compile } from '../../kit/compile.ts';

/** Delays and counts the flushes of all processes that start with `env`. See slow-flush.c. */
export class SlowFlush {
  readonly env: Readonly<Record<string, string>>;
  readonly #directory = mkdtempSync(join(tmpdir(), 'moldau-bench-'));
  readonly #file = join(this.#directory, 'flushes');

  private constructor(library: string) {
    writeFileSync(this.#file, new BigInt64Array(2));
    this.env = { LD_PRELOAD: library, SLOW_FLUSH_FILE: this.#file };
  }

  static async create(): Promise<SlowFlush> {
    return new SlowFlush(await compile([join(import.meta.dirname, 'slow-flush.c')], ['-shared', '-fPIC']));
  }

  get count(): number {
    return Number(readFileSync(this.#file).readBigInt64LE(8));
  }

  delayBy(ms: number): void {
    writeFileSync(this.#file, BigInt64Array.of(BigInt(ms * 1000)), { flag: 'r+' });
  }

  remove(): void {
    rmSync(this.#directory, { recursive: true, force: true });
  }
}
