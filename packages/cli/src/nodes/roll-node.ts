import type { Cluster, NodeDescription } from '@moldau/client';
import { INT32_MAX, pushAll } from '@moldau/core';
import { CommandFailure } from '../command-failure.ts';
import { formatDuration } from '../terminal/parse-duration.ts';
import { printNotice } from '../terminal/print.ts';
import { awaitHandover } from './await-handover.ts';
import type { RestartMethod } from './restart-methods.ts';
import type { Outages, RollProgress } from './roll-progress.ts';
import { currentNodes, type WaitOptions, waitFor } from './watch-nodes.ts';

const CONTINUE = 'run the same command again to continue the roll';
const WITHDRAW_TIMEOUT_MS = 3_000;

/** Unhealthy nodes come first, because the others may have to wait for them. The quorum leader comes last. */
export function nextToRoll(nodes: readonly NodeDescription[]): NodeDescription | undefined {
  const rank = ({ state, quorumRole }: NodeDescription) => {
    if (state !== 'active') return state === 'down' ? 0 : 1;
    return quorumRole === 'leader' ? 3 : 2;
  };
  return nodes.toSorted((one, other) => rank(one) - rank(other) || one.id - other.id)[0];
}

/** Why a restart cannot bring the node back or would serve nothing, or undefined. */
export function reasonToSkip(node: NodeDescription, nodes: readonly NodeDescription[]): string | undefined {
  if (node.state !== 'down') return undefined;
  if (node.isLost && node.replicas === 0) return 'it is lost, and has no replicas';
  const successor = nodes.find((other) => isRunning(other) && other.peerAddress === node.peerAddress);
  return node.peerAddress === '' ? undefined : successor && `it is down, and node ${successor.id} runs at its address`;
}

/**
 * Waits for a grant, restarts the node, and waits until it has caught up. The same holds for every running node that the
 * restart may stop too. Resolves to the nodes that have restarted. Throws a CommandFailure.
 */
export async function rollNode(
  cluster: Cluster,
  id: number,
  method: RestartMethod,
  progress: Pick<RollProgress, 'outagesBefore'>,
  wait: WaitOptions,
): Promise<number[]> {
  const requested = new Set([id]);
  try {
    await awaitGrants(cluster, id, requested, method, wait);
    await Promise.all([...requested].map((each) => awaitHandover(cluster, each)));
    const nodes = await currentNodes(cluster);
    const before = nodes.get(id);
    if (before === undefined) throw new CommandFailure('failed', `node ${id} has left the cluster; ${CONTINUE}`);
    const stopping = [...requested].flatMap((each) => nodes.get(each) ?? []);
    const outages = new Map(stopping.map((node) => [node.id, progress.outagesBefore(node)]));
    const started = performance.now();
    printNotice(`restarting node ${id}`);
    await restartInTime(before, method, wait);
    const restarted = new Set([id]);
    const pending = async (former: NodeDescription) => {
      // At level 0 a controller without a broker has no registration, so only its uptime shows the restart.
      const node = (await currentNodes(cluster, former.incarnationId === '')).get(former.id);
      if (node === undefined || node.state === 'decommissioned') return undefined;
      if (node.state === 'down') return `node ${node.id} is down`;
      if (hasRestarted(former, node, started)) restarted.add(node.id);
      else if (node.id === id) return `node ${id} has not restarted yet`;
      if (node.state !== 'active') return `node ${node.id} has not caught up yet`;
      return newOutage(node, outages.get(node.id)!);
    };
    for (const former of stopping) await waitFor(() => pending(former), wait, `repair it, and ${CONTINUE}`);
    for (const each of requested.difference(restarted)) await withdrawRequest(cluster, each);
    return [...restarted];
  } catch (error) {
    await Promise.all([...requested].map((each) => withdrawRequest(cluster, each)));
    throw error;
  }
}

/** What the restart has left out of service, whatever the cause. The state `active` covers the replicas that can catch up. */
function newOutage(
  { id, offlineReplicas, leaderlessPartitions }: NodeDescription,
  before: Outages,
): string | undefined {
  if (offlineReplicas > before.offlineReplicas)
    return `node ${id} has ${offlineReplicas} of its replicas in an offline log directory, as moldau logdirs shows`;
  if (leaderlessPartitions > before.leaderlessPartitions)
    return `node ${id} has left ${leaderlessPartitions} of its partitions without a leader, as moldau doctor shows`;
  return undefined;
}

/** Adds the nodes that the restart may stop too to `requested`, and waits until all of them may stop at once. */
function awaitGrants(
  cluster: Cluster,
  id: number,
  requested: Set<number>,
  method: RestartMethod,
  wait: WaitOptions,
): Promise<void> {
  const pending = async () => {
    const nodes = await currentNodes(cluster);
    for (const other of nodes.values())
      if (nodes.has(id) && isRunning(other) && method.alsoStops(nodes.get(id)!, other)) requested.add(other.id);
    const warnings: string[] = [];
    for (const each of requested) {
      const result = await cluster.admin.requestMaintenance(each, { forRestart: true });
      pushAll(warnings, result.warnings);
      if (result.granted && result.blockers.length === 0) continue;
      const why = result.blockers.join('; ') || 'another node is first';
      if (each === id) return `node ${id} must wait: ${why}`;
      return `node ${each}, which is on the same host, must wait: ${why}; with {id} in --exec, only node ${id} counts as stopping`;
    }
    for (const warning of warnings) printNotice(`warning: ${warning}`);
    return undefined;
  };
  return waitFor(pending, wait, CONTINUE);
}

function isRunning({ state }: NodeDescription): boolean {
  return state !== 'down' && state !== 'decommissioned';
}

function restartInTime(
  node: NodeDescription,
  method: RestartMethod,
  { timeoutMs, signal }: WaitOptions,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const fail = (why: string) =>
      reject(new CommandFailure('failed', `cannot restart node ${node.id}: ${why}; ${CONTINUE}`));
    const interrupt = () => fail('interrupted');
    if (signal?.aborted) return interrupt();
    const timeout = () => fail(`it is not back after ${formatDuration(timeoutMs)}`);
    const timer = setTimeout(timeout, Math.min(timeoutMs, INT32_MAX));
    signal?.addEventListener('abort', interrupt);
    method
      .restart(node)
      .then(resolve, (error: Error) => fail(error.message))
      .finally(() => {
        clearTimeout(timer);
        signal?.removeEventListener('abort', interrupt);
      });
  });
}

function hasRestarted({ incarnationId }: NodeDescription, node: NodeDescription, started: number): boolean {
  if (incarnationId !== '') return node.incarnationId !== incarnationId;
  return node.uptimeMs >= 0 && node.uptimeMs < performance.now() - started;
}

/** A request or grant that is left behind would hold up other nodes until it expires. An operator's own one stays. */
async function withdrawRequest(cluster: Cluster, id: number): Promise<void> {
  const options = { timeoutMs: WITHDRAW_TIMEOUT_MS };
  try {
    const node = (await cluster.admin.describeNodes(options)).nodes.find((one) => one.id === id);
    if (node?.maintenance?.isForRestart) await cluster.admin.endMaintenance(id, options);
  } catch {
    // The cluster does not respond. The request expires by itself.
  }
}
