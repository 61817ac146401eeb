import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import type { CopyCounter } from './copy-counter.ts';
import { intercept } from './intercept.ts';
import type { Rest } from './rest.ts';
import type { Tally } from './tally.ts';

/** They end after calls that begin later, so they must not wait in front of those. */
const MADE_OF_CALLS = new Set(['writeFile', 'appendFile']);

/** Counts every call of `node:fs` by its name, and lets `rest` decide when those in the thread pool are told to be done. */
export function watchFileCalls(calls: Tally, copies: CopyCounter, rest: Rest): void {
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
      if (typeof done === 'function' && !MADE_OF_CALLS.has(name))
        args[args.length - 1] = rest.inOrder((error: unknown, ...results: [number]) => {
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
