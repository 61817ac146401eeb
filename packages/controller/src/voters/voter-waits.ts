import { type Clock, runAfter, type Timers } from '@moldau/core';
import type { RequestOf } from '@moldau/kafka-protocol';
import { type ClusterImage, hasOperations, KRAFT_VERSION, type MetadataLoader } from '@moldau/metadata';
import type { AdminName } from '../runtime/controller-calls.ts';

export type VoterCondition = (committed: ClusterImage) => boolean;
export type VoterWaitResult = 'committed' | 'timed out' | 'closed';

export interface VoterWaitsPorts {
  readonly loader: MetadataLoader;
  readonly clock: Clock;
  readonly timers: Timers;
}

/** The voter set for which the response to an accepted request waits, or undefined if it does not wait. */
export function awaitedVoters(name: AdminName, request: unknown): VoterCondition | undefined {
  if (name === 'updateFeatures') {
    const { featureUpdates, validateOnly } = request as RequestOf<'updateFeatures'>;
    const raises = featureUpdates.some(({ feature, maxVersionLevel }) => feature === KRAFT_VERSION && maxVersionLevel);
    return raises && !validateOnly ? (image) => !hasOperations(image) || image.voters !== undefined : undefined;
  }
  if (name !== 'addRaftVoter' && name !== 'removeRaftVoter') return undefined;
  const { voterId, voterDirectoryId, ackWhenCommitted = true } = request as RequestOf<'addRaftVoter'>;
  if (!ackWhenCommitted) return undefined;
  return ({ voters }) =>
    voters?.some(({ id, directoryId }) => id === voterId && directoryId === voterDirectoryId) ===
    (name === 'addRaftVoter');
}

/**
 * Holds responses until a voter change is committed. It watches the committed image, so a wait outlives this node's
 * leadership, which the change itself may end.
 */
export class VoterWaits {
  readonly #ports: VoterWaitsPorts;
  readonly #waits = new Set<(result: VoterWaitResult) => void>();

  constructor(ports: VoterWaitsPorts) {
    this.#ports = ports;
  }

  add(condition: VoterCondition, timeoutMs: number, done: (result: VoterWaitResult) => void): void {
    const { loader } = this.#ports;
    if (condition(loader.image)) return done('committed');
    const finish = (result: VoterWaitResult) => {
      this.#waits.delete(finish);
      detach();
      timer.cancel();
      done(result);
    };
    const detach = loader.listen((image) => {
      if (condition(image)) finish('committed');
    });
    const timer = runAfter(this.#ports, timeoutMs, () => finish('timed out'));
    this.#waits.add(finish);
  }

  close(): void {
    for (const finish of this.#waits) finish('closed');
  }
}
