import { globSync } from 'node:fs';
import type { AdapterSession } from './adapter-session.ts';

/** Matches the lines in which DumpLogSegments reports a problem. */
const complaints = /isvalid: false|mismatch|out of order|invalid|error|exception|could not/i;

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
  const complaint = output.split('\n').find((line) => complaints.test(line));
  if (exit !== 0 || complaint !== undefined) throw new Error(`exit ${exit}: ${complaint ?? output.slice(-1000)}`);
  return { files: paths.length, output };
}
