import { pages } from '../page-table.ts';
import { may, mayListGroups, session } from '../session.ts';

export interface Section {
  readonly path: string;
  readonly name: string;
  /** The second keys of the section's shortcuts: `t` means `g t`. The list of shortcuts shows the first. */
  readonly keys: string;
  /** By default, a section needs Describe on the cluster. */
  readonly isOpen?: () => boolean;
}

const places: readonly Section[] = [
  { path: '', name: 'Overview', keys: 'o' },
  { path: 'topics', name: 'Topics', keys: 't', isOpen: () => true },
  { path: 'groups', name: 'Groups', keys: 'g', isOpen: mayListGroups },
  { path: 'applications', name: 'Applications', keys: 'a', isOpen: mayListGroups },
  { path: 'schemas', name: 'Schemas', keys: 'e', isOpen: () => session.value?.schemaRegistry === true },
  { path: 'brokers', name: 'Brokers', keys: 'bn' },
  { path: 'moves', name: 'Reassignments', keys: 'm' },
  { path: 'mirrors', name: 'Mirrors', keys: 'i', isOpen: () => may('describe') && session.value?.hasMirrors === true },
  { path: 'glass', name: 'Glass (replication)', keys: 'l' },
  { path: 'clients', name: 'Connections', keys: 'c' },
  { path: 'security', name: 'Security', keys: 's' },
];

/** Returns the sections that the user may open. */
export function openSections(): Section[] {
  return places.filter(({ path, isOpen }) => Object.hasOwn(pages, path) && (isOpen?.() ?? may('describe')));
}
