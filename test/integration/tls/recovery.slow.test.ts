import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@moldau/client';
import { expect, test } from 'vitest';
import type { Settings } from '../../kit/clusters/node-cluster.ts';
import { securedNodes, tlsSettings } from '../../kit/clusters/secured-nodes.ts';
import { HttpClient } from '../../kit/http-client.ts';
import { readAll } from '../../kit/load/read-all.ts';
import { moldau } from '../../kit/programs/moldau.ts';
import { until } from '../../kit/until.ts';

const SETTINGS = {
  'transaction.state.log.num.partitions': 3,
  'peer.principals': 'User:CN=node-1;User:CN=node-2;User:CN=node-3',
};

test('a quorum with mTLS is recovered with the certificate of a node, and then works in full', async () => {
  await using nodes = await securedNodes([1, 2, 3]);
  const start = (...ids: number[]) =>
    Promise.all(ids.map((id) => nodes.start(id, { ...tlsSettings(nodes, id), ...SETTINGS })));
  await start(1, 2, 3);
  await nodes.ready(1, 2, 3);
  await using client = await connect({ bootstrap: nodes.address(1) });
  await client.admin.createTopic({
    name: 'web',
    assignment: [
      [1, 2, 3],
      [2, 3, 1],
      [3, 1, 2],
    ],
  });
  const transact = async (value: string) => {
    await using producer = client.producer({ transactionalId: 'billing' });
    await producer.transaction((tx) => {
      for (const partition of [0, 1, 2]) tx.send({ topic: 'web', partition, value });
    });
  };
  await transact('before');
  await nodes.wipe(2, 3);

  const recover = (settings: Settings, ...words: string[]) => {
    const file = join(nodes.directory, 'node-1.properties');
    const all = { ...settings, 'peer.listener': nodes.peerAddress(1) };
    writeFileSync(
      file,
      Object.entries(all)
        .map((setting) => `${setting.join('=')}\n`)
        .join(''),
    );
    return moldau(['quorum', 'recover', file, '--lost', '2,3', ...words]);
  };
  const certificate = tlsSettings(nodes, 1);
  await until('the preview succeeds', async () => (await recover(certificate)).code === 0);
  expect(await recover({}, '--execute')).toMatchObject({ code: 2, stderr: expect.stringContaining('credentials') });
  expect(await recover(certificate, '--execute')).toMatchObject({ code: 0 });
  await start(2, 3);
  await until('the replicas are back, and the leaders are spread', async () => {
    await client.admin.electLeaders();
    const { topics } = await client.admin.metadata({ internal: true });
    return topics.every(({ partitions }) =>
      partitions.every(({ leader, replicas, isr }) => leader === replicas[0] && isr.length === 3),
    );
  });

  await transact('after');
  await until('both transactions are read', async () => (await readAll(client, 'web')).length === 6);
  const http = new HttpClient(`127.0.0.1:${nodes.portsOf(1).http}`);
  for (const partition of [0, 1])
    expect((await http.send(`GET topics/web/records/${partition}/0/value`)).text).toBe('before');
  expect((await http.send('GET /metrics')).text).toMatch(
    /method="\/moldau.peer.v1.Replication\/Fetch"[^}]*"lane"[^}]*\} [1-9]/,
  );
  expect(await moldau(['doctor'], '', nodes.address(1))).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('warning: the quorum was recovered from node 1'),
  });
});
