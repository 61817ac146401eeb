import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import type { Arguments, Help } from '../../command.ts';
import { awaitReassignments } from '../../reassign/await-reassignments.ts';
import { finish } from '../../reassign/run-plan.ts';

export const options = connectOptions;

export const help: Help = {
  examples: [['Wait for reassignments that were started without --wait', 'moldau reassign wait']],
};

/** Waits for reassignments that were started without `--wait`, or by another client. */
export async function run(args: Arguments<typeof options>): Promise<void> {
  await using cluster = await connectCluster(args);
  const moves = (await cluster.admin.listPartitionReassignments()).map(({ replicas, ...move }) => ({
    ...move,
    target: replicas.filter((id) => !move.removing.includes(id)),
  }));
  await awaitReassignments(cluster, moves);
  await finish(cluster, moves);
  process.stdout.write(moves.length === 0 ? 'no reassignment is in progress\n' : `moved ${moves.length} partitions\n`);
}
