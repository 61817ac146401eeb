import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, jsonOption, repeatable } from '../../command.ts';
import { parseStates } from '../../terminal/parse-states.ts';
import { printJson, printTable } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  state: { ...repeatable, describe: 'List only groups in this state, such as empty or stable' },
  type: {
    type: 'string',
    choices: ['classic', 'consumer', 'share'] as const,
    describe: 'List only groups of this type; consumer is the rebalance protocol of KIP-848, and share marks a queue',
  },
  ...jsonOption,
} as const;

export const help: Help = {
  examples: [['List the groups that have no members', 'moldau groups list --state empty']],
};

const STATES = ['Empty', 'PreparingRebalance', 'CompletingRebalance', 'Assigning', 'Reconciling', 'Stable', 'Dead'];

export async function run(args: Arguments<typeof options>): Promise<void> {
  const states = parseStates(args.state, STATES);
  await using cluster = await connectCluster(args);
  const groups = await cluster.admin.listGroups({ states, types: args.type === undefined ? [] : [args.type] });
  if (args.json) return printJson({ groups });
  if (groups.length > 0)
    printTable([['group', 'type', 'state'], ...groups.map(({ group, type, state }) => [group, type, state])]);
}
