import { expect, test } from 'vitest';
import { SaslNode } from './sasl-node.ts';

test('a client with a rotated key connects once the JWKS endpoint has recovered', async () => {
  await using node = await SaslNode.start();
  const { issuer } = node;
  await (await node.connect({ token: issuer.token() })).close();
  issuer.rotate();
  issuer.broken = { status: 503, body: '' };
  const connecting = node.connect({ token: issuer.token() });
  connecting.catch(() => {});
  await node.nodes.logged('cannot read the JWKS of the token issuer');
  issuer.broken = undefined;
  await using client = await connecting;
  expect((await client.admin.metadata({ topics: [] })).brokers).toHaveLength(1);
});

test('a running producer recovers when its user is created again', async () => {
  await using node = await SaslNode.start();
  const { admin } = node.admin;
  await admin.createTopic({ name: 'orders', partitions: 1 });
  await admin.setUser('shop', 'secret');
  const onTopic = { resourceType: 'topic', resourceName: 'orders', pattern: 'literal', host: '*' } as const;
  await admin.addAcls([{ ...onTopic, permission: 'allow', principal: 'User:shop', operation: 'write' }]);
  await using client = await node.connect({ username: 'shop', password: 'secret' });
  const producer = client.producer();
  const send = () =>
    producer.send({ topic: 'orders', value: 'tea' }).then(
      () => 'sent',
      ({ error }) => error,
    );
  expect(await send()).toBe('sent');
  await admin.removeUser('shop');
  await expect.poll(send).toBe('SASL_AUTHENTICATION_FAILED');
  await admin.setUser('shop', 'secret');
  await expect.poll(send, { interval: 250 }).toBe('sent');
});
