import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { findCorruption } from '@moldau/core/lmdb';
import { SeededRandom } from '@moldau/test-kit';
import type { NodeProcess } from '../../kit/clusters/node-process.ts';
import { ProbedTopic } from '../../kit/load/probed-topic.ts';
import { until } from '../../kit/until.ts';

export type BitOutcomes = Record<'harmless' | 'repaired' | 'rejected', number>;

interface Target {
  /** Relative to the node's directory. */
  readonly file: string;
  readonly bytes: readonly number[];
}

/** Positions in an LMDB meta page. */
const META = { bytes: 168, pageBytes: 48, roots: [88, 136], transaction: 152 };
const REJECTION = /state\.mdb is corrupt: .*while all other voters run, empty .*restore the directory from a backup/;

/**
 * Starts a single node `count` times on a copy of the same directory, each time with one bit changed. Throws unless the
 * node serves exactly what it served before, or exits with a message that names the file and a remedy.
 */
export async function changeBits(node: NodeProcess, count: number, seed: number): Promise<BitOutcomes> {
  const topic = new ProbedTopic(node);
  const expected = await topic.writeHistory();
  const backup = `${node.dir}.backup`;
  cpSync(node.dir, backup, { recursive: true });
  const restore = () => {
    rmSync(node.dir, { recursive: true });
    cpSync(backup, node.dir, { recursive: true });
  };
  const checkServes = async () => {
    const found = await topic.observe();
    if (!isDeepStrictEqual(found, expected)) throw new Error(`the node serves ${JSON.stringify(found)}`);
    await topic.write(89, 91); // The first of these batches is a retry.
    await node.end();
  };
  const outcome = async (): Promise<keyof BitOutcomes> => {
    if (!(await starts(node))) return 'rejected';
    await checkServes();
    return node.output.includes('rebuilt from the log') ? 'repaired' : 'harmless';
  };
  const random = new SeededRandom(seed);
  const kinds = targetsIn(backup);
  const outcomes = { harmless: 0, repaired: 0, rejected: 0 };
  for (let i = 0; i < count; i++) {
    const targets = kinds[i % kinds.length]!;
    const { file, bytes } = targets[random.integer(targets.length)]!;
    const [byte, bit] = [bytes[random.integer(bytes.length)]!, random.integer(8)];
    restore();
    changeBit(join(node.dir, file), byte, bit);
    const result = await outcome().catch((error: Error) => {
      throw new Error(`after a change of bit ${bit} in byte ${byte} of ${file}: ${error.message}`);
    });
    if (result === 'rejected' && basename(file) !== 'state.mdb') throw new Error(`${file} was not rebuilt`);
    outcomes[result]++;
  }
  restore(); // This is the remedy for a single node.
  await node.launch().ready();
  await checkServes();
  return outcomes;
}

/** Returns false if the node rejects its `state.mdb`. Throws if it ends in any other way. */
export async function starts(node: NodeProcess): Promise<boolean> {
  node.launch();
  await until('the node is ready or has exited', async () => !node.isRunning || (await node.isReady()));
  if (node.isRunning) return true;
  const [code, signal] = (await node.exited())!;
  if (code === 2 && REJECTION.test(node.output) && !/\s{4}at /.test(node.output)) return false;
  throw new Error(`the node ended with ${signal ?? code}: ${node.output.slice(-2000)}`);
}

export function changeBit(path: string, byte: number, bit: number): void {
  const contents = readFileSync(path);
  contents[byte]! ^= 1 << bit;
  writeFileSync(path, contents);
}

/** The parts of a `state.mdb` that are in use. Most of the file is free space. */
export function stateBytes(file: Buffer): Record<'meta' | 'structure' | 'rows', number[]> {
  const pageBytes = file.readUInt32LE(META.pageBytes);
  const [first, second] = [0, pageBytes].map((at) => file.readUInt32LE(at + META.transaction));
  const newer = first! > second! ? 0 : pageBytes;
  const pages = new Set(META.roots.map((root) => file.readUInt32LE(newer + root) * pageBytes));
  const rows: number[] = [];
  findCorruption(file, (key, value) => {
    const page = key.page.byteOffset - file.byteOffset;
    pages.add(page);
    for (const byte of range(page + key.start, key.length + value.length)) rows.push(byte);
    return true;
  });
  const inRows = new Set(rows);
  const isNearData = (byte: number) => file.subarray(byte - 3, byte + 1).some((each) => each !== 0);
  const structure = [...pages].flatMap((page) => {
    const gap = [20, 22].map((bound) => page + 24 + file.readUInt16LE(page + bound));
    const isUsed = (byte: number) => (byte < gap[0]! || byte >= gap[1]!) && !inRows.has(byte) && isNearData(byte);
    return range(page, pageBytes).filter(isUsed);
  });
  return { meta: [...range(0, META.bytes), ...range(pageBytes, META.bytes)], structure, rows };
}

/** Each kind of target gets the same share of the changes. */
function targetsIn(directory: string): Target[][] {
  const whole = (file: string) => ({ file, bytes: range(0, readFileSync(join(directory, file)).length) });
  const named = (replica: string, pattern: RegExp) =>
    readdirSync(join(directory, replica))
      .filter((name) => pattern.test(name))
      .map((name) => whole(`${replica}/${name}`));
  const inUse = Object.values(stateBytes(readFileSync(join(directory, 'state.mdb'))));
  const [meta, structure, rows] = inUse.map((bytes) => [{ file: 'state.mdb', bytes }]);
  const replica = `${ProbedTopic.NAME}-0`;
  const [times, epochs] = [named(replica, /\.timeindex$/), named(replica, /epoch-checkpoint$/)];
  const others = [whole('state.mdb'), ...named('__cluster_metadata-0', /\.timeindex$|epoch-checkpoint$/)];
  return [rows!, times, epochs, meta!, structure!, times, others, structure!];
}

function range(start: number, length: number): number[] {
  return Array.from({ length }, (_, i) => start + i);
}
