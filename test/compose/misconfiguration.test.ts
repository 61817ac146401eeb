// Common mistakes with volumes and addresses. Each produces one line with the cause and the remedy.
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { WAIT } from '@moldau/test-kit';
import { afterEach, expect, test, vi } from 'vitest';
import { docker } from './compose-project.ts';

const image = 'moldau/moldau:dev';
const name = `moldau-${randomUUID()}`;

afterEach(() => {
  spawnSync('docker', ['rm', '--force', '--volumes', name]);
  spawnSync('docker', ['volume', 'rm', name]);
});

/** Runs a container until it exits. */
function run(...args: string[]): { readonly code: number | null; readonly output: string } {
  const { status, stdout, stderr } = spawnSync('docker', ['run', '--rm', ...args], { encoding: 'utf8' });
  return { code: status, output: stdout + stderr };
}

/** Starts a container and waits until its node is ready. */
async function start(...args: string[]): Promise<void> {
  docker('run', '--detach', '--name', name, ...args, image);
  await vi.waitUntil(() => spawnSync('docker', ['exec', name, 'node', 'lib/ask-readiness.js']).status === 0, WAIT);
}

test('a read-only volume', () => {
  expect(run('--volume', `${name}:/var/lib/kafka/data:ro`, image)).toEqual({
    code: 2,
    output:
      '/var/lib/kafka/data is on a file system that is read-only; mount it for writing, or name another directory (log.dirs)\n',
  });
});

test('the volume of another node', async () => {
  await start('--volume', `${name}:/var/lib/kafka/data`);
  docker('rm', '--force', '--volumes', name);
  expect(run('--volume', `${name}:/var/lib/kafka/data`, '--env', 'KAFKA_NODE_ID=2', image)).toEqual({
    code: 2,
    output:
      '/var/lib/kafka/data holds the data of node 1, not of node 2; give this node a directory of its own (log.dirs), or its previous id\n',
  });
});

test('a volume that Apache Kafka wrote', () => {
  const files = 'cd /var/lib/kafka/data && mkdir __cluster_metadata-0 orders-0 && echo node.id=1 > meta.properties';
  expect(run('--volume', `${name}:/var/lib/kafka/data`, image, 'sh', '-c', files).code).toBe(0);
  expect(run('--volume', `${name}:/var/lib/kafka/data`, image)).toEqual({
    code: 2,
    output:
      '/var/lib/kafka/data holds the data of Apache Kafka, which Moldau cannot use; name another directory (log.dirs)\n',
  });
  const left = run('--volume', `${name}:/var/lib/kafka/data`, image, 'ls', '/var/lib/kafka/data');
  expect(left.output).toBe('__cluster_metadata-0\nmeta.properties\norders-0\n');
});

test('an unreachable advertised address', async () => {
  await start('--env', 'KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://localhost:1');
  docker('exec', name, 'moldau', 'topics', 'create', 'river');
  const { status, stderr } = spawnSync('docker', ['exec', name, 'moldau', 'consume', 'river'], { encoding: 'utf8' });
  expect([status, stderr]).toEqual([
    1,
    "moldau: 127.0.0.1:9092 responds, but the advertised address localhost:1 is unreachable (ECONNREFUSED); set each broker's advertised.listeners to an address that clients can reach\n",
  ]);
});
