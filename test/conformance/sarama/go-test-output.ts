export interface GoTestResult {
  /** Undefined where the program ended before the test did. */
  outcome?: 'PASS' | 'FAIL' | 'SKIP';
  /** What the test and its subtests have logged. */
  readonly lines: string[];
}

/** Reads the output of `go test -v`, in which parallel tests alternate. The keys are the names of the top-level tests. */
export function parseGoTestOutput(output: string): Map<string, GoTestResult> {
  const results = new Map<string, GoTestResult>();
  const resultOf = (name: string) => results.get(name) ?? results.set(name, { lines: [] }).get(name)!;
  let current: GoTestResult | undefined;
  for (const line of output.split('\n')) {
    const [, running] = /^=== (?:RUN|CONT|NAME) +(\w+)/.exec(line) ?? [];
    const [, outcome, finished] = /^--- (PASS|FAIL|SKIP): (\w+) /.exec(line) ?? [];
    if (running !== undefined) current = resultOf(running);
    else if (finished !== undefined) resultOf(finished).outcome = outcome as 'PASS' | 'FAIL' | 'SKIP';
    else if (/^ +(?! |--- )/.test(line)) current?.lines.push(line.trim());
  }
  return results;
}
