import { expect, test } from 'vitest';
import { startHarness } from '../testing/client-harness.ts';

test('a number that does not fit its field is rejected, and the client can still be closed', async () => {
  const { world, cluster } = startHarness();
  const made = cluster.admin.createTopic({ name: 'web', partitions: 2 ** 32 + 1 });
  await expect(world.settle(made)).rejects.toMatchObject({
    error: 'INVALID_REQUEST',
    message: /4294967297 is not a valid int32/,
  });
  await world.settle(cluster.close());
});
