import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const storageTool = fileURLToPath(new URL('../../../deploy/root/opt/kafka/bin/kafka-storage.sh', import.meta.url));

test("the image's kafka-storage.sh reports that --add-scram creates no user, without the password", () => {
  const format = (...words: string[]) => spawnSync('sh', [storageTool, 'format', ...words], { encoding: 'utf8' });
  const { status, stdout, stderr } = format('--add-scram', 'SCRAM-SHA-512=[name=ana,password=a-secret]');
  expect([status, stderr]).toEqual([0, expect.stringContaining('MOLDAU_ADD_SCRAM')]);
  expect(stdout + stderr).not.toContain('a-secret');
  expect(format('--standalone').stderr).toBe('');
});
