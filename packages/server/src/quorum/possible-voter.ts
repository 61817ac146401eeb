import type { StateStore } from '@moldau/core';
import { supportsOperations } from '@moldau/metadata';
import type { Established } from '../founding/establish-identity.ts';
import { staticVoterIds } from '../founding/quorum-membership.ts';
import { storedRecovery } from '../recovery/stored-recovery.ts';

const KEY = 'quorum/possible-voter';

/**
 * Whether the node may have acknowledged metadata records as a voter, so that it must not lose them (R13). A lost log
 * cannot show that, and a voter may restart without the controller role. So a node that can be promoted stores the fact
 * durably before it first fetches.
 */
export async function rememberPossibleVoter(node: Established, state: StateStore): Promise<boolean> {
  const { identity, configuration } = node;
  if (staticVoterIds(node).includes(identity.nodeId) || state.get(KEY) !== undefined) return true;
  const isController = supportsOperations(configuration) && configuration['process.roles'].includes('controller');
  const isChosen = storedRecovery(state).progress.decided?.chosen === identity.nodeId;
  if (!isController && !isChosen) return false;
  await new Promise<void>((done, fail) => state.write([[KEY, true]], (error) => (error ? fail(error) : done())));
  return true;
}
