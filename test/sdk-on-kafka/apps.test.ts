// Applications report their status to Apache Kafka, and the command reads it there.
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from '@moldau/client';
import { runSink, runSource } from '@moldau/connectors';
import { WAIT } from '@moldau/test-kit';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startKafka } from '../kit/clusters/apache-kafka.ts';
import { NumberSink, NumberSource, start } from '../kit/connectors/runners.ts';
import { moldau } from '../kit/programs/moldau.ts';
import { summing } from '../kit/stopped-applications.ts';

test('the command lists, describes and forgets applications', async () => {
  const kafka = await startKafka();
  onTestFinished(() => kafka.stop());
  await using client = await connect({ bootstrap: kafka.bootstrap, protocol: 'kafka' });
  await using classic = await connect({ bootstrap: kafka.bootstrap, protocol: 'kafka', groupProtocol: 'classic' });
  await using folder = await mkdtempDisposable(join(tmpdir(), 'moldau-apps-'));
  await client.admin.createTopic({ name: 'numbers', partitions: 1 });
  const app = await summing(client, 'sums');
  await using _feed = start((options) => runSource(client, 'feed', new NumberSource('numbers', 2), options));
  await using store = start((options) => runSink(classic, 'store', ['numbers'], new NumberSink(), options));
  await using sums = start(({ signal }) => app.run(client, { stateDir: folder.path, signal }));
  const apps = async (line: string) => (await moldau(['apps', ...line.split(' ')], '', kafka.bootstrap)).stdout;
  const shows = (line: string, pattern: RegExp) =>
    vi.waitFor(async () => expect(await apps(line)).toMatch(pattern), WAIT);
  await shows('list', /\nfeed +source +running .*\nstore +sink +running +1 +0\nsums +topology +running +1 +0\n/);
  await client.producer().send({ topic: 'sums-in', key: 'k', value: 'no JSON' });
  await expect(sums.done).rejects.toThrow();
  await shows('describe sums', /^topology sums: failed: stream 'sums-in' failed/);
  await store.stop();
  expect(await apps('forget store')).toBe('deleted store.moldau-status\n');
  await shows('list', /\nfeed .*\nsums .*\n$/);
});
