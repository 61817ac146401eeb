// What this machine gets out of Moldau. `start-cluster` instead: what a cluster inside a test costs. `groups`: how soon
// commits are answered, and loaded. `transactions`: how long one takes, and how many go beside Apache Kafka. `console`: what its
// visitors cost producers. `metrics`: how long a scrape of a large cluster takes. `tls`: what TLS costs, beside Apache Kafka.
// `page`: how soon a browser shows many topics. `console-requests`: how long each holds the loop of a node with many topics.
// `crowd`: what connections that never end their handshake cost the others. `floor`: the memory of Node and the libraries alone.
import { commandLine } from '../kit/command-line.ts';
import { calibrate, machine } from './calibration.ts';
import { measureClusters } from './measure-clusters.ts';
import { measureConsole, measureConsoleRequests } from './measure-console.ts';
import { measureCrowd } from './measure-crowd.ts';
import { measureFloor } from './measure-floor.ts';
import { measureGroups } from './measure-groups.ts';
import { measureMetrics } from './measure-metrics.ts';
import { measureTls } from './measure-tls.ts';
import { measureTransactions } from './measure-transactions.ts';
import { calibrationLine } from './report.ts';
import { measureStartCluster } from './start-cluster.ts';
import { timeTransactions } from './time-transactions.ts';

const options = {
  seconds: { type: 'number', default: 15, describe: 'length of each measurement' },
  clusters: { type: 'number', default: 50, describe: 'how many `start-cluster` starts in one process' },
  processes: { type: 'number', default: 20, describe: 'how many more, with one cluster each' },
  commits: { type: 'number', default: 1_000_000, describe: 'how many `groups` has to load' },
  partitions: { type: 'number', default: 10_000, describe: 'how many `metrics` makes' },
  topics: { type: 'number', default: 10_000, describe: 'how many `page` and `console-requests` make' },
  connections: { type: 'number', default: 5000, describe: 'how many `crowd` holds half open' },
  latency: { type: 'boolean', default: false, describe: 'of `transactions` only how long one takes' },
} as const;
const {
  _: words,
  seconds,
  clusters,
  processes,
  commits,
  partitions,
  topics,
  connections,
  latency,
} = commandLine('bench', options, [
  'start-cluster',
  'groups',
  'transactions',
  'tls',
  'console',
  'console-requests',
  'metrics',
  'page',
  'crowd',
  'floor',
]);

if (words[0] === 'groups') {
  process.stdout.write(`${await measureGroups(commits)}\n`);
} else if (words[0] === 'metrics') {
  process.stdout.write(`${await measureMetrics(partitions)}\n`);
} else if (words[0] === 'transactions') {
  process.stdout.write(`${machine()}\n${await timeTransactions()}\n`);
  if (!latency) process.stdout.write(`${await measureTransactions(seconds)}\n`);
} else if (words[0] === 'tls') {
  process.stdout.write(`${machine()}\n${await measureTls(seconds)}`);
} else if (words[0] === 'crowd') {
  process.stdout.write(await measureCrowd(connections, seconds));
} else if (words[0] === 'floor') {
  process.stdout.write(await measureFloor());
} else if (words[0] === 'console') {
  process.stdout.write(`${await measureConsole(seconds)}\n`);
} else if (words[0] === 'console-requests') {
  process.stdout.write(`${await measureConsoleRequests(topics)}\n`);
} else if (words[0] === 'page') {
  const { measurePage } = await import('./measure-page.ts'); // the others need no browser's library in their process
  process.stdout.write(`${await measurePage(topics)}\n`);
} else if (words.length > 0) {
  process.stdout.write(`${measureStartCluster(clusters, processes)}\n`);
} else {
  process.stdout.write(`${machine()}\n${calibrationLine(await calibrate())}\n\n`);
  process.stdout.write(await measureClusters(seconds));
}
