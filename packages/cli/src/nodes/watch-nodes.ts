import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, MoldauError, NodeDescription } from '@moldau/client';
import { CommandFailure } from '../command-failure.ts';
import { formatDuration, parseDuration } from '../terminal/parse-duration.ts';
import { printNotice } from '../terminal/print.ts';

const POLL_MS = 200;
const CALL_TIMEOUT_MS = 5_000;
/** Progress that changes quickly is printed at most this often, and progress that stands still is repeated. */
const REPORT_MIN_MS = 1_000;
const REPORT_MAX_MS = 30_000;

export interface WaitOptions {
  readonly timeoutMs: number;
  readonly signal?: AbortSignal;
}

/** Returns what the command still waits for, or undefined when it is done. */
export type Pending = () => Promise<string | undefined>;

/** Parses `--timeout`. Without it a command waits indefinitely. */
export function parseTimeout(text: string | undefined): number {
  return text === undefined ? Number.POSITIVE_INFINITY : parseDuration('timeout', text);
}

/**
 * Polls until nothing is pending, and prints the progress on stderr. It outlasts a controller failover and the restart
 * of a broker. After the timeout it throws a CommandFailure that ends with `remedy`.
 */
export async function waitFor(pending: Pending, { timeoutMs, signal }: WaitOptions, remedy: string): Promise<void> {
  const started = performance.now();
  let reported = { line: '', at: Number.NEGATIVE_INFINITY };
  for (; ; await sleep(POLL_MS)) {
    if (signal?.aborted) throw new CommandFailure('failed', `interrupted; ${remedy}`);
    const line = await pending().catch(describeOutage);
    if (line === undefined) return;
    const now = performance.now();
    if (now - started >= timeoutMs)
      throw new CommandFailure('failed', `after ${formatDuration(timeoutMs)}, ${line}; ${remedy}`);
    if (now - reported.at < (line === reported.line ? REPORT_MAX_MS : REPORT_MIN_MS)) continue;
    reported = { line, at: now };
    printNotice(line);
  }
}

/** The nodes by id, with a timeout that suits polling. */
export async function currentNodes(cluster: Cluster, details = false): Promise<Map<number, NodeDescription>> {
  const { nodes } = await cluster.admin.describeNodes({ timeoutMs: CALL_TIMEOUT_MS, details });
  return new Map(nodes.map((node) => [node.id, node]));
}

function describeOutage(error: MoldauError): string {
  if (error.error === 'BROKER_NOT_AVAILABLE') return 'no node responds';
  if (error.error === 'NOT_CONTROLLER') return 'the cluster has no active controller';
  throw error;
}
