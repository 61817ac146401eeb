// `npm test`: runs vitest without the slow tests, unless the arguments select files, test names or projects.
import { fileURLToPath } from 'node:url';
import { parseCLI } from 'vitest/node';

const given = process.argv.slice(2);
const { filter, options } = parseCLI(['vitest', 'run', ...given]);
const isSelection = filter.length > 0 || options.testNamePattern !== undefined || options.project !== undefined;

const vitest = new URL('vitest.mjs', import.meta.resolve('vitest/package.json'));
process.argv = [process.execPath, fileURLToPath(vitest), 'run', ...given, ...(isSelection ? [] : ['--project=!slow'])];
await import(vitest.href);
