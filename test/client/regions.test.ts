import { startCluster } from '@moldau/testing';
import { afterEach, expect, test, vi } from 'vitest';
import { libc } from '../../packages/server/src/io/libc.ts';
import { regionTraffic } from '../../packages/server/src/io/socket-outlet.ts';

vi.mock(import('../../packages/server/src/io/libc.ts'), { spy: true });
vi.mock(import('../../packages/server/src/io/local-pacing.ts')); // it asks for libc too, where the system uses BBR
afterEach(() => void vi.mocked(libc).mockReset());

const VALUE_BYTES = 10_000;
const valueAt = (number: number) => Buffer.alloc(VALUE_BYTES, `${number} `);

/** Writes so many records, reads and compares them. Answers the shares of their bytes that left as regions. */
async function readBacklog(count: number, settings = {}) {
  await using cluster = await startCluster({ brokers: 1, settings });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'web', partitions: 1 });
  const producer = client.producer();
  await Promise.all(Array.from({ length: count }, (_, i) => producer.send({ topic: 'web', value: valueAt(i) })));
  expect(libc).not.toHaveBeenCalled();
  const { sendfileBytes, copiedBytes } = regionTraffic;
  let next = 0;
  for await (const { value } of client.consumer({ topics: ['web'], from: 'beginning' })) {
    if (!valueAt(next).equals(value!)) expect.fail(`record ${next} is wrong`);
    if (++next === count) break;
  }
  const bytes = count * VALUE_BYTES;
  return {
    sendfile: (regionTraffic.sendfileBytes - sendfileBytes) / bytes,
    copied: (regionTraffic.copiedBytes - copiedBytes) / bytes,
  };
}

test.runIf(process.platform === 'linux')('a backlog reaches the SDK by sendfile', async () => {
  expect((await readBacklog(1000)).sendfile).toBeGreaterThan(0.95);
});

test('without koffi what has left the batch cache is copied', async () => {
  vi.mocked(libc).mockReturnValue(undefined);
  const { sendfile, copied } = await readBacklog(4500);
  expect(sendfile).toBe(0);
  expect(copied).toBeGreaterThan(0.1);
});

test('with log.regions.enable=false there are none', async () => {
  expect(await readBacklog(200, { 'log.regions.enable': false })).toEqual({ sendfile: 0, copied: 0 });
  expect(libc).not.toHaveBeenCalled();
});
