import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { WAIT } from '@moldau/test-kit';
import { expect, test } from 'vitest';

/** Runs in a separate process, which must exit on its own. */
const program = `
  import { startCluster } from ${JSON.stringify(new URL('start-cluster.ts', import.meta.url).href)};
  const cluster = await startCluster();
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders' });
  await client.producer().send({ topic: 'orders', value: 'tea' });
  await client.admin.deleteTopics(['orders']);
  await cluster.stop();
  process.stdout.write('stopped');
`;

test('a stopped cluster does not keep its process alive', async () => {
  const child = spawn(process.execPath, ['--input-type=module', '--eval', program], {
    stdio: ['ignore', 'pipe', 'inherit'],
    timeout: WAIT.timeout,
  });
  let [text, stopped] = ['', 0];
  child.stdout.on('data', (chunk) => {
    text += chunk;
    stopped = performance.now();
  });
  const [code] = await once(child, 'close');
  expect([text, code]).toEqual(['stopped', 0]);
  expect(performance.now() - stopped).toBeLessThan(5000);
});
