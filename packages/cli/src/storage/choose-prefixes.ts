import type { StoredTopic } from '@moldau/client';
import { CommandFailure } from '../command-failure.ts';

/** The prefix to restore for a topic name. It rejects if the name alone does not decide. */
export function prefixOf(stored: readonly StoredTopic[], name: string, id: string | undefined): StoredTopic {
  const named = stored.filter((topic) => topic.name === name && topic.use !== 'deleting');
  const candidates = named.filter(({ remoteId, supersededBy }) => (id === undefined ? !supersededBy : remoteId === id));
  if (candidates.length === 1) return candidates[0]!;
  const ids = candidates.map(({ remoteId }) => remoteId).join(', ');
  throw new CommandFailure(
    'rejected',
    candidates.length === 0
      ? `the store has no topic '${name}'${id === undefined ? '' : ` with the id ${id}`}; see moldau storage list`
      : `the store has ${candidates.length} topics named '${name}' (${ids}); compare them in moldau storage list, and choose one with moldau storage restore ${name} --id ID`,
  );
}

/** One prefix for each name that this cluster does not use yet. It never guesses which cluster is the lost one. */
export function allPrefixes(stored: readonly StoredTopic[], fromCluster: string | undefined): StoredTopic[] {
  const named = stored.filter(({ name, use }) => name !== '' && use !== 'deleting');
  const clusters = Map.groupBy(named, ({ clusterId }) => clusterId);
  const offered = fromCluster === undefined ? named : clusters.get(fromCluster);
  if (offered === undefined)
    throw new CommandFailure('rejected', `the store has no topic of cluster ${fromCluster}; see moldau storage list`);
  const present = new Set(stored.map(({ usedBy }) => usedBy));
  const unused = offered.filter(({ name, use, supersededBy }) => use === '' && !supersededBy && !present.has(name));
  if (unused.length > 0 && fromCluster === undefined && clusters.size > 1)
    throw new CommandFailure(
      'rejected',
      `the store has topics of ${clusters.size} clusters (${[...clusters.keys()].join(', ')}), which may still run; compare them in moldau storage list, and choose one with --from-cluster ID`,
    );
  return Array.from(
    Map.groupBy(unused, ({ name }) => name),
    ([name, same]) => prefixOf(same, name, undefined),
  );
}
