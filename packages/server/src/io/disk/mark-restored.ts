import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Configuration, StartRefused } from '@moldau/core';
import { drillClusterId, OPERATIONS_SETTING, supportsOperations } from '@moldau/metadata';
import { type NodeIdentity, storedIdentity } from '../../node-identity.ts';
import { drillRows, restoredRows } from '../../recovery/stored-recovery.ts';
import { systemRandom } from '../process/random.ts';
import { DirectoryLocks } from './directory-locks.ts';
import { nodeDirectories } from './node-directories.ts';
import { STATE_FILE } from './state-directory.ts';
import { LmdbStateStore } from './state-store.ts';

/** Marks a node's directory as a copy from a backup. Throws StartRefused if it has no data, or a node uses one of the directories. */
export async function markRestored(
  configuration: Configuration,
  { isForDrill = false }: { readonly isForDrill?: boolean } = {},
): Promise<NodeIdentity & { readonly directory: string }> {
  if (!supportsOperations(configuration))
    throw new StartRefused(
      'restoring from a backup needs the feature operations.version',
      `set ${OPERATIONS_SETTING}=true`,
    );
  const { directory, logDirs } = await nodeDirectories(configuration);
  const empty = new StartRefused(`${directory} holds no data of a node`, 'copy the backup there, or correct log.dirs');
  if (!existsSync(join(directory, STATE_FILE))) throw empty;
  const state = await LmdbStateStore.open(directory);
  try {
    const locks = await DirectoryLocks.take(configuration, directory, logDirs);
    await locks.release(); // The mark changes only the home directory.
    const identity = storedIdentity(state);
    if (identity === undefined) throw empty;
    const drillId = drillClusterId(identity.clusterId);
    if (isForDrill && (configuration['cluster.id'] ?? drillId) !== drillId)
      throw new StartRefused(
        'a drill has a cluster id of its own, but the settings name another one',
        `remove cluster.id, or set cluster.id=${drillId}`,
      );
    const rows = (isForDrill ? drillRows : restoredRows)(state, systemRandom);
    await new Promise<void>((done, fail) => {
      state.write(rows, (error) => (error ? fail(error) : done()));
    });
    return { ...storedIdentity(state)!, directory };
  } finally {
    await state.close();
  }
}
