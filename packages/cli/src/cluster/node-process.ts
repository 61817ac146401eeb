import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, mkdirSync, openSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Cluster, ClusterNode } from './cluster-file.ts';
import type { SettingsPlan } from './plan-settings.ts';
import { commandByPs, commandInProc, isProcessOf } from './process-command.ts';
import { securitySettings } from './security-files.ts';
import { serverProgram } from './server-program.ts';
import { v8Flags } from './v8-flags.ts';

/** What all nodes of a local cluster have in common, kept for `node start`. */
export interface CommonSettings {
  /** The `.properties` file of the cluster. */
  readonly file: string;
  /** `name=value`, as given to `--set`. */
  readonly sets: readonly string[];
  /** The variables that a node is started with. Left out: those of this process. */
  readonly environment?: Readonly<Record<string, string | undefined>>;
  /** Undefined where the user has given no settings. */
  readonly plan?: SettingsPlan | undefined;
}

const POLL_MS = 10;

/**
 * Starts one node as a process of its own that outlives this one and, outside the terminal's group, does not hear its
 * Ctrl-C. What it says is appended to its log file.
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

/** All that a node is given beside the file. */
export function allSetsOf(cluster: Cluster, node: ClusterNode, common: CommonSettings): string[] {
  return [...common.sets, ...assignedSets(cluster, node, common)];
}

/** The settings that win over those of the user. */
export function assignedSets(cluster: Cluster, node: ClusterNode, { file, plan }: CommonSettings): string[] {
  const listener = plan?.listenerSets(node.client) ?? [`listeners=PLAINTEXT://${node.client}`];
  return [...settingsOf(cluster, node), ...listener, ...securitySettings(dirname(file), cluster, node)];
}

export function logFileOf(node: ClusterNode): string {
  return `${node.dir}.log`;
}

/** There while the glass has the node cut off. */
export function cutFileOf(node: ClusterNode): string {
  return `${node.dir}.cuts`;
}

/** What makes this node itself; given last, so that it wins. */
function settingsOf({ clusterId, nodes, voters: given }: Cluster, node: ClusterNode): string[] {
  const own = nodes.filter(({ roles }) => roles.includes('controller')).map(({ id, peer }) => `${id}@${peer}`);
  const voters = typeof given === 'object' ? given : own;
  return [
    `node.id=${node.id}`,
    `process.roles=${node.roles.join(',')}`,
    `cluster.id=${clusterId}`,
    `log.dirs=${node.dir}`,
    `peer.listener=${node.peer}`,
    `http.listener=${node.http}`,
    `controller.quorum.voters=${voters.join(',')}`,
  ];
}

/** Whether its process lives: not a zombie, and not another one that got the same number after a restart. */
export function isRunning(node: ClusterNode): boolean {
  return isProcessOf(node, existsSync('/proc/self') ? commandInProc : commandByPs);
}

/** A signal to a process that has just ended is no error. */
export function signalNode(node: ClusterNode, signal: NodeJS.Signals): void {
  if (!isRunning(node)) return;
  try {
    process.kill(node.pid!, signal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

/** Resolves to the nodes that still run after `patienceMs`: none when all went. */
export async function waitUntilGone(nodes: readonly ClusterNode[], patienceMs: number): Promise<ClusterNode[]> {
  const end = performance.now() + patienceMs;
  for (;;) {
    const running = nodes.filter(isRunning);
    if (running.length === 0 || performance.now() > end) return running;
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}
