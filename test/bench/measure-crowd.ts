import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type ConnectOptions, connect } from '@moldau/client';
import { makeAuthority } from '../kit/certificates.ts';
import { within } from '../kit/until.ts';
import { table } from './report.ts';
import { percentile } from './statistics.ts';
import { startMoldau } from './systems/start-moldau.ts';

const TOPIC = 'beside';
const RATIO_MAX = 3;
/** Fewer, and the figures are not those of the crowd that was asked for. */
const HELD_SHARE_MIN = 0.9;

/** In ms. */
type Times = Readonly<Record<'record' | 'login', readonly number[]>>;

/** What a user of one SASL_SSL node waits for a record and for a new login: before a crowd, beside it, and after it. */
export async function measureCrowd(connections: number, seconds: number): Promise<string> {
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

  const crowd = fork(join(import.meta.dirname, 'load/crowd.ts'), [node.bootstrap.split(':')[1]!, String(connections)], {
    execArgv: [],
  });
  undo.defer(() => void crowd.kill());
  const held: number[] = [];
  crowd.on('message', (count: number) => held.push(count));
  await within('the crowd comes', once(crowd, 'message'));
  const beside = await measure();
  crowd.kill();
  await once(crowd, 'exit');
  const least = Math.min(...held);
  if (least < HELD_SHARE_MIN * connections)
    throw new Error(`the crowd held only ${least} of ${connections} connections; does ulimit -n allow them?`);
  return `${least} to ${Math.max(...held)} half-open connections\n${report(before, beside, await measure())}`;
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

function report(before: Times, beside: Times, after: Times): string {
  const rows = (['record', 'login'] as const).map((what) => {
    const ratio = percentile(beside[what], 0.99) / percentile([...before[what], ...after[what]], 0.99);
    const cells = [before, beside, after].map(({ [what]: times }) => {
      const [median, p99] = [0.5, 0.99].map((part) => percentile(times, part).toFixed(2));
      return `${median} / ${p99} (${times.length})`;
    });
    return [what, ...cells, ratio.toFixed(2)];
  });
  return table(['p50 / p99 in ms (count)', 'before', 'beside', 'after', `ratio of p99, ${RATIO_MAX} at most`], rows, 1);
}
