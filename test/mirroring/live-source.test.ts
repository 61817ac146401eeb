// A source as it is in production: it has a quota, and its producers follow a bootstrap name instead of being restarted.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { pipeline } from 'node:stream';
import { expect, onTestFinished, test } from 'vitest';
import type { ApacheKafka } from '../kit/clusters/apache-kafka.ts';
import { committedValues, createTopics, endOffsets, kcat, setConsumerQuota } from '../kit/mirroring/kafka-source.ts';
import { startScenario } from '../kit/mirroring/scenario.ts';
import { until } from '../kit/until.ts';

test('a consumer quota on Kafka only slows the copy down', async () => {
  const { kafka, mirror } = await startScenario();
  await createTopics(kafka.bootstrap, [{ name: 'orders', partitions: 2 }]);
  const megabytes = `${'v'.repeat(9999)}\n`.repeat(800);
  for (const partition of ['0', '1']) await kcat(kafka.bootstrap, ['-P', '-t', 'orders', '-p', partition], megabytes);
  await setConsumerQuota(kafka.bootstrap, 1_000_000);
  await mirror.ok(`create old --source ${kafka.bootstrap} --topics orders`);
  const isThrottled = async () => (await mirror.ok('describe old')).includes('orders: throttled by the source');
  await until('describe shows the quota', isThrottled, undefined, 200);
  await mirror.untilEnds('old', 'orders', await endOffsets(kafka.bootstrap, 'orders', 2));
  expect(await mirror.ok('verify old --full')).toMatch(/^compared .* in 2 partitions: no differences\n$/);
});

test('a Java producer that follows its bootstrap name after a failover costs no other producer a record', async () => {
  const { kafka, cluster, mirror } = await startScenario();
  await createTopics(kafka.bootstrap, [{ name: 'orders', partitions: 1 }]);
  const name = await bootstrapName(kafka.bootstrap);
  const sendFromFormer = javaProducer(kafka, name.address);
  await sendFromFormer('before');
  await mirror.ok(`create old --source ${kafka.bootstrap} --topics orders --wait`);
  await kafka.kill();
  await mirror.ok('failover old orders');
  name.target = cluster.bootstrap.split(',')[0]!;
  const sendFromNew = javaProducer(kafka, name.address);
  const sent = ['before'];
  for (let round = 0; round < 5; round++)
    sent.push(await sendFromNew(`new ${round}`), await sendFromFormer(`former ${round}`));
  expect(await committedValues(cluster.bootstrap, 'orders')).toEqual(sent);
});

/** Forwards connections on loopback to `target`, as a DNS name would. */
async function bootstrapName(target: string): Promise<{ readonly address: string; target: string }> {
  const server = createServer((socket) => {
    const [host, port] = name.target.split(':');
    pipeline(socket, connect(Number(port), host!), socket, () => {});
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const name = { address: `127.0.0.1:${(server.address() as AddressInfo).port}`, target };
  return name;
}

/** Returns a function that sends a value, and resolves with it once it is acknowledged. */
function javaProducer({ classPath }: ApacheKafka, bootstrap: string): (value: string) => Promise<string> {
  const args = ['-XX:TieredStopAtLevel=1', '-cp', classPath, join(import.meta.dirname, 'SendLines.java')];
  const child = spawn('java', [...args, bootstrap, 'orders'], { stdio: ['pipe', 'pipe', 'inherit'] });
  onTestFinished(() => void child.kill('SIGKILL'));
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return async (value) => {
    child.stdin.write(`${value}\n`);
    for (let line = await lines.next(); line.value !== value; line = await lines.next())
      if (line.done) throw new Error(`the Java producer has ended without sending '${value}'`);
    return value;
  };
}
