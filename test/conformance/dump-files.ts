import { globSync } from 'node:fs';
import type { AdapterSession } from '../kit/clients/adapter-session.ts';

/** Matches the lines in which DumpLogSegments reports a problem. */
const problemPattern = /isvalid: false|mismatch|out of order|invalid|error|exception|could not/i;

/** Reads the files below `dir` with Apache Kafka's DumpLogSegments. Throws if the tool reports a problem. */
export async function dumpFiles(
  session: AdapterSession,
  dir: string,
  pattern: string,
  options: readonly string[] = [],
): Promise<{ readonly files: number; readonly output: string }> {
  const paths = globSync(pattern, { cwd: dir }).map((path) => `${dir}/${path}`);
  if (paths.length === 0) throw new Error(`no ${pattern}`);
  const { exit, output } = await session.tool('DumpLogSegments', [...options, '--files', paths.join()]);
  const problem = output.split('\n').find((line) => problemPattern.test(line));
  if (exit !== 0 || problem !== undefined) throw new Error(`exit ${exit}: ${problem ?? output.slice(-1000)}`);
  return { files: paths.length, output };
}
