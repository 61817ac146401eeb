import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { moldau } from './moldau.ts';

test('an advertised address that leads nowhere is named, with the setting', async () => {
  await using cluster = await startCluster({
    brokers: 1,
    settings: { 'advertised.listeners': 'PLAINTEXT://127.0.0.1:1' },
  });
  const run = (words: string, input?: string) => moldau(words.split(' '), input, cluster.bootstrap);
  expect((await run('topics create river')).code).toBe(0);
  const lost = {
    code: 1,
    stdout: '',
    stderr: `moldau: ${cluster.bootstrap} answers, and sends clients on to 127.0.0.1:1, which fails (ECONNREFUSED); set advertised.listeners of each broker to where clients reach it\n`,
  };
  expect(await run('produce river', 'drop\n')).toEqual(lost);
  expect(await run('consume river')).toEqual(lost);
  const { code, stdout } = await run('doctor');
  expect([code, stdout]).toEqual([1, expect.stringContaining('broker 1 advertises 127.0.0.1:1, ')]);
});
