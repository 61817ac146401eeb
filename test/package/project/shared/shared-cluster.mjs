import { startCluster } from 'moldau/testing';

/** Runs before the first test file. The returned function runs after the last. */
export default async function setup() {
  const cluster = await startCluster({ brokers: 3 });
  process.env.MOLDAU = cluster.bootstrap;
  return async () => {
    const client = await cluster.client();
    const { topics } = await client.admin.metadata();
    process.stdout.write(`topics: ${topics.map(({ name }) => name).join()}\n`);
    await cluster.stop();
  };
}
