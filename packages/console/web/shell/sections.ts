import { pages } from '../page-table.ts';
import { may, mayListGroups, session } from '../session.ts';

export interface Section {
  readonly path: string;
  readonly name: string;
  /** The second key of the section's shortcut: `t` means `g t`. */
  readonly key: string;
  /** By default, a section needs Describe on the cluster. */
  readonly isOpen?: () => boolean;
}

const places: readonly Section[] = [
  { path: '', name: 'Overview', key: 'o' },
  { path: 'topics', name: 'Topics', key: 't', isOpen: () => true },
  { path: 'groups', name: 'Groups', key: 'g', isOpen: mayListGroups },
  { path: 'brokers', name: 'Brokers', key: 'b' },
  { path: 'nodes', name: 'Nodes', key: 'n', isOpen: () => may('describe') && session.value?.nodeOperations === true },
  { path: 'moves', name: 'Reassignments', key: 'm' },
  { path: 'mirrors', name: 'Mirrors', key: 'i', isOpen: () => may('describe') && session.value?.hasMirrors === true },
  { path: 'glass', name: 'Glass (replication)', key: 'l' },
  { path: 'clients', name: 'Connections', key: 'c' },
  { path: 'security', name: 'Security', key: 's' },
];

/** Returns the sections that the user may open. */
export function openSections(): Section[] {
  return places.filter(({ path, isOpen }) => Object.hasOwn(pages, path) && (isOpen?.() ?? may('describe')));
}
