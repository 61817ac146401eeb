import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { unpackFormerVersion } from '../kit/clusters/former-version.ts';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { type Observation, ProbedTopic } from '../kit/load/probed-topic.ts';

const REBUILT = 'rebuilt from the log';

/** The node of `write-format-17.ts`, not started yet. */
async function unpacked() {
  const cluster = new ProcessCluster();
  onTestFinished(() => cluster.close());
  execFileSync('tar', ['-xzf', join(import.meta.dirname, 'format-17.tar.gz'), '-C', cluster.directory]);
  const node = await cluster.add(1, {}, { name: '1' });
  const observed = JSON.parse(readFileSync(join(cluster.directory, 'observed.json'), 'utf8')) as Observation;
  const replace = (file: string, before: string, after: string) => {
    const path = join(node.dir, file);
    expect(readFileSync(path, 'latin1')).toContain(before);
    writeFileSync(path, readFileSync(path, 'latin1').replaceAll(before, after), 'latin1');
  };
  return { cluster, node, observed, replace, topic: new ProbedTopic(node) };
}

test('a data directory of format 17 opens with all checksums matching', async () => {
  const { node, observed, topic } = await unpacked();
  await node.launch().ready();
  expect(observed.byTime).toHaveLength(60);
  expect(await topic.observe()).toEqual(observed);
  await topic.write(88, 91);
  expect(node.output).not.toContain(REBUILT);
});

test('its checksums reveal a changed leader epoch and a changed row', async () => {
  const { node, observed, replace, topic } = await unpacked();
  replace('probed-0/leader-epoch-checkpoint', ' 65\n', ' 64\n');
  await node.launch().ready();
  expect(await topic.observe()).toEqual(observed);
  await node.end('SIGTERM');
  replace('state.mdb', '"logStartOffset":30', '"logStartOffset":38');
  expect(await node.launch().exited()).toEqual([2, null]);
  expect(node.output).toContain('state.mdb is corrupt');
});

test('the previous release serves and changes the directory, and this version takes it back', async () => {
  const { cluster, node, observed, topic } = await unpacked();
  const program = unpackFormerVersion(join(cluster.directory, 'former'), 16);
  await node.launch({ program }).ready();
  expect(await topic.observe()).toEqual(observed);
  await topic.write(89, 130);
  await topic.deleteBelow(60);
  const changed = await topic.observe();
  expect(await node.end('SIGTERM')).toEqual([0, null]);

  for (const hasStaleChecksums of [true, false]) {
    await node.launch().ready();
    expect(await topic.observe()).toEqual(changed);
    await topic.write(128, 130);
    expect(node.output.includes(REBUILT)).toBe(hasStaleChecksums);
    expect(await node.end('SIGTERM')).toEqual([0, null]);
  }
});
