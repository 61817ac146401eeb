// Writes format-17.tar.gz, with the directory `1` of a node and what a client observed on it. Once the format is
// released, never replace that archive.
//
//   node scripts/bootstrap.js node test/released/write-format-17.ts
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { ProbedTopic } from '../kit/load/probed-topic.ts';

await using cluster = new ProcessCluster();
const node = await cluster.add(1, {}, { name: '1' });
cluster.file('observed.json', JSON.stringify(await new ProbedTopic(node).writeHistory()));
const archive = join(import.meta.dirname, 'format-17.tar.gz');
execFileSync('tar', ['-czf', archive, '--exclude=*-lock', '-C', cluster.directory, '1', 'observed.json']);
