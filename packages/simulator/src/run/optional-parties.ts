import { AclWorkload } from '../client/acl-workload.ts';
import { CompactionWorkload } from '../client/compaction-workload.ts';
import { ConnectorWorkload } from '../client/connectors/connector-workload.ts';
import { startMoves } from '../client/directory-moves.ts';
import { LifeWorkload } from '../client/life/life-workload.ts';
import { MirrorWorkload } from '../client/mirror/mirror-workload.ts';
import { Pipeline } from '../client/pipeline/pipeline.ts';
import { ProcessingWorkload } from '../client/processing/processing-workload.ts';
import { QueueWorkload } from '../client/queue/queue-workload.ts';
import { RegistryWorkload } from '../client/registry-workload.ts';
import { RemoteWorkload } from '../client/remote/remote-workload.ts';
import { ResizingWorkload } from '../client/resizing-workload.ts';
import { TransactionWorkload } from '../client/transaction/transaction-workload.ts';
import type { ClusterWorld } from '../cluster/cluster-world.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { Party } from './party.ts';
import type { RunOptions } from './run-options.ts';

/** Creates the workloads of the run's features, in the order in which the run waits for them. */
export function optionalParties(world: ClusterWorld, random: SeededRandom, options: RunOptions): Party[] {
  const { movePauseMs } = options;
  const remote = options.remote && new RemoteWorkload(world, random.fork('remote'), options.remote);
  const transactions = options.transactions && new TransactionWorkload(world, options.transactions);
  if (transactions !== undefined) transactions.wholeLog = remote?.transactionalLog;
  const parties: (Party | undefined)[] = [
    options.resizing && new ResizingWorkload(world, random.fork('operators'), options.resizing),
    movePauseMs === undefined ? undefined : { start: () => startMoves(world, movePauseMs) },
    options.features.includes('ACLs') ? new AclWorkload(world) : undefined,
    options.mirror && new MirrorWorkload(world, random.fork('mirror'), options.mirror),
    options.queue && new QueueWorkload(world, options.queue),
    remote,
    options.keyed && new CompactionWorkload(world, options.keyed),
    options.pipeline && new Pipeline(world, random.fork('pipeline'), options.pipeline),
    options.processing && new ProcessingWorkload(world, random.fork('processing'), options.processing),
    options.features.includes('registry') ? new RegistryWorkload(world) : undefined,
    options.features.includes('connectors') ? new ConnectorWorkload(world, random.fork('connectors')) : undefined,
    new LifeWorkload(world, random.fork('life'), { features: options.features, tiered: options.remote?.configs }),
    // Its search for open transactions is slow while logs still change.
    transactions,
  ];
  return parties.filter((party) => party !== undefined);
}
