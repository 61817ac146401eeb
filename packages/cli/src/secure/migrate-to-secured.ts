import { setTimeout as sleep } from 'node:timers/promises';
import { type Cluster as Client, connect } from '@moldau/client';
import { shellWord } from '@moldau/operations/terminal';
import { type ClusterNode, markStopped, readCluster } from '../cluster/cluster-file.ts';
import { logFileOf } from '../cluster/node-process.ts';
import { restartNode } from '../cluster/restart-node.ts';
import { ADMIN, PROMETHEUS, requiresAuthentication, securityFiles, securityStage } from '../cluster/security-files.ts';
import { stopNodes } from '../cluster/stop-nodes.ts';
import { CommandFailure } from '../command-failure.ts';
import { passwordOf, writeCertificates, writeClientFiles, writeStage } from './write-secrets.ts';

const CALL_MS = 15_000;
const READY_MS = 300_000;
const IN_SYNC_MS = 300_000;
const POLL_MS = 50;

/**
 * Secures a running cluster with two rolling restarts. After the first, nodes authenticate to each other but still
 * accept unauthenticated peers. The second requires authentication everywhere. An interrupted run resumes at its stage.
 */
export async function migrateToSecured(
  directory: string,
  report: (line: string) => void,
  readyMs = READY_MS,
): Promise<void> {
  const { nodes } = readCluster(directory);
  const [broker] = nodes.filter(isBroker) as [ClusterNode];
  if (securityStage(directory) === 'open') {
    await writeCertificates(directory, nodes);
    writeStage(directory, 'migrating');
  }
  if (securityStage(directory) === 'migrating') {
    await restartEach(directory, readyMs, ({ id }) => report(`node ${id} authenticates to its peers`));
    await using client = await connectTo(directory, broker);
    for (const user of [ADMIN, PROMETHEUS]) await client.admin.setUser(user, passwordOf(directory, user));
    writeClientFiles(directory);
    writeStage(directory, 'closing');
  }
  await restartEach(directory, readyMs, ({ id }) => report(`node ${id} is secured`));
  await using client = await connectTo(directory, broker);
  const onCluster = { resourceType: 'cluster', resourceName: 'kafka-cluster', pattern: 'literal' } as const;
  await client.admin.addAcls([
    { permission: 'allow', principal: `User:${PROMETHEUS}`, host: '*', operation: 'describe', ...onCluster },
  ]);
  writeStage(directory, 'secured');
}

export function isBroker({ roles }: ClusterNode): boolean {
  return roles.includes('broker');
}

async function restartEach(directory: string, readyMs: number, done: (node: ClusterNode) => void): Promise<void> {
  for (const node of readCluster(directory).nodes) {
    markStopped(directory, node.id);
    await stopNodes(directory, [node]);
    const timeout = AbortSignal.timeout(readyMs);
    await restartNode(directory, readCluster(directory), node, timeout).catch((error: unknown) => {
      throw error === timeout.reason ? notReady(directory, node, readyMs) : error;
    });
    if (isBroker(node)) await untilInSync(directory, node);
    done(node);
  }
}

function notReady(directory: string, node: ClusterNode, readyMs: number): CommandFailure {
  return new CommandFailure(
    'failed',
    `node ${node.id} is not ready after ${readyMs / 1000} s; see ${logFileOf(node)} for the cause, heal any cuts of the Glass, and continue with moldau secure --dir ${shellWord(directory)}`,
  );
}

/**
 * Waits until the node has rejoined every ISR. Otherwise the next stop could take a partition below
 * `min.insync.replicas`.
 */
async function untilInSync(directory: string, node: ClusterNode): Promise<void> {
  await using client = await connectTo(directory, node);
  for (const end = performance.now() + IN_SYNC_MS; performance.now() < end; await sleep(POLL_MS)) {
    const { topics } = await client.admin.metadata({ internal: true });
    const own = topics.flatMap(({ partitions }) => partitions).filter(({ replicas }) => replicas.includes(node.id));
    if (own.every(({ isr }) => isr.includes(node.id))) return;
  }
  throw new CommandFailure(
    'failed',
    `node ${node.id} is not in sync after ${IN_SYNC_MS / 1000} s; once it is, continue with moldau secure --dir ${shellWord(directory)}`,
  );
}

function connectTo(directory: string, { client }: ClusterNode): Promise<Client> {
  const open = { bootstrap: client, protocol: 'moldau', defaultApiTimeoutMs: CALL_MS } as const;
  if (!requiresAuthentication(directory)) return connect(open);
  return connect({
    ...open,
    securityProtocol: 'SASL_SSL',
    saslMechanism: 'SCRAM-SHA-512',
    sslTruststoreLocation: securityFiles(directory).authority,
    username: ADMIN,
    password: passwordOf(directory, ADMIN),
  });
}
