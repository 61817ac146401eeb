import type { ApplicationKind, ApplicationList } from '@moldau/operations/shapes';
import { useMemo } from 'preact/hooks';
import { callApi } from '../../api.ts';
import { mayListGroups } from '../../session.ts';
import { useQuery } from '../../use-query.ts';

/** An application creates its topics before it can be recognized, so the page looks again. */
const REFRESH_MS = 30_000;
const OWN_TOPIC = /^(.+)\.(?:(moldau-status|tasks|late|requests|failed)|[\w-]+\.(changelog|repartition))$/;

/** The last word of each topic that an application creates for itself. */
const ENDINGS: Readonly<Record<ApplicationKind, readonly string[]>> = {
  topology: ['moldau-status', 'tasks', 'changelog', 'repartition', 'late'],
  scheduler: ['moldau-status', 'tasks', 'changelog', 'requests', 'failed'],
  source: ['moldau-status', 'tasks', 'failed'],
  sink: ['moldau-status', 'failed'],
};

/** Maps each internal topic among these to the name of its application. */
export function useOwners(topics: readonly { readonly name: string }[] | undefined): ReadonlyMap<string, string> {
  const candidates = useMemo(
    () => (topics ?? []).map(({ name }) => OWN_TOPIC.exec(name)).filter((match) => match !== null),
    [topics],
  );
  const key = candidates.length > 0 && mayListGroups() ? String(candidates.length) : undefined;
  const load = (signal: AbortSignal) => callApi<ApplicationList>('GET', 'applications', undefined, signal);
  const { value } = useQuery(key, load, { everyMs: REFRESH_MS, keeps: true });
  return useMemo(() => {
    const endings = new Map(value?.applications.map(({ name, kind }) => [name, ENDINGS[kind]]));
    const owned = candidates.filter(([, name, word, step]) => endings.get(name!)?.includes(word ?? step!));
    return new Map(owned.map(([topic, name]) => [topic, name!]));
  }, [candidates, value]);
}
