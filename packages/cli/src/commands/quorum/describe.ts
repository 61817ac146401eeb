import { describeQuorum } from '@moldau/operations';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import type { Arguments, Help } from '../../command.ts';
import { printJson, printLine, printTable } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  json: { type: 'boolean', default: false, describe: 'Print JSON' },
} as const;

export const help: Help = {
  examples: [["Show the quorum's leader and the lag of each node", 'moldau quorum describe']],
};

export async function run(args: Arguments<typeof options>): Promise<void> {
  await using cluster = await connectCluster(args);
  const quorum = await describeQuorum(cluster);
  if (args.json) return printJson(quorum);
  const { clusterId, leaderId, leaderEpoch, highWatermark, voters, observers } = quorum;
  printLine(
    `cluster ${clusterId}: node ${leaderId} leads in epoch ${leaderEpoch}, committed up to offset ${highWatermark}`,
  );
  const row = (role: string) => (member: (typeof voters)[number]) => {
    return [member.id, member.id === leaderId ? 'leader' : role, member.logEndOffset, member.lag];
  };
  printTable([['node', 'role', 'log end', 'lag'], ...voters.map(row('voter')), ...observers.map(row('observer'))]);
}
