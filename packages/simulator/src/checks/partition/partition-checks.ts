import type { PartitionRegistration } from '@moldau/metadata';
import { CommittedStays } from './committed-stays.ts';
import { EpochsAgree } from './epochs-agree.ts';
import { EpochsAsLogged } from './epochs-as-logged.ts';
import { EpochsAscend } from './epochs-ascend.ts';
import { EqualReplicas } from './equal-replicas.ts';
import { FlushedIsOnDisk } from './flushed-is-on-disk.ts';
import { InSyncMeansFlushed } from './in-sync-means-flushed.ts';
import { IsrIsCounted } from './isr-is-counted.ts';
import { LeaderHasCommitted } from './leader-has-committed.ts';
import { NewestValuesStay } from './newest-values-stay.ts';
import { OneLeaderPerEpoch } from './one-leader-per-epoch.ts';
import type { PartitionCheck } from './partition-check.ts';
import { ProducersAsLogged } from './producers-as-logged.ts';
import { SuccessorHasAcknowledged } from './successor-has-acknowledged.ts';
import { TimesAsLogged } from './times-as-logged.ts';

/** Creates the checks that run on the replicas of one partition after every event. */
export function partitionChecks(agreed: () => PartitionRegistration | undefined): PartitionCheck[] {
  return [
    // This check comes first because it updates the observed logs.
    new EqualReplicas(),
    new CommittedStays(),
    new FlushedIsOnDisk(),
    new EpochsAgree(),
    new EpochsAscend(),
    new OneLeaderPerEpoch(),
    new LeaderHasCommitted(agreed),
    new InSyncMeansFlushed(agreed),
    new IsrIsCounted(agreed),
    new SuccessorHasAcknowledged(),
    new ProducersAsLogged(),
    new EpochsAsLogged(),
    new TimesAsLogged(),
    new NewestValuesStay(),
  ];
}
