import { createRequire } from 'node:module';
import { expect, test, vi } from 'vitest';
import { type Logger, startCluster } from './index.ts';

/** The copy that the nodes depend on. */
const pino: (options: object, destination: { write(line: string): void }) => Logger = createRequire(
  new URL('../../server/package.json', import.meta.url),
)('pino');

test('a pino logger receives the fields of each line', async () => {
  const lines: Record<string, unknown>[] = [];
  const logger = pino({ base: null, timestamp: false }, { write: (line) => void lines.push(JSON.parse(line)) });
  await using cluster = await startCluster({ brokers: 1, logger });
  const listening = lines.find(({ msg }) => msg === 'listening');
  expect(listening).toMatchObject({ node: 1 });
  expect(JSON.stringify(listening)).toContain(cluster.bootstrap.split(':')[1]);
});

test('a logger without child, such as console, receives the message and then the fields', async () => {
  const log = vi.fn();
  await using _ = await startCluster({ brokers: 1, logger: { debug: log, info: log, warn: log, error: log } });
  expect(log).toHaveBeenCalledWith('listening', expect.objectContaining({ node: 1 }));
});
