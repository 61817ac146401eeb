import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { WAIT } from '@moldau/test-kit';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { debianPackage } from '../kit/installation.ts';
import { docker } from './compose-project.ts';

const name = `moldau-${randomUUID()}`;
/** Testcontainers and other tools wait for this line in Kafka's log. */
const STARTED = 'Transitioning from RECOVERY to RUNNING';
const bootstrap = '127.0.0.1:31392';

beforeAll(async () => {
  await debianPackage('kcat', 'kcat', '-V');
  docker('run', '--detach', '--read-only', '--name', name, '--publish', `${bootstrap}:9092`, 'moldau/moldau:dev');
});
afterAll(() => docker('rm', '--force', '--volumes', name));

test('a node with default settings and a read-only root file system serves a consumer group', async () => {
  await vi.waitUntil(() => docker('logs', name).includes(STARTED), WAIT);
  expect(docker('exec', name, 'id', '-un')).toBe('node');
  docker('exec', name, '/opt/kafka/bin/kafka-topics.sh', '--create', '--topic', 'river');
  execFileSync('kcat', ['-P', '-b', bootstrap, '-t', 'river'], { input: 'drop\n' });
  const group = ['-b', bootstrap, '-X', 'auto.offset.reset=earliest', '-c', '1', '-q', '-G', 'fishers', 'river'];
  expect(execFileSync('kcat', group, { encoding: 'utf8' })).toBe('drop\n');
});
