import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, mkdirSync, openSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Cluster, ClusterNode } from './cluster-file.ts';
import type { SettingsPlan } from './plan-settings.ts';
import { commandByPs, commandInProc, isProcessOf } from './process-command.ts';
import { mirrorSecretFile, securitySettings } from './security-files.ts';
import { serverProgram } from './server-program.ts';
import { storeDirectory } from './store-directory.ts';
import { v8Flags } from './v8-flags.ts';

/** The settings that all nodes of a local cluster share. They are stored so that `moldau node start` can reuse them. */
export interface CommonSettings {
  /** The `.properties` file of the cluster. */
  readonly file: string;
  /** `name=value`, as given to `--set`. */
  readonly sets: readonly string[];
  /** The environment of a node. Defaults to that of this process. */
  readonly environment?: Readonly<Record<string, string | undefined>>;
  /** Undefined if the user gave no settings. */
  readonly plan?: SettingsPlan | undefined;
}

const POLL_MS = 10;

/**
 * Starts a node as a detached process, which outlives this one and does not receive the terminal's Ctrl-C. Its output
 * is appended to its log file.
 */
export function startNode(cluster: Cluster, node: ClusterNode, common: CommonSettings): ChildProcess {
  mkdirSync(node.dir, { recursive: true });
  const log = openSync(logFileOf(node), 'a');
  const sets = allSetsOf(cluster, node, common).flatMap((set) => ['--set', set]);
  return spawn(process.execPath, [...v8Flags(), fileURLToPath(serverProgram()), common.file, ...sets], {
    detached: true,
    stdio: ['ignore', log, log],
    env: { UV_THREADPOOL_SIZE: '16', ...(common.environment ?? process.env), MOLDAU_CUTS: cutFileOf(node) },
  });
}

/** Returns all `--set` values of a node. */
export function allSetsOf(cluster: Cluster, node: ClusterNode, common: CommonSettings): string[] {
  return [...common.sets, ...assignedSets(cluster, node, common)];
}

/** Returns the settings that `moldau up` assigns. They override the user's. */
export function assignedSets(cluster: Cluster, node: ClusterNode, { file, plan }: CommonSettings): string[] {
  const listener = plan?.listenerSets(node.client) ?? [`listeners=PLAINTEXT://${node.client}`];
  const mirrorKeys = plan?.hasMirrorSecretFile ? [] : [`mirror.secret.file=${mirrorSecretFile(dirname(file))}`];
  const store = plan?.hasObjectStore ? [] : [`remote.log.storage.url=file://${storeDirectory(dirname(file))}`];
  const assignsRegistry = node.schemaRegistry !== undefined || plan?.hasSchemaRegistryListener;
  return [
    ...listener,
    ...(assignsRegistry ? [`schema.registry.listener=${node.schemaRegistry ?? ''}`] : []),
    ...mirrorKeys,
    ...store,
    ...settingsOf(cluster, node),
    ...securitySettings(dirname(file), cluster, node),
  ];
}

export function logFileOf(node: ClusterNode): string {
  return `${node.dir}.log`;
}

/** This file exists while the node is cut off from its peers by the Glass, the console's replication page. */
export function cutFileOf(node: ClusterNode): string {
  return `${node.dir}.cuts`;
}

/** Returns the settings that identify a node. They are passed after the user's, so they take precedence. */
function settingsOf(cluster: Cluster, node: ClusterNode): string[] {
  return [
    `node.id=${node.id}`,
    `process.roles=${node.roles.join(',')}`,
    `cluster.id=${cluster.clusterId}`,
    `log.dirs=${node.dir}`,
    `peer.listener=${node.peer}`,
    `http.listener=${node.http}`,
    ...quorumSettings(cluster, node),
  ];
}

/**
 * The voter list names the founders for good, and a cluster that has grown has all its nodes as seeds. A lone founder
 * then gets no list, which would let it found a second cluster on an empty directory.
 */
function quorumSettings({ nodes, voters: given, founders }: Cluster, node: ClusterNode): string[] {
  const isFounder = ({ id, roles }: ClusterNode) => founders?.includes(id) ?? roles.includes('controller');
  const voters = typeof given === 'object' ? given : nodes.filter(isFounder).map(({ id, peer }) => `${id}@${peer}`);
  if (founders === undefined) return [`controller.quorum.voters=${voters.join(',')}`];
  return [
    `controller.quorum.voters=${voters.length === 1 && isFounder(node) ? '' : voters.join(',')}`,
    `controller.quorum.bootstrap.servers=${nodes.map(({ peer }) => peer).join(',')}`,
    'controller.quorum.founding=all',
  ];
}

/** Whether the node's process is alive. A zombie, or another process that reuses the pid, does not count. */
export function isRunning(node: ClusterNode): boolean {
  return isProcessOf(node, existsSync('/proc/self') ? commandInProc : commandByPs);
}

/** Sends a signal to a node. It is not an error if the process has just exited. */
export function signalNode(node: ClusterNode, signal: NodeJS.Signals): void {
  if (!isRunning(node)) return;
  try {
    process.kill(node.pid!, signal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

/** Waits for the nodes to exit, and resolves to those that are still running after `timeoutMs`. */
export async function waitUntilGone(nodes: readonly ClusterNode[], timeoutMs: number): Promise<ClusterNode[]> {
  const end = performance.now() + timeoutMs;
  for (;;) {
    const running = nodes.filter(isRunning);
    if (running.length === 0 || performance.now() > end) return running;
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}
