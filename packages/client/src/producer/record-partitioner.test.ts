import { expect, test } from 'vitest';
import { startTrial } from '../trial/start-trial.ts';

test('a key counts as its bytes, however long its text is', async () => {
  const { world, brokers, cluster } = startTrial();
  brokers.create('web', 97);
  const producer = cluster.producer();
  const keys = ['€'.repeat(341), '€'.repeat(342), '', 'ü\ud83d', 'k'];
  const places = async (form: (key: string) => string | Buffer) => {
    const sent = producer.sendMany(keys.map((key) => ({ topic: 'web', key: form(key), value: '' })));
    return (await world.settle(sent)).map(({ partition }) => partition);
  };
  expect(await places(String)).toEqual(await places((key) => Buffer.from(key)));
});
