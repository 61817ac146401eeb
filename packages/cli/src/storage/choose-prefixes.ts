import type { StoredTopic } from '@moldau/client';
import { CommandFailure } from '../command-failure.ts';

/** The prefix to restore for a topic name. It rejects if the name alone does not decide. */
export function prefixOf(stored: readonly StoredTopic[], name: string, id: string | undefined): StoredTopic {
  const named = stored.filter((topic) => topic.name === name && topic.use !== 'deleting');
  const candidates = id === undefined ? withoutPredecessors(named) : named.filter(({ remoteId }) => remoteId === id);
  if (candidates.length === 1) return candidates[0]!;
  const ids = candidates.map(({ remoteId }) => remoteId).join(', ');
  throw new CommandFailure(
    'rejected',
    candidates.length === 0
      ? `the store has no topic '${name}'${id === undefined ? '' : ` with the id ${id}`}; see moldau storage list`
      : `the store has ${candidates.length} topics named '${name}' (${ids}); choose one with moldau storage restore ${name} --id ID`,
  );
}

/** One prefix for each name that the cluster does not use yet. */
export function allPrefixes(stored: readonly StoredTopic[]): StoredTopic[] {
  const unused = withoutPredecessors(stored).filter(({ name, use }) => name !== '' && use === '');
  return [...new Set(unused.map(({ name }) => name))].map((name) => prefixOf(unused, name, undefined));
}

/** A topic that was restored before has all records of its source under its own id, and later ones too. */
function withoutPredecessors(topics: readonly StoredTopic[]): StoredTopic[] {
  const continued = new Set(topics.flatMap(({ name, continues }) => continues.map((id) => `${name} ${id}`)));
  return topics.filter(({ name, remoteId }) => !continued.has(`${name} ${remoteId}`));
}
