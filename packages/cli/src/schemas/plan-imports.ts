// Makes the requests that import versions, and tries each on a preview of the built-in registry. It writes nothing.
import type { AssignedId, ImportPreview } from '@moldau/registry/import-preview';
import { type RegistryContents, type Version, versionName } from './read-registry.ts';

/** The copy sends exactly this. */
export interface Import {
  readonly version: Version;
  readonly query: string;
  readonly body: object;
}

export interface ImportPlan {
  /** The versions of one round use only those of earlier rounds. */
  readonly imports: readonly (readonly Import[])[];
  /** The permanently deleted ids that get another schema or guid. */
  readonly reusedIds: readonly number[];
  readonly obstacles: readonly string[];
}

export interface ImportRules {
  readonly isBuiltIn: boolean;
  /** Absent if the target does not list them, as other vendors' registries and Moldau 0.2 do not. */
  readonly ids: ReadonlyMap<number, AssignedId> | undefined;
  readonly reuseDeletedIds: boolean;
}

const REUSE = '?reuseDeletedId=true';

/** The remedy for a version of the target whose id the source needs. */
export const FREE_THE_ID = 'delete it there permanently if no record has its id, or else copy into another cluster';

export function takenId(version: Version, holder: Version): string {
  return `the id ${version.id} of ${versionName(version)} names another schema on the target, in ${versionName(holder)}; ${FREE_THE_ID}`;
}

function importOf(version: Version, hasGuid: boolean, query = ''): Import {
  const { id, guid, schemaType, schema, references, metadata } = version;
  const body = { version: version.version, id, schemaType, schema, references, metadata, ...(hasGuid && { guid }) };
  return { version, query, body };
}

export async function planImports(
  rounds: readonly (readonly Version[])[],
  target: RegistryContents,
  { isBuiltIn, ids, reuseDeletedIds }: ImportRules,
): Promise<ImportPlan> {
  if (ids === undefined || rounds.flat().length === 0) {
    const imports = rounds.map((round) => round.map((each) => importOf(each, isBuiltIn)));
    return { imports, reusedIds: [], obstacles: [] };
  }
  const { ImportPreview } = await import('@moldau/registry/import-preview');
  const versions = [...target.versions.values()];
  const preview = new ImportPreview(ids.values(), versions);
  const [obstacles, reused, rejected] = [[] as string[], new Set<number>(), new Set<string>()];
  const plan = (version: Version): Import[] => {
    const [name, { id }, assigned] = [versionName(version), version, ids.get(version.id)];
    // Imports run concurrently, so each one with a reused id may be the first.
    const found = firstAccepted(preview, reused.has(id) ? [importOf(version, true, REUSE)] : choicesFor(version));
    if ('query' in found) {
      if (found.query === REUSE && !reused.has(id) && !reuseDeletedIds) obstacles.push(deletedId(version));
      if (found.query === REUSE) reused.add(id);
      return [found];
    }
    rejected.add(name);
    if (version.references?.some((used) => rejected.has(versionName(used)))) return [];
    const holder = assigned && found.error === 'NOT_PERMITTED' && versions.find((each) => each.id === id);
    obstacles.push(holder ? takenId(version, holder) : `the target rejects ${name}: ${found.message}`);
    return [];
  };
  // A guid that the target does not take is left out, and --finish reports that.
  const choicesFor = (version: Version) => {
    const [withGuid, withoutGuid] = [importOf(version, true), importOf(version, false)];
    const reusing = ids.get(version.id)?.deleted ? [importOf(version, true, REUSE)] : [];
    return reuseDeletedIds ? [withGuid, ...reusing, withoutGuid] : [withGuid, withoutGuid, ...reusing];
  };
  return { imports: rounds.map((round) => round.flatMap(plan)), reusedIds: [...reused], obstacles };
}

/** Returns the last error if the preview accepts none. */
function firstAccepted(preview: ImportPreview, choices: readonly Import[]) {
  let error: ReturnType<ImportPreview['attempt']>;
  for (const choice of choices) {
    error = preview.attempt(choice.version.subject, choice.query, choice.body);
    if (error === undefined) return choice;
  }
  return error!;
}

function deletedId(version: Version): string {
  return `the id ${version.id} of ${versionName(version)} named another schema on the target until its permanent deletion; if no record has it from there, stop the target's clients, which may have cached it, and add --reuse-deleted-ids`;
}
