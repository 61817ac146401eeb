import { hash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Cluster, connect } from '@moldau/client';
import { expect, onTestFinished, test } from 'vitest';
import { serverProgram } from '../../packages/cli/src/cluster/server-program.ts';
import { unpackFormerVersion } from '../kit/clusters/former-version.ts';
import type { NodeSettings } from '../kit/clusters/node-process.ts';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { journalBytes, journalFiles } from '../kit/journal-files.ts';
import { Ledger } from '../kit/load/ledger.ts';
import { NumberedLoad } from '../kit/load/numbered-load.ts';
import { verify } from '../kit/load/verify.ts';
import { until } from '../kit/until.ts';

const PARTITIONS = 12;
const RECORDS = 240;
const today = fileURLToPath(serverProgram());

test('the version before the journal opens a directory after a clean shutdown', async () => {
  const { data, unpack, serve, write, writeToJournal } = await singleNode();
  const first = await serve(today, writeToJournal);
  expect(await first.end('SIGTERM')).toEqual([0, null]);
  expect(journalFiles(data)).toEqual([]);

  const downgraded = await serve(unpack(6), write);
  expect(await downgraded.end('SIGTERM')).toEqual([0, null]);

  // The older version has rewritten the checkpoints, and the replay must still find each replica.
  await (await serve(today, writeToJournal)).end();
  const last = await serve(today);
  expect(last.output).toContain('replayed the journal');
});

test('older versions reject a directory with a journal until a clean shutdown', async () => {
  const { data, unpack, start, serve, writeToJournal } = await singleNode();
  await (await serve(today, writeToJournal)).end();
  expect(journalBytes(data)).toBeGreaterThan(0);

  const before = checksums(data);
  const previous = unpack(6);
  for (const program of [previous, unpack(4)]) {
    const rejected = start(program);
    expect(await rejected.exited()).toEqual([1, null]);
    expect(rejected.output).toContain(
      'with a journal: start the later version of Moldau that wrote it, and stop that node cleanly',
    );
    expect(checksums(data)).toEqual(before);
  }

  const recovered = await serve(today);
  expect(recovered.output).toContain('replayed the journal');
  expect(await recovered.end('SIGTERM')).toEqual([0, null]);
  await serve(previous);
});

/** A cluster of one node, whose directory the versions open in turn. */
async function singleNode() {
  const cluster = new ProcessCluster();
  onTestFinished(() => cluster.close());
  const node = await cluster.add(1);
  const data = node.dir;
  const ledger = new Ledger('web', PARTITIONS);

  const unpack = (format: 4 | 6) => unpackFormerVersion(join(cluster.directory, `format-${format}`), format);
  // Earlier versions reject a cluster that began at operations.version 1, with or without a journal.
  const own = (program: string): NodeSettings => (program === today ? { 'operations.version.enable': false } : {});
  const start = (program: string) => node.launch({ program, settings: own(program) });

  /** Starts a node, checks that it has every acknowledged record, and runs `work`. The node keeps running. */
  const serve = async (program: string, work?: (client: Cluster) => Promise<void>) => {
    await start(program).logged('taking part');
    await using client = await connect({ bootstrap: node.client });
    if (ledger.acknowledged === 0) await client.admin.createTopic({ name: ledger.topic, partitions: PARTITIONS });
    await verify(client, ledger);
    await work?.(client);
    return node;
  };
  const write = async (client: Cluster) => {
    const load = new NumberedLoad(client, ledger, { count: RECORDS });
    await load.done();
    expect(load.acknowledged).toBe(RECORDS);
  };
  /** A node starts its journal only when the flushes of several logs overlap. */
  const writeToJournal = async (client: Cluster) => {
    await until('the node has a journal', () => write(client).then(() => journalBytes(data) > 0));
    await write(client);
  };
  return { data, unpack, start, serve, write, writeToJournal };
}

/** Omits the state store, which every version opens to read the identity. */
function checksums(directory: string): Record<string, string> {
  const paths = readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.name.startsWith('state.mdb'))
    .map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(paths.map((path) => [path, hash('sha256', readFileSync(path))]));
}
