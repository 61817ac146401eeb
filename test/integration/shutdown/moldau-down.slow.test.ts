import { expect, test } from 'vitest';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';

/** Runs `moldau down` on one node whose process has loaded this module first. Resolves to the node's log. */
async function down(module: string): Promise<string> {
  await using cluster = new ProcessCluster({ options: ['--nodes', '1'], quiet: true });
  const path = cluster.file('preload.mjs', `if (process.env.MOLDAU_CUTS) { ${module} }`);
  cluster.env.NODE_OPTIONS = `--import ${path}`;
  await cluster.up();
  const client = await cluster.connect();
  const configs = { 'log.durability': 'page-cache' };
  await client.admin.createTopic({ name: 'web', partitions: 5, configs });
  await client.producer().sendMany([0, 1, 2, 3, 4].map((partition) => ({ topic: 'web', partition, value: 'a' })));
  await cluster.closeClients();
  await cluster.command('down');
  return cluster.node(1).log;
}

test.concurrent('moldau down waits for a node that needs 20 s, but makes progress', async () => {
  const log = await down(`
    const { default: fs } = await import('node:fs');
    const { syncBuiltinESMExports } = await import('node:module');
    const { fdatasync } = fs;
    let delayMs = 0;
    const isPartition = (fd) => /web-\\d\\/\\d+\\.log$/.test(fs.readlinkSync('/proc/self/fd/' + fd));
    process.on('SIGINT', () => {
      fs.fdatasync = (fd, done) => setTimeout(fdatasync, isPartition(fd) ? (delayMs += 4000) : 0, fd, done);
      syncBuiltinESMExports();
    });`);
  const timeOf = (message: string) => JSON.parse(log.split('\n').find((line) => line.includes(message))!).time;
  expect(timeOf('recorded the clean shutdown') - timeOf('"stopping"')).toBeGreaterThan(19_000);
});

test.concurrent('moldau down kills a node whose event loop is blocked', async () => {
  const block = "process.on('SIGINT', () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0))";
  await expect(down(block)).rejects.toThrow('node 1 did not stop in time and had to be killed');
});
