import { BrokerLoads } from '@moldau/operations';
import { connectMoldau, connectOptions } from '../../client/connect-options.ts';
import { hasQuorum } from '../../client/has-quorum.ts';
import { type Arguments, type Help, jsonOption } from '../../command.ts';
import { printJson, printTable } from '../../terminal/print.ts';

export const options = { ...connectOptions, ...jsonOption } as const;

export const help: Help = {
  examples: [['List the brokers', 'moldau brokers list']],
};

/** How long to wait for an active controller. It is long enough for an election to finish. */
const QUORUM_MS = 2000;

export async function run(args: Arguments<typeof options>): Promise<void> {
  await using cluster = await connectMoldau('moldau brokers', args);
  const [{ brokers: known, topics }, hasActiveController] = await Promise.all([
    cluster.admin.metadata({ internal: true }),
    hasQuorum(cluster, QUORUM_MS),
  ]);
  if (!hasActiveController) process.stderr.write('no active controller: the broker states may be out of date\n');
  const loads = new BrokerLoads();
  for (const { partitions } of topics) for (const partition of partitions) loads.add(partition);
  const brokers = loads.rows(known);
  if (args.json) return printJson({ brokers });
  printTable([
    ['id', 'address', 'rack', 'state', 'leaders', 'replicas'],
    ...brokers.map((broker) => [
      broker.id,
      `${broker.host}:${broker.port}`,
      broker.rack ?? '-',
      broker.state,
      broker.leaders,
      broker.replicas,
    ]),
  ]);
}
