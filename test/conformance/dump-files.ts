import { existsSync, globSync } from 'node:fs';
import type { AdapterSession } from '../kit/clients/adapter-session.ts';

/** Matches the lines in which DumpLogSegments reports a problem. */
const problemPattern = /isvalid: false|mismatch|out of order|invalid|error|exception|could not/i;
/** A running node may replace a metadata snapshot, and delete the segments below it, before the tool has read them. */
const replacedPattern = /^java\.nio\.file\.NoSuchFileException: (.*\/__cluster_metadata-0\/.*)$/;
const LISTINGS_MAX = 5;

/** Reads the files below `dir` with Apache Kafka's DumpLogSegments. Throws if the tool reports a problem. */
export async function dumpFiles(
  session: AdapterSession,
  dir: string,
  pattern: string,
  options: readonly string[] = [],
): Promise<{ readonly files: number; readonly output: string }> {
  for (let listing = 1; ; listing++) {
    const paths = globSync(pattern, { cwd: dir }).map((path) => `${dir}/${path}`);
    if (paths.length === 0) throw new Error(`no ${pattern}`);
    const { exit, output } = await session.tool('DumpLogSegments', [...options, '--files', paths.join()]);
    const problem = output.split('\n').find((line) => problemPattern.test(line));
    if (exit === 0 && problem === undefined) return { files: paths.length, output };
    // The tool stops at a missing file, so that is the first problem only if there is no other.
    const missing = replacedPattern.exec(problem ?? '')?.[1];
    if (missing === undefined || existsSync(missing) || listing === LISTINGS_MAX)
      throw new Error(`exit ${exit}: ${problem ?? output.slice(-1000)}`);
  }
}
