import type { Cluster } from '@moldau/client';
import {
  type ClusterLayout,
  MIN_THROTTLE_RATE,
  markDrainedBrokers,
  type PlanRequest,
  pinInPlace,
  pinsReplicas,
  plannedRows,
  planRequest,
  type Reassignment,
  type ReassignmentRow,
  readLayout,
  throttle,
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

/** Prints the plan, starts it with `--execute`, and awaits it with `--wait`. Resolves to the exit code. */
export async function runPlan(cluster: Cluster, request: PlanRequest, args: ReassignArguments): Promise<number> {
  const layout = await readLayout(cluster);
  const exitCode = await runOn(cluster, layout, request, args);
  const drained = request.kind === 'drain' ? layout.brokers.filter(({ id }) => request.brokers.includes(id)) : [];
  const unfinished = drained.filter(({ hiddenReplicas }) => hiddenReplicas);
  for (const { id, hiddenReplicas } of unfinished)
    printNotice(
      `moldau: the plan leaves ${hiddenReplicas} of the replicas on broker ${id}, because their topics are new or you may not describe them; run it again as a user with Describe on all topics`,
    );
  return unfinished.length > 0 ? Exit.failed : exitCode;
}

async function runOn(
  cluster: Cluster,
  layout: ClusterLayout,
  request: PlanRequest,
  args: ReassignArguments,
): Promise<number> {
  const moves = planRequest(layout, request);
  const rate = parseRate(args.throttle);
  if (args.wait && !args.execute) throw new CommandFailure('usage', '--wait requires --execute');
  if (layout.tieringWarning !== undefined && moves.length > 0) printNotice(`warning: ${layout.tieringWarning}`);
  for (const note of await validateReassignments(cluster, moves, layout.tiering)) printNotice(note);
  const say = (line: string) => void (args.json || printLine(line));
  const planned = await plannedRows(cluster, moves);
  const size = sizeOf(planned);
  if (args.execute) {
    await markDrainedBrokers(cluster, layout, request);
    await pinInPlace(cluster, layout, request, moves);
  }
  if (moves.length === 0 || !args.execute) {
    printReassignments(planned, args);
    say(moves.length === 0 ? 'nothing to move' : `${size} to copy; add --execute to start`);
    return 0;
  }
  const applied = rate === undefined ? undefined : await throttle(cluster, moves, rate);
  for (const warning of applied?.warnings ?? []) printNotice(`warning: ${warning}`);
  const removal = { json: args.json, applied };
  const begun = await begin(cluster, moves, pinsReplicas(request));
  if (begun.length === 0) {
    await removeThrottle(cluster, removal);
    return Exit.failed;
  }
  const exitCode = begun.length === moves.length ? 0 : Exit.failed;
  const shown = planned.filter((_, index) => begun.includes(moves[index]!));
  if (!args.wait) {
    printReassignments(shown, args);
    say(
      `started; moldau reassign wait shows the progress${rate === undefined ? '' : ' and removes the throttle at the end'}`,
    );
    return exitCode;
  }
  const start = performance.now();
  await awaitReassignments(cluster, begun);
  await finish(cluster, begun, removal);
  const seconds = (performance.now() - start) / 1000;
  printReassignments(
    shown.map((move) => ({ ...move, bytesLeft: 0, rate: Math.round((move.bytesLeft ?? 0) / seconds) })),
    args,
  );
  say(`moved ${size} in ${seconds.toFixed(1)} s`);
  return exitCode;
}

function parseRate(throttle: string | undefined): number | undefined {
  const rate = throttle === undefined ? undefined : parseByteSize('throttle', throttle);
  if (rate === undefined || rate >= MIN_THROTTLE_RATE) return rate;
  throw new CommandFailure(
    'usage',
    `--throttle ${throttle} is too low: the unit is bytes per second; use a value such as 20MB`,
  );
}

function sizeOf(moves: readonly ReassignmentRow[]): string {
  const bytes = formatByteSize(moves.reduce((sum, { bytesLeft }) => sum + (bytesLeft ?? 0), 0));
  const unknown = moves.filter(({ bytesLeft }) => bytesLeft === null).length;
  return `${moves.length} partitions, ${bytes}${unknown > 0 ? ` and ${unknown} of unknown size` : ''}`;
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
