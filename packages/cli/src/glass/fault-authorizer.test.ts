import { expect, test } from 'vitest';
import { FaultAuthorizer, type FetchSession } from './fault-authorizer.ts';

const operator = { host: 'localhost:9095', cookie: 'moldau-9095=a' };
const granted = { status: 200, body: { readOnly: false, allowed: ['describe', 'alter'] } } as const;

function authorizerOf(response: Awaited<ReturnType<FetchSession>>) {
  const world = { response, now: 0 };
  return Object.assign(world, {
    authorizer: new FaultAuthorizer(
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
  [undefined, 503, 'your permissions cannot be checked'],
] as const)('a request that the node does not authorize is rejected (%#)', async (response, status, text) => {
  const rejection = { status, message: expect.stringContaining(text) };
  await expect(authorizerOf(response).authorizer.authorize(operator, false)).rejects.toMatchObject(rejection);
});

test('while no node responds, the last grant stays valid for an hour, for the same credentials only', async () => {
  const world = authorizerOf(granted);
  await world.authorizer.authorize(operator, true);
  world.response = undefined;
  await world.authorizer.authorize({ ...operator, 'content-type': 'application/json' }, false);
  for (const other of [{ cookie: 'moldau-9095=b' }, { host: 'other:9095' }, { via: 'proxy' }])
    await expect(world.authorizer.authorize({ ...operator, ...other }, false)).rejects.toMatchObject({ status: 503 });
  world.now = 3_600_000;
  await expect(world.authorizer.authorize(operator, false)).rejects.toMatchObject({ status: 503 });
});

test('a revoked permission is lost at once, and stays lost when the nodes stop', async () => {
  const world = authorizerOf(granted);
  await world.authorizer.authorize(operator, false);
  world.response = { status: 200, body: { readOnly: false, allowed: [] } };
  await expect(world.authorizer.authorize(operator, false)).rejects.toMatchObject({ status: 403 });
  world.response = undefined;
  await expect(world.authorizer.authorize(operator, false)).rejects.toMatchObject({ status: 503 });
});
