import type { FileSystem, Offset } from '@moldau/core';
import { crc32c } from '@moldau/records';
import { EPOCHS_CHECKSUM_FILE, EPOCHS_FILE, fileName, type SegmentKind } from './segment-files.ts';

const CHECKSUM_BYTES = 4;

/**
 * Files in Kafka's formats that have no checksum, and a file of Moldau's with a CRC-32C for each. They do not match after
 * corruption, after a crash between the writes, or after an older version has replaced a file. The caller then rebuilds
 * them from the log (S7).
 */
export class CheckedFiles {
  readonly #files: FileSystem;
  readonly #paths: readonly string[];
  readonly #checksumPath: string;

  constructor(files: FileSystem, paths: readonly string[], checksumPath: string) {
    this.#files = files;
    this.#paths = paths;
    this.#checksumPath = checksumPath;
  }

  /** Each file is replaced atomically. They are durable once the caller has flushed the directory. */
  async write(contents: readonly Buffer[]): Promise<void> {
    await this.writeChecksums(contents);
    for (const [i, path] of this.#paths.entries()) await this.#files.replaceFile(path, contents[i]!, true);
  }

  writeChecksums(contents: readonly Buffer[]): Promise<void> {
    return this.#files.replaceFile(this.#checksumPath, checksumsOf(contents), true);
  }

  /**
   * Returns undefined if a file is missing or does not match its checksum. `isChecked` is false if there are no
   * checksums, as in the directory of an older version.
   */
  async read(): Promise<{ readonly contents: readonly Buffer[]; readonly isChecked: boolean } | undefined> {
    const paths = [this.#checksumPath, ...this.#paths];
    const [checksums, ...contents] = await Promise.all(paths.map((path) => this.#files.readFile(path)));
    if (!contents.every((each) => each !== undefined)) return undefined;
    if (checksums !== undefined && !checksums.equals(checksumsOf(contents))) return undefined;
    return { contents, isChecked: checksums !== undefined };
  }
}

export function checksumsOf(contents: readonly Buffer[]): Buffer {
  const checksums = Buffer.alloc(contents.length * CHECKSUM_BYTES);
  for (const [i, each] of contents.entries()) checksums.writeUInt32BE(crc32c(each), i * CHECKSUM_BYTES);
  return checksums;
}

/** The offset index and the time index. `suffix` is appended to the names while compaction writes the segment. */
export function indexFiles(files: FileSystem, path: string, baseOffset: Offset, suffix = ''): CheckedFiles {
  const pathOf = (kind: SegmentKind) => `${path}/${fileName(baseOffset, kind)}${suffix}`;
  return new CheckedFiles(files, [pathOf('index'), pathOf('timeindex')], pathOf('indexcheck'));
}

export function epochFiles(files: FileSystem, path: string): CheckedFiles {
  return new CheckedFiles(files, [`${path}/${EPOCHS_FILE}`], `${path}/${EPOCHS_CHECKSUM_FILE}`);
}
