import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

const moduleUrl = (name: string) => JSON.stringify(new URL(name, import.meta.url).href);

test('the measurements of the memory survive a time without file descriptors', () => {
  const program = `
    import { openSync } from 'node:fs';
    import { memoryUsage } from ${moduleUrl('memory-usage.ts')};
    import { reclaimMemory } from ${moduleUrl('reclaim-memory.ts')};
    import { defaultConfiguration } from '@moldau/core';
    reclaimMemory(defaultConfiguration());
    try {
      for (;;) openSync('/dev/null');
    } catch {}
    setTimeout(() => console.log(memoryUsage().rss > 0), 300);`;
  const command = ['-c', 'ulimit -n 256; exec "$0" --input-type=module -e "$1"', process.execPath, program];
  const { stdout, stderr } = spawnSync('sh', command, { cwd: import.meta.dirname, encoding: 'utf8' });
  expect([stdout, stderr]).toEqual(['true\n', '']);
});
