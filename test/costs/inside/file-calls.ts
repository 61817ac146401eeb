import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import type { CopyCounter } from './copy-counter.ts';
import type { IdleDetector } from './idle-detector.ts';
import { intercept } from './intercept.ts';
import type { Tally } from './tally.ts';

/** These functions consist of further calls, so queueing their callbacks ahead of those would deadlock. */
const COMPOSITE_CALLS = new Set(['writeFile', 'appendFile']);

/** Counts every call of `node:fs` by name, and lets `idle` decide when thread-pool callbacks run. */
export function watchFileCalls(calls: Tally, copies: CopyCounter, idle: IdleDetector): void {
  for (const name of functionsOf(fs.promises))
    intercept(fs.promises, name, (call) => {
      calls.add(name);
      return call();
    });
  for (const name of functionsOf(fs))
    intercept(fs, name, (call, args) => {
      calls.add(name);
      if (/^writev?(?:Sync)?$/.test(name)) copies.written('a file', [args[1]].flat());
      const read = (bytes: number) => {
        if (/^read(?:Sync)?$/.test(name)) copies.readFromFile(args[1].subarray(args[2], args[2] + bytes));
      };
      const done = args.at(-1);
      if (typeof done === 'function' && !COMPOSITE_CALLS.has(name))
        args[args.length - 1] = idle.inOrder((error: unknown, ...results: [number]) => {
          if (!error) read(results[0]);
          done(error, ...results);
        });
      const result = call();
      if (typeof result === 'number') read(result);
      return result;
    });
  syncBuiltinESMExports();
}

function functionsOf(module: object): string[] {
  return Object.keys(module).filter((name) => /^[a-z]/.test(name) && typeof Reflect.get(module, name) === 'function');
}
