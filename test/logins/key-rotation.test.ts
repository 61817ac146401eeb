import { expect, test } from 'vitest';
import { LoginNode } from './login-node.ts';

test('a client with a rotated key connects once the JWKS endpoint has recovered', async () => {
  await using node = await LoginNode.start();
  const { issuer } = node;
  await (await node.connect({ token: issuer.token() })).close();
  issuer.rotate();
  issuer.broken = { status: 503, body: '' };
  const connecting = node.connect({ token: issuer.token() });
  connecting.catch(() => {});
  await node.nodes.logged('the keys of tokens cannot be read');
  issuer.broken = undefined;
  await using client = await connecting;
  expect((await client.admin.metadata({ topics: [] })).brokers).toHaveLength(1);
});
