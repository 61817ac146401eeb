import type { Cluster, ReplicaLogDir } from '@moldau/client';
import { counted, partitionName } from '@moldau/core';
import {
  type ClusterLayout,
  MIN_THROTTLE_RATE,
  markDrainedBrokers,
  type PlanRequest,
  pinInPlace,
  pinsReplicas,
  planLogDirMoves,
  plannedRows,
  planRequest,
  type Reassignment,
  type ReassignmentRow,
  readLayout,
  throttle,
  unevenBalance,
  unfinishedDrains,
  validateReassignments,
} from '@moldau/operations';
import { connectOptions } from '../client/connect-options.ts';
import { type Arguments, jsonOption } from '../command.ts';
import { CommandFailure, Exit } from '../command-failure.ts';
import { formatByteSize, parseByteSize } from '../terminal/byte-size.ts';
import { printLine, printNotice } from '../terminal/print.ts';
import { awaitReassignments } from './await-reassignments.ts';
import { printReassignments } from './print-reassignments.ts';
import { removeThrottle, type ThrottleRemoval } from './remove-throttle.ts';
import { runLogDirMoves } from './run-log-dir-moves.ts';

/** The options of every command that plans reassignments. */
export const reassignOptions = {
  ...connectOptions,
  execute: {
    type: 'boolean',
    default: false,
    describe: 'Start the reassignments; without this option the plan is only printed',
  },
  wait: { type: 'boolean', default: false, describe: 'With --execute, wait until the reassignments are complete' },
  throttle: {
    type: 'string',
    describe: "Limit each broker's reassignment traffic to this many bytes per second, such as 20MB",
  },
  ...jsonOption,
} as const;

type ReassignArguments = Pick<Arguments<typeof reassignOptions>, 'execute' | 'wait' | 'throttle' | 'json'>;

/**
 * Prints the plan, starts it with `--execute`, and awaits it with `--wait`. `logDirs` are the directories that the plan
 * names for replicas. Resolves to the exit code.
 */
export async function runPlan(
  cluster: Cluster,
  request: PlanRequest,
  args: ReassignArguments,
  logDirs: readonly ReplicaLogDir[] = [],
): Promise<number> {
  const layout = await readLayout(cluster);
  const exitCode = await runOn(cluster, layout, request, args, logDirs);
  for (const note of unevenBalance(layout, request)) printNotice(`warning: ${note}`);
  const unfinished = unfinishedDrains(layout, request);
  for (const line of unfinished) printNotice(`moldau: ${line}`);
  return unfinished.length > 0 ? Exit.failed : exitCode;
}

async function runOn(
  cluster: Cluster,
  layout: ClusterLayout,
  request: PlanRequest,
  args: ReassignArguments,
  logDirs: readonly ReplicaLogDir[],
): Promise<number> {
  const moves = planRequest(layout, request);
  const rate = parseRate(args.throttle);
  if (args.wait && !args.execute) throw new CommandFailure('usage', '--wait requires --execute');
  if (layout.tieringWarning !== undefined && moves.length > 0) printNotice(`warning: ${layout.tieringWarning}`);
  for (const note of await validateReassignments(cluster, moves, layout.tiering)) printNotice(note);
  const dirMoves = await planLogDirMoves(cluster, logDirs, moves);
  if (rate !== undefined && dirMoves.length > 0)
    printNotice(
      'warning: --throttle does not limit moves between log directories; set replica.alter.log.dirs.io.max.bytes.per.second',
    );
  const rows = await plannedRows(cluster, moves);
  if (args.execute) {
    await markDrainedBrokers(cluster, layout, request);
    await pinInPlace(cluster, layout, request, moves);
  }
  const isEmpty = moves.length + dirMoves.length === 0;
  if (args.execute && !isEmpty)
    return await execute(cluster, { moves, rows, dirMoves, rate, pin: pinsReplicas(request) }, args);
  printReassignments(
    rows,
    args,
    dirMoves.map((move) => ({ ...move, state: 'planned', error: null })),
  );
  const toCopy = sizeOf(rows, dirMoves, ' to copy');
  if (!args.json) printLine(isEmpty ? 'nothing to move' : `${toCopy}; add --execute to start`);
  return 0;
}

interface Plan {
  readonly moves: readonly Reassignment[];
  /** One row for each of `moves`. */
  readonly rows: readonly ReassignmentRow[];
  readonly dirMoves: readonly ReplicaLogDir[];
  readonly rate: number | undefined;
  readonly pin: boolean;
}

