import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type ConnectOptions, connect } from '@moldau/client';
import { makeAuthority } from '../kit/certificates.ts';
import { startMoldau } from '../kit/clusters/start-moldau.ts';
import { percentile } from '../kit/statistics.ts';
import { within } from '../kit/until.ts';
import { table } from './report.ts';

const TOPIC = 'during';
const RATIO_MAX = 3;
/** The result is invalid if less than this share of the requested connections stays open. */
const HELD_SHARE_MIN = 0.9;

/** In ms. */
type Times = Readonly<Record<'record' | 'login', readonly number[]>>;

/**
 * Measures produce and authentication latency on a SASL_SSL node before, during and after a flood of half-open
 * connections.
 */
export async function measureHalfOpenConnections(connections: number, seconds: number): Promise<string> {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-bench-'));
  await using undo = new AsyncDisposableStack();
  undo.defer(() => rmSync(directory, { recursive: true }));
  const authority = makeAuthority(directory);
  const node = await startMoldau(1, 'page-cache', {
    'listener.security.protocol.map': 'PLAINTEXT:SASL_SSL',
    'ssl.keystore.location': authority.issue({ name: 'node' }).keystore,
    'ssl.truststore.location': authority.file,
    'security.inter.broker.protocol': 'SSL',
    'sasl.enabled.mechanisms': 'SCRAM-SHA-512',
    'add.scram': 'SCRAM-SHA-512=[name=alice,password=her-own]',
  });
  undo.defer(() => node.stop());
  const user: ConnectOptions = {
    bootstrap: node.bootstrap,
    securityProtocol: 'SASL_SSL',
    sslTruststoreLocation: authority.file,
    username: 'alice',
    password: 'her-own',
  };
  const client = undo.use(await connect(user));
  await client.admin.createTopic({ name: TOPIC, partitions: 1 });
  const producer = client.producer({ lingerMs: 0 });
  const measure = async (): Promise<Times> => ({
    record: await timeEach(seconds / 2, 1, () => producer.send({ topic: TOPIC, value: 'drop' })),
    login: await timeEach(seconds / 2, 10, async () => (await connect(user)).close()),
  });
  await measure(); // warms up
  const before = await measure();

  const flood = fork(
    join(import.meta.dirname, 'load/half-open-connections.ts'),
    [node.bootstrap.split(':')[1]!, String(connections)],
    {
      execArgv: [],
    },
  );
  undo.defer(() => void flood.kill());
  const held: number[] = [];
  flood.on('message', (count: number) => held.push(count));
  await within('the half-open connections are established', once(flood, 'message'));
  const during = await measure();
  flood.kill();
  await once(flood, 'exit');
  const least = Math.min(...held);
  if (least < HELD_SHARE_MIN * connections)
    throw new Error(`only ${least} of ${connections} connections stayed open; does ulimit -n allow them?`);
  return `${least} to ${Math.max(...held)} half-open connections\n${report(before, during, await measure())}`;
}

async function timeEach(seconds: number, pauseMs: number, act: () => Promise<unknown>): Promise<number[]> {
  const times: number[] = [];
  for (const end = performance.now() + 1000 * seconds; performance.now() < end; await sleep(pauseMs)) {
    const began = performance.now();
    await act();
    times.push(performance.now() - began);
  }
  return times;
}

function report(before: Times, during: Times, after: Times): string {
  const rows = (['record', 'login'] as const).map((what) => {
    const ratio = percentile(during[what], 0.99) / percentile([...before[what], ...after[what]], 0.99);
    const cells = [before, during, after].map(({ [what]: times }) => {
      const [median, p99] = [0.5, 0.99].map((part) => percentile(times, part).toFixed(2));
      return `${median} / ${p99} (${times.length})`;
    });
    return [what, ...cells, ratio.toFixed(2)];
  });
  return table(['p50 / p99 in ms (count)', 'before', 'during', 'after', `ratio of p99, ${RATIO_MAX} at most`], rows, 1);
}
