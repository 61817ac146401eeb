import { startCluster } from '@moldau/testing';
import { afterEach, expect, test, vi } from 'vitest';
import { libc } from '../../../packages/server/src/io/native/libc.ts';
import { regionTraffic } from '../../../packages/server/src/io/net/socket-outlet.ts';

vi.mock(import('../../../packages/server/src/io/native/libc.ts'), { spy: true });
afterEach(() => void vi.mocked(libc).mockReset());

const NATIVE = { 'native.calls.enable': true };
const VALUE_BYTES = 10_000;
const valueAt = (number: number) => Buffer.alloc(VALUE_BYTES, `${number} `);

/**
 * Writes this many records, reads them back and compares them. Returns the fractions of their bytes that were sent as
 * regions.
 */
async function readBacklog(count: number, settings = {}) {
  await using cluster = await startCluster({ brokers: 1, settings });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'web', partitions: 1 });
  const producer = client.producer();
  await Promise.all(Array.from({ length: count }, (_, i) => producer.send({ topic: 'web', value: valueAt(i) })));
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
  expect((await readBacklog(1000, NATIVE)).sendfile).toBeGreaterThan(0.95);
});

test('without koffi, records that have left the batch cache are copied', async () => {
  vi.mocked(libc).mockImplementation(() => {
    throw new Error('koffi is missing');
  });
  const { sendfile, copied } = await readBacklog(4500, NATIVE);
  expect(sendfile).toBe(0);
  expect(copied).toBeGreaterThan(0.1);
});

test('with log.regions.enable=false no regions are sent', async () => {
  expect(await readBacklog(200, { ...NATIVE, 'log.regions.enable': false })).toEqual({ sendfile: 0, copied: 0 });
});

test('a test cluster does not load koffi by default', async () => {
  expect((await readBacklog(200)).sendfile).toBe(0);
  expect(libc).not.toHaveBeenCalled();
});
