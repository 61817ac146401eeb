import type { Cluster, NodeDescription } from '@moldau/client';
import { CommandFailure } from '../command-failure.ts';
import { formatDuration } from '../terminal/parse-duration.ts';
import { printNotice } from '../terminal/print.ts';
import { awaitHandover } from './await-handover.ts';
import type { RestartMethod } from './restart-methods.ts';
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

/** Waits for a grant, restarts the node, and waits until it has caught up. Throws a CommandFailure. */
export async function rollNode(cluster: Cluster, id: number, method: RestartMethod, wait: WaitOptions): Promise<void> {
  try {
    await awaitGrant(cluster, id, wait);
    await awaitHandover(cluster, id);
    const before = (await currentNodes(cluster)).get(id);
    if (before === undefined) throw new CommandFailure('failed', `node ${id} has left the cluster; ${CONTINUE}`);
    const started = performance.now();
    printNotice(`restarting node ${id}`);
    await restartInTime(before, method, wait);
    await waitFor(() => pendingRestart(cluster, before, started), wait, `repair it, and ${CONTINUE}`);
  } catch (error) {
    await withdrawRequest(cluster, id);
    throw error;
  }
}

function awaitGrant(cluster: Cluster, id: number, wait: WaitOptions): Promise<void> {
  const pending = async () => {
    const { granted, blockers, warnings } = await cluster.admin.requestMaintenance(id, { forRestart: true });
    if (!granted || blockers.length > 0)
      return `node ${id} must wait: ${blockers.join('; ') || 'another node is first'}`;
    for (const warning of warnings) printNotice(`warning: ${warning}`);
    return undefined;
  };
  return waitFor(pending, wait, CONTINUE);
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
    const timer = setTimeout(timeout, Math.min(timeoutMs, 2 ** 31 - 1));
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

async function pendingRestart(cluster: Cluster, before: NodeDescription, started: number): Promise<string | undefined> {
  const { id, incarnationId } = before;
  // At level 0 a controller without a broker has no registration, so only its uptime shows the restart.
  const node = (await currentNodes(cluster, incarnationId === '')).get(id);
  if (node === undefined || node.state === 'decommissioned') return undefined;
  if (node.state === 'down') return `node ${id} is down`;
  const hasRestarted =
    incarnationId === ''
      ? node.uptimeMs >= 0 && node.uptimeMs < performance.now() - started
      : node.incarnationId !== incarnationId;
  if (!hasRestarted) return `node ${id} has not restarted yet`;
  return node.state === 'active' ? undefined : `node ${id} has not caught up yet`;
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
