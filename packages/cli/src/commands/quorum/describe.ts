import { describeQuorum } from '@moldau/operations';
import { connectMoldau, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, jsonOption } from '../../command.ts';
import { printJson, printLine, printTable } from '../../terminal/print.ts';

export const options = { ...connectOptions, ...jsonOption } as const;

export const help: Help = {
  examples: [["Show the quorum's leader and the lag of each node", 'moldau quorum describe']],
};

export async function run(args: Arguments<typeof options>): Promise<void> {
  await using cluster = await connectMoldau('moldau quorum', args);
  const quorum = await describeQuorum(cluster);
  if (args.json) return printJson(quorum);
  const { clusterId, leaderId, leaderEpoch, highWatermark, voters, observers } = quorum;
  printLine(
    `cluster ${clusterId}: node ${leaderId} leads in epoch ${leaderEpoch}, committed up to offset ${highWatermark}`,
  );
  // A node that has lost its disk is listed under both keys for a while.
  const leader = [...voters, ...observers].find(({ id }) => id === leaderId);
  const hasKeys = voters.some(({ address }) => address !== undefined);
  const row = (role: string) => (member: (typeof voters)[number]) => {
    const key = hasKeys ? [member.directoryId, member.address ?? '-'] : [];
    return [member.id, member === leader ? 'leader' : role, member.logEndOffset, member.lag, ...key];
  };
  const header = ['node', 'role', 'log end', 'lag', ...(hasKeys ? ['directory', 'address'] : [])];
  printTable([header, ...voters.map(row('voter')), ...observers.map(row('observer'))]);
}
