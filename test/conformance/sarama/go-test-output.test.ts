import { expect, test } from 'vitest';
import { parseGoTestOutput } from './go-test-output.ts';

test('each test gets its own outcome and lines, and a subtest does not decide for its parent', () => {
  const output = `=== RUN   TestA
=== PAUSE TestA
=== RUN   TestB
    b_test.go:1: needs Docker
--- SKIP: TestB (0.00s)
=== RUN   TestC
=== CONT  TestA
=== RUN   TestA/one
=== NAME  TestC
    c_test.go:3: waiting
=== NAME  TestA/two
    a_test.go:2: want 10, got 4
--- FAIL: TestA (0.10s)
    --- FAIL: TestA/two (0.05s)
    --- PASS: TestA/one (0.05s)
panic: test timed out
`;
  expect(Object.fromEntries(parseGoTestOutput(output))).toEqual({
    TestA: { outcome: 'FAIL', lines: ['a_test.go:2: want 10, got 4'] },
    TestB: { outcome: 'SKIP', lines: ['b_test.go:1: needs Docker'] },
    TestC: { lines: ['c_test.go:3: waiting'] },
  });
});
