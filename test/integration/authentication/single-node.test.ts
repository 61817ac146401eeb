import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@moldau/client';
import { expect, test } from 'vitest';
import { securedNodes } from '../../kit/clusters/secured-nodes.ts';

const SASL = {
  'listener.security.protocol.map': 'CLIENTS:SASL_PLAINTEXT',
  'sasl.enabled.mechanisms': 'SCRAM-SHA-512',
};

test('the only voter needs no peer security on loopback, and takes its first user from a UTF-16 file', async () => {
  await using nodes = await securedNodes();
  const users = join(nodes.directory, 'users');
  writeFileSync(users, Buffer.from('\ufeffSCRAM-SHA-512=[name=admin , password=secret ]\r\n', 'utf16le'));
  await nodes.startReady([1], { ...SASL, 'add.scram': `@${users}` });
  const credentials = { securityProtocol: 'SASL_PLAINTEXT', username: 'admin', password: 'secret' } as const;
  await using client = await connect({ bootstrap: nodes.address(1), ...credentials });
  await client.admin.createTopic({ name: 'orders', partitions: 1 });
  expect(await client.producer().send({ topic: 'orders', value: 'tea' })).toMatchObject({ offset: 0 });

  void nodes.start(2);
  await nodes.logged('2: ', 'rejects this node', 'accepts no other node');
});

test('a node with other voters, or one that is not a voter, still needs peer security', async () => {
  await using nodes = await securedNodes([1, 2]);
  await expect(nodes.start(1, SASL)).rejects.toThrow('the peer port is unauthenticated');
  await expect(nodes.start(3, { ...SASL, ...nodes.voters(1) })).rejects.toThrow('the peer port is unauthenticated');
});
