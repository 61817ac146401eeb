// Runs Node.js with the given arguments beside a node that has the ports 9092 and 8081 of this network namespace.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';

const options = ['--nodes', '1', '--schema-registry', '--set', 'auto.create.topics.enable=true'];
const cluster = await ProcessCluster.up(options, { port: 9092, directory: resolve('cluster') });
try {
  await once(spawn(process.execPath, process.argv.slice(2), { stdio: 'inherit' }), 'exit');
} finally {
  await cluster.close({ keep: true });
}
