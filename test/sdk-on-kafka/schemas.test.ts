// The command encodes and decodes the records of a topic on Apache Kafka, with a registry that runs elsewhere.
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { startKafka } from '../kit/clusters/apache-kafka.ts';
import { HttpClient } from '../kit/http-client.ts';
import { moldau } from '../kit/programs/moldau.ts';

test('produce --schema writes Avro, and consume --decode prints it as JSON', async () => {
  const kafka = await startKafka();
  onTestFinished(() => kafka.stop());
  await using registry = await startCluster({ brokers: 1, schemaRegistry: true });
  const url = registry.schemaRegistryUrl;
  const schema = JSON.stringify({ type: 'record', name: 'Order', fields: [{ name: 'id', type: 'long' }] });
  const { id } = await new HttpClient(new URL(url).host).json('POST /subjects/orders-value/versions', { schema });
  const run = (line: string, input = '') => moldau(line.split(' '), input, kafka.bootstrap);
  await run('topics create orders --partitions 1');

  const produced = await run(`produce orders --schema --schema-registry ${url}`, '{"id":5}\n{"id":"six"}\n');
  expect(produced).toMatchObject({ code: 1, stderr: expect.stringMatching(/line 2: .* id: expected an integer/) });
  const consume = 'consume orders --from-beginning --max-messages 1';
  expect((await run(consume)).stdout).toBe(`${String.fromCharCode(0, 0, 0, 0, id, 10)}\n`);
  const decoded = await run(`${consume} --decode --schema-registry ${url}`);
  expect(decoded).toMatchObject({ code: 0, stdout: '{"id":5}\n' });
});
