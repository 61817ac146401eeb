// The registry's worker with tasks that misbehave on demand. A task's schema is `BEHAVIOR [FILE]`. With a file, the
// task misbehaves only the first time.
import { existsSync, writeFileSync } from 'node:fs';
import { serveSchemaTasks } from '../../../packages/server/src/io/registry/serve-schema-tasks.ts';

const behaviors: Record<string, () => unknown> = {
  spin: () => /^(a+)+$/.test(`${'a'.repeat(99)}b`),
  grow: () => Array.from({ length: 100 }, () => new Array(2 ** 22).fill(0)),
  starve: () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0),
  pause: () => process.kill(process.pid, 'SIGSTOP'),
  die: () => process.kill(process.pid, 'SIGKILL'),
};

serveSchemaTasks((task) => {
  const [behavior = '', file] = 'source' in task ? task.source.schema.split(/ (.*)/) : [];
  if (file === undefined || !existsSync(file)) {
    if (file !== undefined) writeFileSync(file, '');
    behaviors[behavior]?.();
  }
  return { differences: [] };
});
