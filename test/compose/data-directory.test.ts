import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { WAIT } from '@moldau/test-kit';
import { afterAll, expect, test, vi } from 'vitest';

const name = `moldau-${randomUUID()}`;

function docker(args: readonly string[], input = ''): string {
  const { status, stdout, stderr } = spawnSync('docker', args, { input, encoding: 'utf8' });
  if (status !== 0) throw new Error(`docker ${args.join(' ')}: ${stderr}`);
  return stdout;
}

const moldau = (line: string, input?: string) => docker(['exec', '-i', name, 'moldau', ...line.split(' ')], input);

async function start(): Promise<void> {
  const data = ['--volume', `${name}:/data`, '--env', 'KAFKA_LOG_DIRS=/data'];
  docker(['run', '--detach', '--name', name, ...data, 'moldau/moldau:dev']);
  const healthCheck = ['exec', name, 'node', '/opt/moldau/packages/server/src/io/ask-readiness.ts'];
  await vi.waitUntil(() => spawnSync('docker', healthCheck).status === 0, WAIT);
}

/** Removes the container and its anonymous volumes. */
const remove = () => docker(['rm', '--force', '--volumes', name]);

afterAll(() => {
  remove();
  docker(['volume', 'rm', name]);
});

test('KAFKA_LOG_DIRS overrides the image default, so records in that volume survive the container', async () => {
  await start();
  moldau('topics create river');
  moldau('produce river', 'drop\n');
  remove();
  await start();
  expect(moldau('consume river --from-beginning --max-messages 1')).toBe('drop\n');
});
