import { expect, test } from 'vitest';
import { FaultAuthorizer, type FetchSession } from './fault-authorizer.ts';

const operator = { host: 'localhost:9095', cookie: 'moldau-9095=a' };
const granted = { status: 200, body: { readOnly: false, allowed: ['describe', 'alter'] } } as const;

function permitsOf(response: Awaited<ReturnType<FetchSession>>) {
  const world = { response, now: 0 };
  return Object.assign(world, {
    permits: new FaultAuthorizer(
      async () => world.response,
      () => world.now,
    ),
  });
}

test.each([
  [{ status: 200, body: { readOnly: false, allowed: ['describe'] } }, 403, 'you need Alter on the cluster'],
  [{ status: 200, body: { readOnly: true, allowed: ['describe'] } }, 403, 'console.read.only'],
  [{ status: 401, body: { error: { code: 'NO_SESSION', what: 'log in', why: '', do: '' } } }, 401, 'log in'],
  [{ status: 404, body: {} }, 403, 'you need Alter on the cluster'],
  [undefined, 503, 'no node can tell who you are'],
] as const)('whom the node does not grant it, causes no fault (%#)', async (response, status, text) => {
  const refusal = { status, message: expect.stringContaining(text) };
  await expect(permitsOf(response).permits.authorize(operator, false)).rejects.toMatchObject(refusal);
});

test('without a node the last grant holds for an hour, and for the same visitor only', async () => {
  const world = permitsOf(granted);
  await world.permits.authorize(operator, true);
  world.response = undefined;
  await world.permits.authorize({ ...operator, 'content-type': 'application/json' }, false);
  for (const other of [{ cookie: 'moldau-9095=b' }, { host: 'other:9095' }, { via: 'proxy' }])
    await expect(world.permits.authorize({ ...operator, ...other }, false)).rejects.toMatchObject({ status: 503 });
  world.now = 3_600_000;
  await expect(world.permits.authorize(operator, false)).rejects.toMatchObject({ status: 503 });
});

test('a right that was taken away is gone at once, and stays so when the nodes end', async () => {
  const world = permitsOf(granted);
  await world.permits.authorize(operator, false);
  world.response = { status: 200, body: { readOnly: false, allowed: [] } };
  await expect(world.permits.authorize(operator, false)).rejects.toMatchObject({ status: 403 });
  world.response = undefined;
  await expect(world.permits.authorize(operator, false)).rejects.toMatchObject({ status: 503 });
});
