import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, jsonOption, repeatable } from '../../command.ts';
import { parseDuration } from '../../terminal/parse-duration.ts';
import { parseStates } from '../../terminal/parse-states.ts';
import { printJson, printTable } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  state: { ...repeatable, describe: 'List only transactions in this state, such as ongoing or prepare-commit' },
  'longer-than': {
    type: 'string',
    describe: 'List only transactions that have been open for longer than this, such as 10m',
  },
  ...jsonOption,
} as const;

export const help: Help = {
  examples: [['List long-running transactions', 'moldau transactions list --longer-than 10m']],
};

const STATES = ['Empty', 'Ongoing', 'PrepareCommit', 'PrepareAbort', 'CompleteCommit', 'CompleteAbort'];

export async function run(args: Arguments<typeof options>): Promise<void> {
  const states = parseStates(args.state, STATES);
  const longerThan = args['longer-than'];
  const longerThanMs = longerThan === undefined ? 0 : parseDuration('longer-than', longerThan);
  await using cluster = await connectCluster(args);
  const transactions = await cluster.admin.listTransactions({ states, longerThanMs });
  if (args.json) return printJson({ transactions });
  if (transactions.length > 0)
    printTable([
      ['transactional id', 'producer', 'state'],
      ...transactions.map(({ transactionalId, producerId, state }) => [transactionalId, producerId, state]),
    ]);
}
