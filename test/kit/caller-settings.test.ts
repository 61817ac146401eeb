import { expect, test } from 'vitest';
import { runProgram } from './run-program.ts';

const settings = { KAFKA_JARS: '/jars', KAFKA_NUM_PARTITIONS: '7', MOLDAU_PROTOCOL: 'kafka', CLUSTER_ID: 'A' };
const others = { MOLDAU_FRESH_SEED: '5', MOLDAU_CONSOLE: 'whole', MY_KAFKA_HOME: '/kafka' };

test.each([
  ['vitest', `await import('../../vitest.config.ts')`],
  ['a suite with its own command', `(await import('./command-line.ts')).commandLine('suite', {})`],
])("%s ignores the caller's settings, and keeps the variables that select tests", async (_, start) => {
  const env = { ...settings, ...others };
  const print = `console.log(JSON.stringify(process.env, ${JSON.stringify(Object.keys(env))}))`;
  const words = ['--input-type=module', '--eval', `${start}; ${print}`];
  const output = await runProgram(process.execPath, words, { cwd: import.meta.dirname, env });
  expect(JSON.parse(String(output))).toEqual(others);
});
