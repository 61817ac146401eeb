import { registerHooks } from 'node:module';
import { type Edit, mutate } from '../mutant.ts';

/** Applies the edits to every module that this thread loads from now on. No file changes. */
export function installEdits(edits: readonly Edit[]): void {
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context);
      const here = edits.filter(({ file }) => url.endsWith(`/packages/${file}`));
      if (here.length === 0) return loaded;
      return { ...loaded, source: here.reduce(mutate, String(loaded.source)) };
    },
  });
}
