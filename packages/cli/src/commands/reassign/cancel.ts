import type { TopicPartition } from '@moldau/client';
import { partitionName } from '@moldau/core';
import { drainedAmong } from '@moldau/operations';
import { connectMoldau, connectOptions } from '../../client/connect-options.ts';
import type { Arguments, Help } from '../../command.ts';
import { CommandFailure, Exit } from '../../command-failure.ts';
import { partitionNames } from '../../groups/parse-partitions.ts';
import { removeThrottle } from '../../reassign/remove-throttle.ts';
import { listLogDirMoves, runLogDirMoves } from '../../reassign/run-log-dir-moves.ts';
import { printLine, printNotice } from '../../terminal/print.ts';

export const options = connectOptions;

export const help: Help = {
  positionals: { names: 'Topics, or partitions as web-0 or web:0,1; if omitted, all reassignments are canceled' },
  examples: [['Cancel all reassignments', 'moldau reassign cancel']],
};

/** Cancels reassignments and moves between log directories. The replicas stay, and the partial copies are deleted. */
export async function run(args: Arguments<typeof options, { readonly names?: readonly string[] }>): Promise<number> {
  const names = (args.names ?? []).flatMap(partitionNames);
  await using cluster = await connectMoldau('moldau reassign', args);
  const moves = await cluster.admin.listPartitionReassignments();
  const { reversals } = await listLogDirMoves(cluster);
  const isNamed = (name: string) => (move: TopicPartition) => name === move.topic || name === partitionName(move);
  const idle = names.find((name) => !moves.some(isNamed(name)) && !reversals.some(isNamed(name)));
  if (idle !== undefined)
    throw new CommandFailure('rejected', `${idle} has no reassignment in progress; see moldau reassign list`);
  const isCalled = (move: TopicPartition) => names.length === 0 || names.some((name) => isNamed(name)(move));
  // These come first, because a canceled reassignment takes its new replicas away.
  const reversed = await runLogDirMoves(cluster, reversals.filter(isCalled), false);
  for (const { error, path, broker, ...place } of reversed) {
    if (error !== null) printNotice(`moldau: ${error}`);
    else printLine(`${partitionName(place)} stays in ${path} on broker ${broker}`);
  }
  const called = moves.filter(isCalled);
  const wanted = called.map(({ topic, partition }) => ({ topic, partition, replicas: null }));
  const results = wanted.length === 0 ? [] : await cluster.admin.alterPartitionReassignments(wanted);
  const failed = results.filter(({ error }) => error !== undefined);
  for (const { error } of failed) printNotice(`moldau: ${error?.message}`);
  await removeThrottle(cluster);
  if (results.length > 0 || reversed.length === 0)
    printLine(`${results.length - failed.length} reassignments canceled`);
  for (const id of await drainedAmong(
    cluster,
    called.flatMap(({ removing }) => removing),
  ))
    printNotice(
      `broker ${id} stays drained, so the balancer moves nothing to it; to end that, run: moldau node recommission ${id}`,
    );
  return failed.length === 0 && reversed.every(({ error }) => error === null) ? 0 : Exit.failed;
}
