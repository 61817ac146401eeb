import { cpSync, mkdtempSync, readdirSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defaultConfiguration, silentLogger } from '@moldau/core';
import { WAIT } from '@moldau/test-kit';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Server } from '../server.ts';
import { DirectoryLocks } from './directory-locks.ts';
import { markRestored } from './mark-restored.ts';

vi.mock('node:fs/promises', async (original) => {
  const actual = await original<typeof import('node:fs/promises')>();
  const open: typeof actual.open = (path, ...rest) =>
    path === '/hung' ? new Promise(() => {}) : actual.open(path, ...rest);
  return { ...actual, open };
});

test.runIf(process.platform === 'linux')('a disk that hangs while it is locked is named', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const warn = vi.fn();
  void DirectoryLocks.take(defaultConfiguration(), '/home', ['/hung'], { ...silentLogger, warn });
  await vi.waitFor(() => {
    vi.advanceTimersByTime(10_000);
    expect(warn).toHaveBeenCalledWith(expect.stringContaining('the disk of /hung does not respond'));
  }, WAIT);
});

test.runIf(process.platform === 'linux')('a copy cannot use a log directory that its original has online', async () => {
  const root = mkdtempSync(join(tmpdir(), 'moldau-locks-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const at = (name: string) => join(root, name);
  const ports = {
    listeners: ['PLAINTEXT://127.0.0.1:0'],
    'peer.listener': '127.0.0.1:0',
    'http.listener': '127.0.0.1:0',
  };
  const settings = (...names: string[]) => defaultConfiguration({ ...ports, 'log.dirs': names.map(at) });
  const start = (...names: string[]) => Server.start({ configuration: settings(...names), logger: silentLogger });
  await (await start('home', 'known')).kill();
  cpSync(at('home'), at('copy'), { recursive: true });
  symlinkSync(at('known'), at('link'));
  const original = await start('home', 'known', 'added');
  onTestFinished(() => original.kill());

  for (const name of ['known', 'link', 'added']) {
    await expect(markRestored(settings('copy', name))).rejects.toThrow(`${at(name)} is in use`);
    await expect(start('copy', name)).rejects.toThrow(`${at(name)} is in use`);
  }
  expect(readdirSync(at('known'))).toEqual(['log-directory.json']);

  // The lock of a failed directory would keep its disk from being unmounted.
  renameSync(at('known'), at('failed'));
  await vi.waitFor(() => markRestored(settings('copy', 'failed')), WAIT);
  await expect(markRestored(settings('copy', 'added'))).rejects.toThrow('is in use');
});
