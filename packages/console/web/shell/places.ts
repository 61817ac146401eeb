import { pages } from '../page-table.ts';
import { may } from '../session.ts';

export interface Place {
  readonly path: string;
  readonly name: string;
  /** Pressed after `g`. */
  readonly key: string;
  /** It needs no Describe on the cluster. */
  readonly isForAll?: true;
}

const places: readonly Place[] = [
  { path: '', name: 'Overview', key: 'o' },
  { path: 'topics', name: 'Topics', key: 't', isForAll: true },
  { path: 'groups', name: 'Groups', key: 'g', isForAll: true },
  { path: 'brokers', name: 'Brokers', key: 'b' },
  { path: 'moves', name: 'Moves', key: 'm' },
  { path: 'glass', name: 'Glass', key: 'l' },
  { path: 'clients', name: 'Connections', key: 'c' },
  { path: 'security', name: 'Security', key: 's' },
];

/** The pages that this visitor can open. */
export function openPlaces(): Place[] {
  return places.filter(({ path, isForAll }) => Object.hasOwn(pages, path) && (isForAll || may('describe')));
}
