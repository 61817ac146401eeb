import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { SHORT_SESSIONS } from '../../kit/client-protocol.ts';
import { ChildProgram, until } from '../../kit/programs/child-program.ts';

test('a handler that blocks its process for 25 s keeps its partitions', async () => {
  await using cluster = await startCluster({ settings: SHORT_SESSIONS });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders', partitions: 1 });
  const values = ['0', '1', '2', '3'];
  await client.producer().sendMany(values.map((value) => ({ topic: 'orders', value })));
  await using worker = new ChildProgram(new URL('blocked-worker.ts', import.meta.url), cluster.bootstrap);
  await until([worker], () => worker.lines.length === values.length);
  expect(worker.lines).toEqual(values);
});