async function execute(cluster: Cluster, plan: Plan, args: ReassignArguments): Promise<number> {
  const { moves, rows, rate } = plan;
  const say = (line: string) => void (args.json || printLine(line));
  const applied = rate === undefined || moves.length === 0 ? undefined : await throttle(cluster, moves, rate);
  for (const warning of applied?.warnings ?? []) printNotice(`warning: ${warning}`);
  const removal = { json: args.json, applied };
  const begun = moves.length === 0 ? [] : await begin(cluster, moves, plan.pin);
  if (begun.length === 0 && moves.length > 0) {
    await removeThrottle(cluster, removal);
    return Exit.failed;
  }
  const start = performance.now();
  const rejected = new Set(moves.map(partitionName)).difference(new Set(begun.map(partitionName)));
  const wanted = plan.dirMoves.filter((move) => !rejected.has(partitionName(move)));
  const dirMoves = await runLogDirMoves(cluster, wanted, args.wait);
  const isComplete = rejected.size === 0 && dirMoves.every(({ state }) => state !== 'failed');
  const shown = rows.filter((row) => !rejected.has(partitionName(row)));
  if (!args.wait) {
    printReassignments(shown, args, dirMoves);
    if (begun.length > 0)
      say(
        `started; moldau reassign wait shows the progress${rate === undefined ? '' : ' and removes the throttle at the end'}`,
      );
    if (dirMoves.some(({ state }) => state === 'moving'))
      say('moldau reassign list shows the moves between log directories');
    return isComplete ? 0 : Exit.failed;
  }
  await awaitReassignments(cluster, begun);
  if (begun.length > 0) await finish(cluster, begun, removal);
  const seconds = (performance.now() - start) / 1000;
  printReassignments(
    shown.map((move) => ({ ...move, bytesLeft: 0, rate: Math.round((move.bytesLeft ?? 0) / seconds) })),
    args,
    dirMoves,
  );
  const moved = dirMoves.filter(({ state }) => state === 'moved');
  say(`moved ${sizeOf(rows, moved)} in ${seconds.toFixed(1)} s`);
  return isComplete ? 0 : Exit.failed;
}

function parseRate(throttle: string | undefined): number | undefined {
  const rate = throttle === undefined ? undefined : parseByteSize('throttle', throttle);
  if (rate === undefined || rate >= MIN_THROTTLE_RATE) return rate;
  throw new CommandFailure(
    'usage',
    `--throttle ${throttle} is too low: the unit is bytes per second; use a value such as 20MB`,
  );
}

function sizeOf(moves: readonly ReassignmentRow[], dirMoves: readonly ReplicaLogDir[], suffix = ''): string {
  const bytes = formatByteSize(moves.reduce((sum, { bytesLeft }) => sum + (bytesLeft ?? 0), 0));
  const unknown = moves.filter(({ bytesLeft }) => bytesLeft === null).length;
  const between = `${counted(dirMoves.length, 'replica')} between log directories`;
  if (moves.length === 0) return `${between}${suffix}`;
  const size = `${moves.length} partitions, ${bytes}${unknown > 0 ? ` and ${unknown} of unknown size` : ''}${suffix}`;
  return dirMoves.length === 0 ? size : `${size}, and ${between}`;
}

/** Elects the preferred leaders and removes the throttle, after the reassignments have completed. */
export async function finish(
  cluster: Cluster,
  moves: readonly Reassignment[],
  removal?: ThrottleRemoval,
): Promise<void> {
  const partitions = moves.map(({ topic, partition }) => ({ topic, partition }));
  const elections = partitions.length > 0 ? await cluster.admin.electLeaders({ partitions }) : [];
  await removeThrottle(cluster, removal);
  const late = elections.flatMap(({ error }) => (error?.error === 'REQUEST_TIMED_OUT' ? error.message : []));
  if (late.length > 0)
    throw new CommandFailure('failed', [
      ...late,
      'the replicas have moved; run moldau elect-leaders to move their leaders',
    ]);
}

/** Returns the reassignments that the controller accepted, and reports the others on stderr. */
async function begin(cluster: Cluster, moves: readonly Reassignment[], pin: boolean): Promise<Reassignment[]> {
  const wanted = moves.map(({ topic, partition, target }) => ({ topic, partition, replicas: target }));
  const results = await cluster.admin.alterPartitionReassignments(wanted, { pin });
  const rejected = results.filter(({ error }) => error !== undefined);
  for (const { error } of rejected) printNotice(`moldau: ${error?.message}`);
  return moves.filter((move) => !rejected.some((r) => r.topic === move.topic && r.partition === move.partition));
}
