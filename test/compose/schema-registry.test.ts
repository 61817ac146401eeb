import { afterAll, beforeAll, expect, test } from 'vitest';
import { listSubjects, registerSubject } from '../kit/schema-registry.ts';
import { until } from '../kit/until.ts';
import { ComposeProject, docker } from './compose-project.ts';

const project = new ComposeProject('deploy/docker-compose.yaml', 'deploy/compose/schema-registry.yml');

beforeAll(() => project.up());
afterAll(() => project.down());

test('each node serves the schema registry to the host and to other containers', async () => {
  const isReady = (port: number) =>
    fetch(`http://127.0.0.1:${port}/readyz`).then(
      ({ ok }) => ok,
      () => false,
    );
  for (const port of [9094, 9194, 9294]) await until(`the node at port ${port} is ready`, () => isReady(port));
  await registerSubject('http://127.0.0.1:8081', 'orders-value');
  for (const port of [8181, 8281]) expect(await listSubjects(`http://127.0.0.1:${port}`)).toEqual(['orders-value']);
  const script = "console.log(await (await fetch('http://moldau-2:8081/subjects')).text())";
  expect(JSON.parse(docker('exec', project.container('moldau-1'), 'node', '-e', script))).toEqual(['orders-value']);
});
