import { Secret } from '@moldau/core';
import { SALT_PASSWORD, saltPassword } from '@moldau/security';
import { expect, test } from 'vitest';
import { systemOffload } from './offload.ts';

test('passwords are hashed off the event loop, and at most a thousand are queued', async () => {
  const salting = {
    mechanism: 'SCRAM-SHA-256',
    password: new Secret('a'),
    salt: Buffer.from('b'),
    iterations: 1,
  } as const;
  const run = () =>
    new Promise((resolve) => systemOffload.run(SALT_PASSWORD, salting, (error, key) => resolve(error?.code ?? key)));
  const key = saltPassword(salting);
  expect(await Promise.all(Array.from({ length: 1002 }, run))).toEqual([...Array(1000).fill(key), 'EAGAIN', 'EAGAIN']);
  expect(await run()).toEqual(key);
});
