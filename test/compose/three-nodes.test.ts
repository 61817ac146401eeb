import { spawnSync } from 'node:child_process';
import { connect } from '@moldau/client';
import { DockerComposeEnvironment, type StartedDockerComposeEnvironment, Wait } from 'testcontainers';
import { afterAll, beforeAll, expect, test } from 'vitest';

const nodes = ['moldau-1', 'moldau-2', 'moldau-3'];
const bootstrap = '127.0.0.1:9092,127.0.0.1:9192,127.0.0.1:9292';

/** Compose is either a Docker plugin or, in older installations, the program `docker-compose`. */
const isPlugin = spawnSync('docker', ['compose', 'version']).status === 0;

let compose: StartedDockerComposeEnvironment;

beforeAll(async () => {
  let environment = new DockerComposeEnvironment('deploy', 'docker-compose.yaml');
  if (!isPlugin) environment = environment.withClientOptions({ executable: { standalone: true } });
  for (const node of nodes)
    environment = environment.withWaitStrategy(node, Wait.forLogMessage('unfenced: taking part'));
  compose = await environment.up();
});

afterAll(() => compose?.down({ removeVolumes: true }));

test('records produced from the host survive the loss of the leader container', async () => {
  await using cluster = await connect({ bootstrap });
  await cluster.admin.createTopic({ name: 'river', partitions: 1, replicationFactor: 3 });
  await using producer = cluster.producer({ acks: 'all' });
  const values = Array.from({ length: 1000 }, (_, i) => `drop ${i}`);
  await producer.sendMany(values.slice(0, 500).map((value) => ({ topic: 'river', value })));
  const { topics } = await cluster.admin.metadata({ topics: ['river'] });
  await compose.getContainer(`moldau-${topics[0]!.partitions[0]!.leader}`).stop({ timeout: 0 });
  await producer.sendMany(values.slice(500).map((value) => ({ topic: 'river', value })));

  const seen: string[] = [];
  await using consumer = cluster.consumer({ topics: ['river'], from: 'beginning' });
  for await (const record of consumer) if (seen.push(String(record.value)) === values.length) break;
  expect(seen).toEqual(values);
});
