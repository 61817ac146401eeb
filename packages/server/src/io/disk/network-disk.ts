import { statfs } from 'node:fs/promises';

/** By the numbers under which Linux knows them. */
const networks: ReadonlyMap<number, string> = new Map([
  [0x6969, 'NFS'],
  [0x517b, 'SMB'],
  [0xfe534d42, 'SMB'],
  [0xff534d42, 'SMB'],
  [0x5346414f, 'AFS'],
]);

/** The network through which a directory is reached; undefined for a disk of this machine, or an unknown one. */
export async function networkOf(directory: string, read: typeof statfs = statfs): Promise<string | undefined> {
  const { type } = await read(directory);
  return networks.get(type >>> 0);
}
