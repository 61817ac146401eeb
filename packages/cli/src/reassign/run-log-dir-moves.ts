import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, ReplicaLogDir } from '@moldau/client';
import { partitionName } from '@moldau/core';
import { LogDirLayout, startLogDirMoves } from '@moldau/operations';
import { printLine, printNotice } from '../terminal/print.ts';

const POLL_MS = 250;
/** A broker that does not respond must not delay a cancellation for long. */
const LISTING_TIMEOUT_MS = 10_000;

/** A move between log directories, as `--json` prints it. */
export interface LogDirMove extends ReplicaLogDir {
  state: 'planned' | 'moving' | 'moved' | 'failed';
  error: string | null;
}

/** Starts the moves, and returns their states. With `wait`, none of them is still running. */
export async function runLogDirMoves(
  cluster: Cluster,
  wanted: readonly ReplicaLogDir[],
  wait: boolean,
): Promise<LogDirMove[]> {
  const errors = await startLogDirMoves(cluster, wanted, sleep);
  const moves = wanted.map((move): LogDirMove => {
    const error = errors.get(move)?.message ?? null;
    return { ...move, state: error === null ? 'moving' : 'failed', error };
  });
  if (wait) await awaitLogDirMoves(cluster, moves);
  else await refresh(cluster, moves);
  return moves;
}

/** Updates the states of the moves until none is running. */
export async function awaitLogDirMoves(cluster: Cluster, moves: readonly LogDirMove[]): Promise<void> {
  while (await refresh(cluster, moves)) await sleep(POLL_MS);
}

/** Returns the moves in progress, and the moves that cancel them. Warns about brokers whose moves are unknown. */
export async function listLogDirMoves(
  cluster: Cluster,
): Promise<{ moves: LogDirMove[]; reversals: ReplicaLogDir[]; isComplete: boolean }> {
  const layout = await LogDirLayout.read(cluster, { timeoutMs: LISTING_TIMEOUT_MS });
  const [problems, running] = [layout.brokerProblems(), layout.runningMoves()];
  for (const problem of problems)
    printNotice(`warning: a broker's moves between log directories are left out: ${problem}`);
  return {
    moves: running.map(({ from, ...move }) => ({ ...move, state: 'moving', error: null })),
    reversals: layout.reversals(),
    isComplete: problems.length === 0,
  };
}

/** Prints a line for each move, and the failures on stderr. */
export function printLogDirMoves(moves: readonly LogDirMove[]): void {
  const verbs = { planned: 'will move to', moving: 'is moving to', moved: 'is in' };
  for (const move of moves) {
    if (move.state === 'failed') printNotice(`moldau: ${move.error}`);
    else printLine(`${partitionName(move)} ${verbs[move.state]} ${move.path} on broker ${move.broker}`);
  }
}

/** Updates the state of the moves. Returns whether one is still running. */
async function refresh(cluster: Cluster, moves: readonly LogDirMove[]): Promise<boolean> {
  const running = moves.filter(({ state }) => state === 'moving');
  if (running.length === 0) return false;
  const layout = await LogDirLayout.read(cluster);
  for (const move of running) {
    move.state = layout.stateOf(move) ?? 'failed';
    if (move.state !== 'failed') continue;
    const problem = layout.brokerProblem(move.broker);
    move.error =
      problem === undefined
        ? `the move of ${partitionName(move)} was canceled or has failed; the log of broker ${move.broker} has the cause`
        : `the state of the move of ${partitionName(move)} is unknown: ${problem}`;
  }
  return moves.some(({ state }) => state === 'moving');
}
