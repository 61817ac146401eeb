import { MoldauError } from '@moldau/core';
import { expect, test, vi } from 'vitest';
import { connectCluster } from '../../client/connect-options.ts';
import { run } from './purge.ts';

vi.mock(import('../../client/connect-options.ts'), { spy: true });

test('a completed purge only warns if it cannot list the prefixes that the topic had taken over', async () => {
  const list = vi
    .fn()
    .mockResolvedValueOnce([{ remoteId: 'new', inheritedIds: ['old'] }])
    .mockRejectedValueOnce(new MoldauError('BROKER_NOT_AVAILABLE', 'broker-1:9092'));
  const cluster = { admin: { storage: { list, purge: async () => 3 } }, async [Symbol.asyncDispose]() {} };
  vi.mocked(connectCluster).mockResolvedValue(cluster as never);
  const printed = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const warned = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  await run({ id: 'new', yes: true } as Parameters<typeof run>[0]);
  expect(printed).toHaveBeenCalledWith('deleted 3 objects of prefix new\n');
  expect(warned).toHaveBeenCalledWith(expect.stringMatching(/^warning: .*prefix old.*BROKER_NOT_AVAILABLE/));
});
