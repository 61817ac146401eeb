import { globSync, readdirSync } from 'node:fs';
import { basename, dirname, extname } from 'node:path';
import type { AdapterSession } from '../kit/clients/adapter-session.ts';

/** Matches the lines in which DumpLogSegments reports a problem. */
const problemPattern = /isvalid: false|mismatch|out of order|invalid|error|exception|could not/i;
const missingMetadataPattern = /^java\.nio\.file\.NoSuchFileException: (.*\/__cluster_metadata-0\/.*)$/;
const LISTINGS_MAX = 5;

/** Reads the files below `dir` with Apache Kafka's DumpLogSegments. Throws if the tool reports a problem. */
export async function dumpFiles(
  session: Pick<AdapterSession, 'tool'>,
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
    const missing = missingMetadataPattern.exec(problem ?? '')?.[1];
    if (missing === undefined || !isReplacedBySnapshot(missing) || listing === LISTINGS_MAX)
      throw new Error(`exit ${exit}: ${problem ?? output.slice(-1000)}`);
  }
}

/**
 * A running node may write a metadata snapshot before the tool has read the listed files. It then deletes the older
 * snapshots, and the segments whose records are all in the new one. No other file may vanish.
 */
function isReplacedBySnapshot(path: string): boolean {
  const names = readdirSync(dirname(path));
  const offsetsOf = (extension: string) => names.filter((name) => extname(name) === extension).map(offsetIn);
  const [offset, snapshotEnd] = [offsetIn(basename(path)), Math.max(...offsetsOf('.checkpoint'))];
  if (names.includes(basename(path)) || offset >= snapshotEnd) return false;
  if (extname(path) === '.checkpoint') return true;
  // The node may not have created the next segment yet, if it has downloaded the snapshot.
  const later = offsetsOf('.log').filter((baseOffset) => baseOffset > offset);
  return later.length === 0 || Math.min(...later) <= snapshotEnd;
}

/** A segment's name begins with its base offset, and a snapshot's with its end offset. */
function offsetIn(name: string): number {
  return Number.parseInt(name, 10);
}
