import { connect } from '@moldau/client';
import { WAIT } from '@moldau/test-kit';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { freeAddresses } from '../../packages/cli/src/cluster/free-ports.ts';
import { ComposeProject, docker } from './compose-project.ts';

const project = new ComposeProject('deploy/compose/large-machine.yml');
let bootstrap: string;
let container: string;

const nodes = (): { pid: number | null; roles: string[] }[] =>
  JSON.parse(docker('exec', container, 'cat', '/var/lib/moldau/cluster.json')).nodes;
const readyCount = () => docker('logs', container).match(/^ready in/gm)?.length;

beforeAll(async () => {
  bootstrap = (await freeAddresses('127.0.0.1', 4))[0]!.client;
  vi.stubEnv('MACHINE_NODES', '4');
  vi.stubEnv('MACHINE_PORT', bootstrap.split(':')[1]);
  project.up();
  container = project.container('moldau');
  await vi.waitFor(() => expect(readyCount()).toBe(1), WAIT);
});

afterAll(() => project.down());

test('one healthy container runs four brokers in one rack, three of which are voters', async () => {
  await using cluster = await connect({ bootstrap });
  const { brokers } = await cluster.admin.metadata();
  expect(brokers.map(({ rack }) => rack)).toEqual(Array(4).fill('127.0.0.1'));
  expect(nodes().filter(({ roles }) => roles.includes('controller'))).toHaveLength(3);
  const health = () => docker('inspect', '--format', '{{.State.Health.Status}}', container);
  await vi.waitFor(() => expect(health()).toBe('healthy'), WAIT);
});

test('records survive a node crash and a container restart', async () => {
  const values = Array.from({ length: 100 }, (_, i) => `drop ${i}`);
  {
    await using cluster = await connect({ bootstrap });
    await cluster.admin.createTopic({ name: 'river', partitions: 1 });
    await using producer = cluster.producer({ acks: 'all' });
    await producer.sendMany(values.map((value) => ({ topic: 'river', value })));
  }
  const { pid } = nodes()[0]!;
  docker('exec', container, 'bash', '-c', `kill -KILL ${pid}`);
  await vi.waitFor(() => expect([null, pid]).not.toContain(nodes()[0]!.pid), WAIT);
  docker('restart', '--time', '20', container);
  await vi.waitFor(() => expect(readyCount()).toBe(2), WAIT);

  const seen: string[] = [];
  await using cluster = await connect({ bootstrap });
  await using consumer = cluster.consumer({ topics: ['river'], from: 'beginning' });
  for await (const record of consumer) if (seen.push(String(record.value)) === values.length) break;
  expect(seen).toEqual(values);
});
