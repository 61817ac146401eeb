import { expect, test } from 'vitest';
import { startHarness } from '../testing/client-harness.ts';

test('a number too wide for its field is refused, and the client can be closed afterwards', async () => {
  const { world, cluster } = startHarness();
  const made = cluster.admin.createTopic({ name: 'web', partitions: 2 ** 32 + 1 });
  await expect(world.settle(made)).rejects.toMatchObject({
    error: 'INVALID_REQUEST',
    message: /4294967297 is not a valid int32/,
  });
  await world.settle(cluster.close());
});
