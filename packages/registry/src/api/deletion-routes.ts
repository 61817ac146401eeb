import { Operation } from '@moldau/security';
import { reject } from '../registry-error.ts';
import type { Entry, VersionEntry } from '../store/entries.ts';
import { isLive } from '../store/registry-state.ts';
import type { Plan, Planner } from '../store/schema-writer.ts';
import { readVersion } from './read-input.ts';
import { checkWritable, findVersion, flag, type Route, type RouteContext, subjectNotFound } from './route.ts';

export const deletionRoutes: readonly Route[] = [
  { method: 'DELETE', path: 'subjects/:subject', begin: deleteSubject },
  { method: 'DELETE', path: 'subjects/:subject/versions/:version', begin: deleteVersion },
];

const SOFT_FIRST = 'must be soft-deleted before it is deleted permanently';
const ALREADY_SOFT = 'is already soft-deleted; add permanent=true to delete it permanently';

function deleteSubject(context: RouteContext): Planner {
  const { log, subject, permissions, query } = context;
  permissions.authorize(Operation.DELETE, subject);
  const isPermanent = flag(query, 'permanent');
  return () => {
    const all = log.state.versions(subject);
    const live = all.filter(isLive);
    const name = `subject '${subject}'`;
    if (all.length === 0) subjectNotFound(subject);
    if (isPermanent && live.length > 0) reject('SUBJECT_NOT_SOFT_DELETED', `${name} ${SOFT_FIRST}`);
    if (!isPermanent && live.length === 0) reject('SUBJECT_SOFT_DELETED', `${name} ${ALREADY_SOFT}`);
    const versions = isPermanent ? all : live;
    return { ...deletion(context, name, versions, isPermanent), response: versions.map(({ version }) => version) };
  };
}

function deleteVersion(context: RouteContext): Planner {
  const { log, subject, permissions, query, params } = context;
  permissions.authorize(Operation.DELETE, subject);
  const [version, isPermanent] = [readVersion(params.version), flag(query, 'permanent')];
  return () => {
    const found = findVersion(log.state, subject, version, version === 'latest' && !isPermanent ? isLive : () => true);
    const name = `version ${found.version} of subject '${subject}'`;
    if (isPermanent && isLive(found)) reject('VERSION_NOT_SOFT_DELETED', `${name} ${SOFT_FIRST}`);
    if (!isPermanent && !isLive(found)) reject('VERSION_SOFT_DELETED', `${name} ${ALREADY_SOFT}`);
    return { ...deletion(context, name, [found], isPermanent), response: found.version };
  };
}

function deletion(
  context: RouteContext,
  name: string,
  versions: readonly VersionEntry[],
  isPermanent: boolean,
): Omit<Plan, 'response'> {
  const { log, subject } = context;
  const { state } = log;
  checkWritable(context);
  const deleted = new Set(versions);
  const isImporting = state.effectiveMode(subject) === 'IMPORT';
  // The id of a soft-deleted version still resolves, so its references must too (SR7).
  const isObstacle = (referrer: VersionEntry) =>
    !deleted.has(referrer) && (isPermanent || (isLive(referrer) && !isImporting));
  for (const version of versions) {
    const referrer = state.referrersOf(version).find(isObstacle);
    if (referrer !== undefined)
      reject(
        'REFERENCE_EXISTS',
        `the schema with id ${referrer.id} references version ${version.version} of subject '${subject}'`,
      );
  }
  const entries: Entry[] = versions.map((each) => ({
    ...each,
    state: isPermanent ? 'permanently-deleted' : 'soft-deleted',
  }));
  if (!isPermanent) return { entries, what: `soft-delete ${name}` };
  for (const id of new Set(versions.map((each) => each.id)))
    if (Iterator.from(state.versionsWithId(id)).every((each) => deleted.has(each)))
      entries.push({ ...state.get('id', id)!, content: undefined });
  if (versions.length === state.versions(subject).length && !isImporting)
    for (const kind of ['config', 'mode'] as const) if (state.get(kind, subject)) entries.push({ kind, subject });
  return { entries, what: `permanently delete ${name}` };
}
