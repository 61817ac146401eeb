import { findTopic } from '@moldau/operations';
import { connectMoldau } from '../../client/connect-options.ts';
import { type Arguments, type Help, INT16_MAX } from '../../command.ts';
import { CommandFailure } from '../../command-failure.ts';
import { parseBrokers } from '../../reassign/parse-brokers.ts';
import { reassignOptions, runPlan } from '../../reassign/run-plan.ts';

export const options = {
  ...reassignOptions,
  'replicas-to': { type: 'string', describe: 'The ids of the brokers to place the replicas on, such as 1,2,3' },
  'replication-factor': { type: 'number', max: INT16_MAX, describe: 'The new replication factor' },
} as const;

export const help: Help = {
  positionals: { name: 'The topic name' },
  examples: [
    ["Change a topic's replication factor", 'moldau reassign topic orders --replication-factor 2 --execute --wait'],
  ],
};

export async function run(args: Arguments<typeof options, { readonly name: string }>): Promise<number> {
  const { name, replicasTo, replicationFactor } = args;
  if (replicasTo === undefined && replicationFactor === undefined)
    throw new CommandFailure('usage', 'nothing to change; give --replicas-to 1,2,3 or --replication-factor N');
  if (replicationFactor !== undefined && !(Number.isInteger(replicationFactor) && replicationFactor > 0))
    throw new CommandFailure('usage', `--replication-factor ${replicationFactor}: expected an integer of at least 1`);
  await using cluster = await connectMoldau('moldau reassign', args);
  await findTopic(cluster, name);
  const brokers = replicasTo === undefined ? undefined : parseBrokers('replicas-to', replicasTo);
  return await runPlan(cluster, { kind: 'topics', topics: [name], brokers, replicationFactor }, args);
}
