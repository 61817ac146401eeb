// `npm test`: runs vitest without the slow tests and with fewer cases of each sweep, unless
// the arguments select files, test names or projects.
import { fileURLToPath } from 'node:url';
import { parseCLI } from 'vitest/node';

const given = process.argv.slice(2);
const { filter, options } = parseCLI(['vitest', 'run', ...given]);
const isSelection = filter.length > 0 || options.testNamePattern !== undefined || options.project !== undefined;
if (!isSelection) process.env.TEST_SCALE ??= '0.15';

const vitest = new URL('vitest.mjs', import.meta.resolve('vitest/package.json'));
// In place, because vitest's parser has already taken a reference to this array.
process.argv.splice(1, Infinity, fileURLToPath(vitest), 'run', ...(isSelection ? [] : ['--project=!slow*']), ...given);
await import(vitest.href);
