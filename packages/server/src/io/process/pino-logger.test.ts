import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdtempSync, openSync, rmSync, watch } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { WAIT } from '@moldau/test-kit';
import { expect, test } from 'vitest';

const loggerModule = JSON.stringify(new URL('pino-logger.ts', import.meta.url).href);

test('a full disk drops log lines, and does not stop the node', () => {
  const full = openSync('/dev/full', 'w');
  const program = `
    const { pinoLogger } = await import(${loggerModule});
    const logger = await pinoLogger({ level: 'info', pretty: false });
    for (let line = 0; line < 3; line++) {
      logger.info('this line is dropped');
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
    console.error('alive');`;
  const node = spawnSync(process.execPath, ['--input-type=module', '-e', program], {
    stdio: ['ignore', full, 'pipe'],
    timeout: WAIT.timeout,
  });
  closeSync(full);
  expect(node.stderr.toString()).toBe('alive\n');
});

test('no level holds back a line of the audit log', () => {
  const program = `
    const { pinoLogger } = await import(${loggerModule});
    const { AuditLog } = await import(${JSON.stringify(new URL('../../../../security/src/authorization/audit-log.ts', import.meta.url).href)});
    for (const level of ['error', 'silent']) {
      const logger = await pinoLogger({ level, pretty: false });
      const audit = new AuditLog('denied', { logger, clock: { now: () => 0, wall: () => 0 } });
      audit.authenticationFailed({ user: level, address: '127.0.0.1:1', listener: 'A', mechanism: 'PLAIN', reason: 'wrong' });
      logger.info('held back');
    }`;
  const { stdout } = spawnSync(process.execPath, ['--input-type=module', '-e', program], { timeout: WAIT.timeout });
  const lines = String(stdout).trim().split('\n');
  expect(lines.map((line) => JSON.parse(line))).toMatchObject([
    { level: 30, logger: 'kafka.authorizer.logger', msg: expect.stringContaining('User:error is Denied login') },
    { msg: expect.stringContaining('User:silent is Denied login') },
  ]);
});

/** `script` runs a command on a terminal of its own; what it prints is what the terminal shows. */
const hasScript = spawnSync('script', ['--version']).status === 0;

test.skipIf(!hasScript)('a terminal that is not read, as after Ctrl-S, takes log lines, not the node', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'moldau-terminal-'));
  const program = `
    const { writeFileSync } = await import('node:fs');
    const { pinoLogger } = await import(${loggerModule});
    const logger = await pinoLogger({ level: 'info', pretty: true });
    for (let line = 0; line < 5000; line++) logger.info('the terminal has room for a few hundred of these');
    writeFileSync(${JSON.stringify(join(folder, 'alive'))}, '');`;
  const command = `'${process.execPath}' --input-type=module -e "$PROGRAM"`;
  const env = { ...process.env, PROGRAM: program };
  const terminal = spawn('script', ['-qec', command, '/dev/null'], { env, stdio: ['ignore', 'pipe', 'ignore'] });
  const change = watch(folder);
  if (!existsSync(join(folder, 'alive'))) await once(change, 'change');
  change.close();
  terminal.stdout.resume();
  await once(terminal, 'close');
  rmSync(folder, { recursive: true });
});
