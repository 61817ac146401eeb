import type { FunctionComponent } from 'preact';
import { Brokers } from './pages/brokers/brokers.tsx';
import { Clients } from './pages/clients.tsx';
import { Groups } from './pages/groups/groups.tsx';
import { Overview } from './pages/overview.tsx';
import { Topics } from './pages/topics/topics.tsx';
import type { PageProps } from './route.ts';

export type Page = FunctionComponent<PageProps>;

/** Keyed by the first path segment. Rarely used pages are loaded on demand. */
export const pages: Readonly<Record<string, () => Page | Promise<Page>>> = {
  '': () => Overview,
  topics: () => Topics,
  groups: () => Groups,
  applications: () => import('./late-pages.ts').then(({ Applications }) => Applications),
  schemas: () => import('./late-pages.ts').then(({ Subjects }) => Subjects),
  brokers: () => Brokers,
  moves: () => import('./late-pages.ts').then(({ Reassignments }) => Reassignments),
  mirrors: () => import('./late-pages.ts').then(({ Mirrors }) => Mirrors),
  glass: () => import('./late-pages.ts').then(({ Glass }) => Glass),
  security: () => import('./late-pages.ts').then(({ Security }) => Security),
  clients: () => Clients,
};
