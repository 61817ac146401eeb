import { execFileSync } from 'node:child_process';
import { mkdtempDisposable, open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Logger } from '@moldau/core';
import { expect, test } from 'vitest';
import { objectStoreOf } from '../../../packages/server/src/io/object-store/object-store-of.ts';
import { resolveSettings } from '../../kit/tiering/s3-settings.ts';

test.skipIf(process.platform === 'win32')('a directory store that hangs is closed with a warning', async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'moldau-store-'));
  const { configuration } = resolveSettings({ 'remote.log.storage.url': `file://${directory.path}` });
  const lines: string[] = [];
  const log = (line: string) => void lines.push(line);
  const logger: Logger = { debug: log, info: log, warn: log, error: log, child: () => logger };
  const undo: (() => unknown)[] = [];
  const store = objectStoreOf({ configuration, logger }, undo)!;
  // The read of a named pipe blocks until its writer closes it.
  const pipe = join(directory.path, 'a');
  execFileSync('mkfifo', [pipe]);
  const read = store.get('a', undefined, new AbortController().signal);
  {
    await using _writer = await open(pipe, 'w');
    for (const step of undo) await step();
    expect(lines).toEqual([expect.stringContaining('a request may finish after the node has stopped')]);
  }
  expect(await read).toHaveLength(0);
});
