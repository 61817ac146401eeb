// A worker in a process of its own. It prints `start VALUE ATTEMPT` for each job, and `done VALUE` when its handler returns.
// The value `poison` kills the process, and a value that begins with `hang` never finishes.
//
//   node worker.ts BOOTSTRAP GROUP CONCURRENCY [JOB_MS]
import { writeSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@moldau/client';

const [bootstrap, group, concurrency, jobMs = '0'] = process.argv.slice(2) as [string, string, string, string?];

/** A line must be out before the process is killed. The pipe may be full, because it does not block. */
function print(line: string): void {
  for (;;)
    try {
      return void writeSync(1, `${line}\n`);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
    }
}

const client = await connect({ bootstrap });
process.on('SIGTERM', () => void client.close().then(() => process.exit(0)));
await client.queue({ group, topics: [group] }).run({
  concurrency: Number(concurrency),
  handle: async ({ value }, { attempt }) => {
    print(`start ${value} ${attempt}`);
    if (String(value) === 'poison') process.kill(process.pid, 'SIGKILL');
    if (String(value).startsWith('hang')) await new Promise(() => {});
    await sleep(Number(jobMs));
    print(`done ${value}`);
  },
});
