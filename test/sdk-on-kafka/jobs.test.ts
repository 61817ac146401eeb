// The command operates a scheduler that keeps its topics on Apache Kafka.
import { connect } from '@moldau/client';
import { expect, onTestFinished, test } from 'vitest';
import { startKafka } from '../kit/clusters/apache-kafka.ts';
import { moldau } from '../kit/programs/moldau.ts';
import { HOUR_MS, startScheduler } from '../kit/waiting-jobs.ts';

test('jobs are listed, shown, canceled and run', async () => {
  const kafka = await startKafka();
  onTestFinished(() => kafka.stop());
  await using client = await connect({ bootstrap: kafka.bootstrap, protocol: 'kafka' });
  await using scheduler = await startScheduler(client, 'mail');
  await scheduler.schedule(['a', 'b', 'c'].map((id, index) => ({ id, delayMs: (index + 1) * HOUR_MS })));
  const output = async (line: string) => (await moldau(line.split(' '), '', kafka.bootstrap)).stdout;
  expect(await output('jobs list mail')).toMatch(/^3 waiting.*\nid .*\na .*\nb .*\nc .*\n$/);
  expect(await output('jobs get mail b')).toMatch(/^value +b$/m);
  expect(await output('jobs cancel mail a --timeout 1m')).toContain('no longer waiting');
  await expect.poll(() => output('jobs run mail b --timeout 1m')).toMatch(/no longer waiting|is due/);
  expect(await output('consume mail-out --from-beginning --max-messages 1')).toBe('b\n');
  await expect.poll(() => output('jobs list mail')).toMatch(/^1 waiting.*\nid .*\nc .*\n$/);
});
