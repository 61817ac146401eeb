import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nodeUsage } from '../kit/clusters/node-usage.ts';
import { spread } from '../kit/statistics.ts';
import { table } from './report.ts';

const RUNS = 5;
const PACKAGES = join(import.meta.dirname, '../../packages');

/** The programs are plain JavaScript, because type stripping needs memory too. Each prints a line when it is idle. */
const WHEN_IDLE = `gc(); setTimeout(() => console.log('idle'), 1000); process.stdin.resume().on('end', process.exit);`;
const LIBRARIES = `
  const from = (name) => require('node:module').createRequire(process.argv[1] + '/' + name + '/');
  const { Client, Server, ServerCredentials, credentials } = from('rpc')('@grpc/grpc-js');
  const pino = from('server')('pino');
  pino(pino.destination('log')).info('a line');
  from('server')('lmdb').open('state').putSync('key', 'value');
  const same = (bytes) => bytes;
  const server = new Server();
  server.register('/a/b', (call, respond) => respond(null, call.request), same, same, 'unary');
  server.bindAsync('127.0.0.1:0', ServerCredentials.createInsecure(), (_, port) => {
    const client = new Client('127.0.0.1:' + port, credentials.createInsecure());
    client.makeUnaryRequest('/a/b', same, same, Buffer.of(1), (error) => { if (error) throw error; ${WHEN_IDLE} });
  });`;

/** Measures the memory that a node needs before any Moldau code runs. */
export async function measureFloor(): Promise<string> {
  const rows: string[][] = [];
  for (const [name, program] of [
    ['Node alone', WHEN_IDLE],
    ['with one gRPC call, one line of pino and one key in lmdb', LIBRARIES],
  ] as const) {
    const runs: number[] = [];
    while (runs.length < RUNS) runs.push((await residentBytes(program)) / 1e6);
    const { median, min, max } = spread(runs);
    rows.push([name, ...[median, min, max].map((megabytes) => megabytes.toFixed(1))]);
  }
  return table(['process', 'resident MB', 'lowest', 'highest'], rows, 1);
}

async function residentBytes(program: string): Promise<number> {
  const cwd = mkdtempSync(join(tmpdir(), 'moldau-bench-'));
  const args = ['--expose-gc', '--max-semi-space-size=1', '-e', program, PACKAGES];
  const child = spawn(process.execPath, args, { cwd, stdio: ['pipe', 'pipe', 'inherit'] });
  const ended = once(child, 'exit');
  try {
    await Promise.race([once(child.stdout, 'data'), ended]);
    if (child.exitCode !== null) throw new Error(`the process ended with code ${child.exitCode}`);
    return nodeUsage(child.pid!).residentBytes;
  } finally {
    child.stdin.end();
    await ended;
    rmSync(cwd, { recursive: true });
  }
}
