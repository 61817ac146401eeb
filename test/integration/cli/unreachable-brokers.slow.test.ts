import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { moldau } from '../../kit/programs/moldau.ts';

test('an unreachable advertised address is reported, with the setting to change', async () => {
  await using cluster = await startCluster({
    brokers: 1,
    settings: { 'advertised.listeners': 'PLAINTEXT://127.0.0.1:1' },
  });
  const run = (words: string, input?: string) => moldau(words.split(' '), input, cluster.bootstrap);
  expect((await run('topics create river')).code).toBe(0);
  const lost = {
    code: 1,
    stdout: '',
    stderr: `moldau: ${cluster.bootstrap} responds, but the advertised address 127.0.0.1:1 is unreachable (ECONNREFUSED); set each broker's advertised.listeners to an address that clients can reach\n`,
  };
  expect(await run('produce river', 'drop\n')).toEqual(lost);
  expect(await run('consume river')).toEqual(lost);
  expect(await run('quotas use')).toMatchObject({ code: 1, stderr: expect.stringContaining('broker 1') });
  const { code, stdout } = await run('doctor');
  expect([code, stdout]).toEqual([1, expect.stringContaining('broker 1 advertises 127.0.0.1:1, ')]);
});
