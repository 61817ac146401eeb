// A real node under a seccomp filter or with a stub for mincore. sandbox.c describes the variables.

import { execFileSync } from 'node:child_process';
import { closeSync, fsyncSync, openSync, readFileSync, statSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@moldau/client';
import { Errors } from '@moldau/core';
import { batchBytes, checkBatch } from '@moldau/records';
import { describe, expect, onTestFinished, test } from 'vitest';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { logLines } from '../../kit/clusters/watched-node.ts';
import { compile } from '../../kit/compile.ts';
import { KafkaConversation } from '../../kit/protocol/kafka-conversation.ts';
import { until } from '../../kit/until.ts';

const NODE = join(import.meta.dirname, '../../../packages/server/dist/main.js');
const VALUE = Buffer.alloc(10_000, 'x');
const RECORDS = 200;
const LOG_BYTES = RECORDS * VALUE.length;
/** The last Fetch version that identifies topics by name. */
const FETCH_VERSION = 12;

/** Starts one node and writes RECORDS records to its topic `web`. */
async function startNode(sandbox: Record<string, string>, ...settings: string[]) {
  const library = await compile([join(import.meta.dirname, 'sandbox.c')], ['-shared', '-fPIC']);
  const cluster = new ProcessCluster();
  onTestFinished(() => cluster.close());
  const node = await cluster.add(1);
  const args = settings.flatMap((setting) => ['--set', setting]);
  await node.launch({ program: NODE, args, env: { ...sandbox, LD_PRELOAD: library } }).ready();
  const read = async (path: string) => await fetch(`http://${node.http}${path}`);
  await using client = await connect({ bootstrap: node.client });
  await client.admin.createTopic({ name: 'web', partitions: 1 });
  const producer = client.producer();
  await Promise.all(Array.from({ length: RECORDS }, () => producer.send({ topic: 'web', value: VALUE })));
  const segment = join(node.dir, 'web-0', '00000000000000000000.log');
  const [replicas] = await client.admin.describeReplicas([{ topic: 'web', partition: 0 }]);
  await until('the segment has all records', () => statSync(segment).size === replicas!.bytes);
  return {
    port: node.port,
    segment,
    startupLines: logLines(node).filter(({ msg }) => msg.startsWith('native calls')),
    hasKoffi: () => readFileSync(`/proc/${node.pid}/maps`, 'utf8').includes('koffi.node'),
    sendfileBytes: async () =>
      Number(/^moldau_region_sendfile_bytes_total (\d+)/m.exec(await (await read('/metrics')).text())![1]),
  };
}

/** Fetches the whole log as a client that verifies no checksum would receive it. */
async function fetchAll(port: number): Promise<Buffer> {
  const conversation = await KafkaConversation.open(port);
  try {
    const topics = [{ topic: 'web', partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 2 * LOG_BYTES }] }];
    const request = { maxWaitMs: 0, minBytes: 1, maxBytes: 2 * LOG_BYTES, topics, forgottenTopicsData: [] };
    const { responses } = await conversation.request('fetch', request as never, FETCH_VERSION);
    const { records, errorCode } = responses[0]!.partitions[0]!;
    expect(errorCode).toBe(Errors.NONE);
    return records as Buffer;
  } finally {
    conversation.close();
  }
}

function corruptBatches(records: Buffer): number {
  let corrupt = 0;
  for (let at = 0; at < records.length; at += batchBytes(records, at))
    if (checkBatch(records, at, records.length)) corrupt++;
  return corrupt;
}

/** Changes one byte on the disk and drops the file from the page cache. */
function corruptOnDisk(path: string): void {
  const file = openSync(path, 'r+');
  writeSync(file, 'y', readFileSync(path).indexOf(VALUE, LOG_BYTES / 2));
  fsyncSync(file);
  closeSync(file);
  execFileSync('dd', [`if=${path}`, 'iflag=nocache', 'count=0', 'status=none']);
}

describe.runIf(process.platform === 'linux')('in a sandbox', () => {
  test('a node survives a seccomp filter that kills for cachestat and mincore', async () => {
    const node = await startNode({ SANDBOX_KILL: 'cachestat mincore' });
    expect((await fetchAll(node.port)).equals(readFileSync(node.segment))).toBe(true);
    expect(await node.sendfileBytes()).toBe(0);
    const killed = expect.stringContaining('seccomp');
    expect(node.startupLines).toMatchObject([{ notInUse: { cachestat: killed, mincore: killed } }]);
  });

  test('sendfile stays in use when the filter kills only for cachestat', async () => {
    const node = await startNode({ SANDBOX_KILL: 'cachestat' });
    expect((await fetchAll(node.port)).equals(readFileSync(node.segment))).toBe(true);
    expect(await node.sendfileBytes()).toBeGreaterThan(0);
    expect(node.startupLines).toMatchObject([{ inUse: expect.arrayContaining(['sendfile', 'mincore']) }]);
  });

  test('a mincore that reports every page as resident lets no corrupt batch reach a consumer', async () => {
    const node = await startNode({ SANDBOX_EPERM: 'cachestat', SANDBOX_MINCORE_STUB: '1' });
    corruptOnDisk(node.segment);
    expect(corruptBatches(await fetchAll(node.port))).toBe(0);
    expect(node.startupLines).toMatchObject([
      { notInUse: { cachestat: expect.stringContaining('EPERM'), mincore: expect.stringContaining('never read') } },
    ]);
  });

  test('with native.calls.enable=false a node never loads koffi', async () => {
    const node = await startNode({ SANDBOX_KILL: 'cachestat mincore sendfile' }, 'native.calls.enable=false');
    expect((await fetchAll(node.port)).equals(readFileSync(node.segment))).toBe(true);
    expect(node.hasKoffi()).toBe(false);
    expect(node.startupLines).toMatchObject([{ notInUse: { sendfile: 'native.calls.enable is false' } }]);
  });
});
