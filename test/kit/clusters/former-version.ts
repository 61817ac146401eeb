import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { connect } from '@moldau/client';
import { RELEASES, type ReleasedFormat } from './releases.ts';

const root = join(import.meta.dirname, '../../..');

/**
 * Unpacks the release that writes `format` into a directory, with the dependencies of its own lock file. Returns the
 * program of a node. Throws if the clone lacks the commit, so that a shallow clone cannot pass untested.
 */
export function unpackFormerVersion(directory: string, format: ReleasedFormat): string {
  const commit = RELEASES[format];
  mkdirSync(directory, { recursive: true });
  const archive = join(directory, 'commit.tar');
  const missing = `commit ${commit} is not in this clone; get the whole history with \`git fetch --unshallow\``;
  run(missing, root, 'git', 'archive', '--output', archive, commit);
  run(`commit ${commit} cannot be unpacked`, directory, 'tar', '-xf', archive);
  run(`commit ${commit} cannot be installed`, directory, process.execPath, 'scripts/bootstrap.js');
  return join(directory, 'packages/server/src/main.ts');
}

/** An earlier release in a temporary directory. */
export class FormerVersion implements Disposable {
  readonly #directory = mkdtempSync(join(tmpdir(), 'moldau-former-'));

  constructor(format: ReleasedFormat) {
    try {
      unpackFormerVersion(this.#directory, format);
    } catch (error) {
      this[Symbol.dispose]();
      throw error;
    }
  }

  /** The path of its CLI. */
  get moldau(): string {
    return join(this.#directory, 'node_modules/.bin/moldau');
  }

  /** The URL of its SDK, for another process. */
  get sdkUrl(): string {
    return pathToFileURL(join(this.#directory, 'packages/client/src/index.ts')).href;
  }

  /** Its SDK. Today's types apply, because released APIs are kept. */
  async sdk(): Promise<{ readonly connect: typeof connect }> {
    return await import(this.sdkUrl);
  }

  [Symbol.dispose](): void {
    rmSync(this.#directory, { recursive: true, force: true });
  }
}

function run(failure: string, cwd: string, program: string, ...args: string[]): void {
  const { error, status, stderr } = spawnSync(program, args, { cwd, encoding: 'utf8' });
  if (status !== 0) throw new Error(`${failure} (${error?.message ?? stderr.trim().slice(-500)})`);
}
