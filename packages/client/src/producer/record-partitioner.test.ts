import { expect, test } from 'vitest';
import { startHarness } from '../testing/client-harness.ts';

test('a string key is hashed as its UTF-8 bytes, whatever its length', async () => {
  const { world, brokers, cluster } = startHarness();
  brokers.create('web', 97);
  const producer = cluster.producer();
  const keys = ['€'.repeat(341), '€'.repeat(342), '', 'ü\ud83d', 'k'];
  const partitionsFor = async (form: (key: string) => string | Buffer) => {
    const sent = producer.sendMany(keys.map((key) => ({ topic: 'web', key: form(key), value: '' })));
    return (await world.settle(sent)).map(({ partition }) => partition);
  };
  expect(await partitionsFor(String)).toEqual(await partitionsFor((key) => Buffer.from(key)));
});
