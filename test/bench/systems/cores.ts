import { readFileSync } from 'node:fs';

/** Returns the command that pins a program to the first core that this process may use, or a client to the second. */
export function onOwnCore(role: 'broker' | 'client'): string[] {
  const list = /^Cpus_allowed_list:\s+(.+)$/m.exec(readFileSync('/proc/self/status', 'utf8'))![1]!;
  const cores = list.split(',').flatMap((range) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    return last > first ? [first, first + 1] : [first];
  });
  if (cores.length < 2) throw new Error('pinning needs two cores, but this process may use only one');
  return ['taskset', '--cpu-list', String(cores[role === 'broker' ? 0 : 1])];
}
