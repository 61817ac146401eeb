// The state of applications, for their own pages and for those of groups.
import type {
  ApplicationList,
  ApplicationRow,
  ApplicationState,
  DescribedApplication,
} from '@moldau/operations/shapes';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { callApi, named } from '../../api.ts';
import { clock, visible } from '../../format.ts';
import { lost } from '../../live.ts';
import { State, type Tone } from '../../parts/state.tsx';
import { href } from '../../route.ts';
import { type QueryResult, useQuery } from '../../use-query.ts';

const REFRESH_MS = 5000;
/** Longer than the pause between two requests plus the node's time limit for one. */
const VALID_MS = 20_000;

/** Ordered from worst to best. */
export const tones: Readonly<Record<ApplicationState, Tone>> = {
  failed: 'bad',
  stalled: 'bad',
  stopped: 'bad',
  unhealthy: 'bad',
  behind: 'bad',
  unknown: 'warn',
  restoring: 'warn',
  running: 'good',
};

export function StateLabel({ state }: { state: ApplicationState }) {
  return <State is={tones[state]}>{state}</State>;
}

export function ApplicationLink({ name }: { name: string }) {
  return <a href={href(['applications', name])}>{visible(name)}</a>;
}

export function useApplications(): QueryResult<ApplicationList> {
  return useCurrent<ApplicationList>('applications', ({ applications }, cause) => ({
    applications: applications.map((row) => doubted(row, cause)),
  }));
}

export function useApplication(name: string): QueryResult<DescribedApplication> {
  return useCurrent<DescribedApplication>(`applications/${named(name)}`, (application, cause) => ({
    ...doubted(application, cause),
    tasks: application.tasks.map((task) => doubted(task, null)),
    steps: application.steps.map((step) => ({ ...step, rate: null })),
  }));
}

function doubted<Row extends Pick<ApplicationRow, 'state' | 'cause'>>(row: Row, cause: string | null): Row {
  return row.state === 'running' ? { ...row, state: 'unknown', cause } : row;
}

/** Polls a route. The value passes through `outdate` while requests fail or hang, or the page is paused or hidden. */
function useCurrent<T>(path: string, outdate: (value: T, cause: string) => T): QueryResult<T> {
  const load = async (signal: AbortSignal) => ({
    at: Date.now(),
    body: await callApi<T>('GET', path, undefined, signal),
  });
  const { value, ...rest } = useQuery(path, load, { everyMs: REFRESH_MS });
  const [expired, setExpired] = useState<typeof value>();
  useEffect(() => {
    const timer = value && setTimeout(() => setExpired(value), value.at + VALID_MS - Date.now());
    return () => clearTimeout(timer);
  }, [value]);
  const isOld = expired === value || rest.error !== undefined || lost.value !== undefined;
  const shown = useMemo(
    () => (value && isOld ? outdate(value.body, `this page was last updated at ${clock(value.at)}`) : value?.body),
    [value, isOld],
  );
  return { ...rest, value: shown };
}
