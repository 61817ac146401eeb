import { describe, expect, test } from 'vitest';
import { findUntidy } from './tidy.ts';

/** Findings for one file, without its path and line. */
function untidy(path: string, ...lines: string[]): string[] {
  return findUntidy([{ path, text: `${lines.join('\n')}\n` }]).map((finding) => finding.replace(/^\S+ /, ''));
}

describe('each finding includes the remedy', () => {
  test('a package imports only what its manifest declares', () => {
    expect(untidy('packages/raft/src/log.ts', "import { Log } from '@moldau/storage';")).toEqual([
      'raft may not import storage; its package.json has core',
    ]);
    expect(untidy('packages/storage/src/log/log.ts', "import { type Offset } from '@moldau/core';")).toEqual([]);
    expect(untidy('packages/attic/src/log.ts')).toEqual(["package 'attic' is unknown: give it a package.json"]);
  });

  test('a test suite imports only from itself and from the kit', () => {
    const path = 'test/integration/tls/keys.test.ts';
    for (const module of ['./keys.ts', '../../kit/until.ts', '../../../packages/core/src/time.ts'])
      expect(untidy(path, `import { a } from '${module}';`)).toEqual([]);
    for (const module of ['../cli/moldau.ts', '../../chaos/scenario.ts'])
      expect(untidy(path, `import { a } from '${module}';`)).toEqual([
        `${module} belongs to another suite: move it to test/kit`,
      ]);
  });

  test('a test has no time limit of its own', () => {
    for (const code of ['}, 60_000);', 'expect.poll(read, { timeout: 5000 })', 'vi.setConfig({ testTimeout })'])
      expect(untidy('test/a.test.ts', code)).toEqual(['a time limit of its own: omit it, or use WAIT of the test kit']);
    expect(untidy('test/a.test.ts', 'spawn(program, { timeout: WAIT.timeout })')).toEqual([]);
  });

  test('secrets are compared in constant time', () => {
    const path = 'packages/security/src/login.ts';
    for (const code of [
      'proof === wanted',
      'given !== user.password',
      'storedKey.equals(key)',
      'text === listed.reveal()',
    ])
      expect(untidy(path, `const fits = ${code};`), code).toEqual([
        'the duration of this comparison leaks a secret: use isSameSecret',
      ]);
    for (const code of ['password === undefined', "password !== ''", 'proof.length === 32', 'size === proof.length'])
      expect(untidy(path, `const fits = ${code};`), code).toEqual([]);
  });

  test('a list of unknown length is not spread into a call', () => {
    const path = 'packages/storage/src/log/log.ts';
    for (const code of ['Math.max(0, ...times)', 'all.push(...batch.map((r) => r))', 'join(\n  ...outcomes,\n)'])
      expect(untidy(path, `${code};`), code).toEqual([expect.stringContaining('use pushAll, maxOf, minOf or a loop')]);
    for (const code of [
      'sort([...times], { ...options });',
      'const call = (...args) => work(...args);',
      'between(...DELAY_MS);',
      'Math.min(...voters); // bounded: one for each voter',
    ])
      expect(untidy(path, code), code).toEqual([]);
  });

  test('an object literal is not spread into another', () => {
    expect(untidy('test/a.test.ts', 'send({', '  ...{ topic, partition },', '});')).toEqual([
      expect.stringContaining('list its properties instead'),
    ]);
  });

  test('an Error is not spread into a log line', () => {
    const path = 'packages/storage/src/log/log.ts';
    expect(untidy(path, "this.#logger.warn('failed', {", '  topic,', '  ...error,', '});')).toEqual([
      'a spread Error loses its message: log ...errorFields(error)',
    ]);
    expect(untidy(path, "logger.warn('failed', { ...errorFields(error) });", 'reply({ ...error });')).toEqual([]);
  });

  test('the page of the console imports shapes and stats only, and reads no text as markup', () => {
    const path = 'packages/console/web/pages/topics.tsx';
    expect(untidy(path, "import { h } from 'preact';", "import type { A } from '../../src/shapes/index.ts';")).toEqual(
      [],
    );
    expect(untidy(path, "import { guard } from '../../src/guard.ts';")).toEqual([
      'the page may not import ../../src/guard.ts; allowed are shapes and stats',
    ]);
    expect(untidy(path, '<p dangerouslySetInnerHTML={name} />;')).toEqual([
      'dangerouslySetInnerHTML parses text as HTML: pass the text as a child',
    ]);
  });

  test('files do not import each other in a cycle, not even types', () => {
    const files = [
      { path: 'packages/core/src/a.ts', text: "import type { B } from './b.ts';\n" },
      { path: 'packages/core/src/b.ts', text: "import { c } from './deep/c.ts';\n" },
      { path: 'packages/core/src/deep/c.ts', text: "export { a } from '../a.ts';\n" },
      { path: 'packages/core/src/user.ts', text: "import { a } from './a.ts';\n" },
    ];
    expect(findUntidy(files)).toEqual([
      'packages/core/src/a.ts: in an import cycle with packages/core/src/b.ts, packages/core/src/deep/c.ts: ' +
        'move the shared code to its own file',
    ]);
    expect(findUntidy(files.slice(1))).toEqual([]);
  });

  test('a subpath export that does I/O is used under io/ only', () => {
    const line = "import { GrpcTransport } from '@moldau/rpc/grpc';";
    expect(untidy('packages/server/src/node.ts', line)).toEqual([
      '@moldau/rpc/grpc does I/O: import it under io/ and pass in what it gives',
    ]);
    expect(untidy('packages/server/src/io/ports.ts', line)).toEqual([]);
  });

  test('outside io/ no code uses the clock, random numbers, files or the process', () => {
    expect(untidy('packages/broker/src/fetch.ts', "import { readFile } from 'node:fs';")).toEqual([
      'node:fs outside io/: declare a port in core/ports.ts, or use the one there is',
    ]);
    expect(untidy('packages/broker/src/fetch.ts', "import { randomBytes } from 'node:crypto';")).toHaveLength(1);
    expect(untidy('packages/broker/src/fetch.ts', "import { Worker } from 'node:worker_threads';")).toHaveLength(1);
    expect(untidy('packages/broker/src/fetch.ts', 'const now = Date.now();')).toEqual([
      'Date.now outside io/: take the time from the Clock port',
    ]);
    const allowed = [
      "import { createHash } from 'node:crypto';",
      "// Date.now() and 'setTimeout' in words",
      "const a = 'Math.random';",
    ];
    expect(untidy('packages/broker/src/fetch.ts', ...allowed)).toEqual([]);
    expect(untidy('packages/broker/src/fetch.test.ts', 'setTimeout(done, 1);')).toEqual([]);
  });

  test('files and functions have a length limit, but data tables do not', () => {
    const many = (line: string) => Array.from({ length: 501 }, () => line);
    expect(untidy('packages/core/src/a.ts', ...many('let a = 1;'))).toEqual([
      '501 lines; at most 500: split it by job',
    ]);
    expect(untidy('packages/core/src/a.ts', 'export const a = {', ...many("  'b.c': 1,"), '} as const;')).toEqual([]);
    const body = many('    work();').slice(0, 60);
    expect(untidy('packages/core/src/a.ts', 'class A {', '  run(): void {', ...body, '  }', '}')).toEqual([
      'a function of 62 lines; at most 60: extract its steps into functions',
    ]);
    expect(untidy('packages/core/src/a.ts', 'class A {', '  run(): void {', ...body.slice(2), '  }', '}')).toEqual([]);
  });

  test('a file is named after its class', () => {
    expect(untidy('packages/core/src/utils.ts')).toEqual(["'utils.ts' is too vague: name it after its contents"]);
    expect(untidy('packages/core/src/timeIndex.ts')).toEqual(['write file names in kebab-case']);
    expect(untidy('packages/core/src/index-file.ts', 'export class TimeIndex {}')).toEqual([
      'holds class TimeIndex: name the file after it',
    ]);
    expect(untidy('packages/core/src/time-index.ts', 'export class TimeIndex {}')).toEqual([]);
  });

  test('the simulator has no broker of its own', () => {
    const lines = [
      "import type { FetchRequest } from '@moldau/raft';",
      'class Leader {',
      '  fetch(request: FetchRequest): void {}',
      '}',
    ];
    expect(untidy('packages/simulator/src/leader.ts', ...lines)).toEqual([
      'a class that handles FetchRequest: the simulator runs the shipped node, build that one with other ports',
    ]);
  });
});

test('only tests and test support may import test support', () => {
  const text = "import { FakeMachine } from '../testing/fake-machine.ts';";
  expect(untidy('packages/storage/src/log/log.ts', text)).toEqual([expect.stringContaining('is test support')]);
  expect(untidy('packages/storage/src/log/log.test.ts', text)).toEqual([]);
  expect(untidy('packages/storage/src/testing/sample-log.ts', text)).toEqual([]);
  const kit = "import { VirtualTime } from '@moldau/test-kit';";
  expect(untidy('packages/raft/src/raft-node.ts', kit)).toEqual([expect.stringContaining('is test support')]);
  expect(untidy('packages/raft/src/raft-node.test.ts', kit)).toEqual([]);
  const acrossPackages = "import { FakeMachine } from '@moldau/storage/testing';";
  expect(untidy('packages/broker/src/broker.ts', acrossPackages)).toEqual([expect.stringContaining('is test support')]);
});
