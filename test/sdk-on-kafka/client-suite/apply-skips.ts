// Runs before each file of test/integration/client. It fails the file if the list names a file or a test that is gone.
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { beforeEach, expect, type RunnerTask } from 'vitest';
import { skips, type Target } from './skipped-tests.ts';

const target = process.env.CLIENT_SUITE_TARGET as Target;

const titlesOf = (task: RunnerTask): string[] => (task.type === 'test' ? [task.name] : task.tasks.flatMap(titlesOf));

beforeEach(({ task, skip }) => {
  const path = task.file.filepath;
  const own = skips.filter(({ file }) => file === basename(path));
  const titles = titlesOf(task.file);
  const stale = [
    ...skips.map(({ file }) => file).filter((file) => !existsSync(join(dirname(path), file))),
    ...own.flatMap(({ tests = [] }) => tests).filter((title) => !titles.includes(title)),
  ];
  expect(stale, 'stale entries in skipped-tests.ts').toEqual([]);
  const entry = own.find(({ on, tests }) => on.includes(target) && tests?.includes(task.name));
  if (entry !== undefined) skip(entry.reason);
});
