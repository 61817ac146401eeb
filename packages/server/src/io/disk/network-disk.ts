import { statfs } from 'node:fs/promises';

/** Keyed by the magic number that Linux reports in `statfs`. */
const networks: ReadonlyMap<number, string> = new Map([
  [0x6969, 'NFS'],
  [0x517b, 'SMB'],
  [0xfe534d42, 'SMB'],
  [0xff534d42, 'SMB'],
  [0x5346414f, 'AFS'],
]);

/** Returns the name of a directory's network file system, or undefined if it is local or unknown. */
export async function networkFileSystemOf(
  directory: string,
  read: typeof statfs = statfs,
): Promise<string | undefined> {
  const { type } = await read(directory);
  return networks.get(type >>> 0);
}
