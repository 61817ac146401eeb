import { mapConcurrently } from '@moldau/core';
import { type RegistryError, type RegistryRequests, type ServedSchema, subjectPath } from '@moldau/schemas/internal';

/** The built-in registry commits concurrent changes together. */
export const REQUESTS_IN_FLIGHT = 48;
/** Confluent's default for the longest page of `/schemas`. A registry may have a lower limit. */
const PAGE_LENGTH = 1000;

export interface Version extends ServedSchema {
  readonly subject: string;
  readonly version: number;
  readonly id: number;
  readonly guid?: string;
  readonly metadata?: object;
  readonly ruleSet?: object;
  readonly deleted?: boolean;
}

export type Config = Readonly<Record<string, unknown>>;

/** What a subject or the whole registry has set. */
export interface Scope {
  readonly config: Config;
  readonly mode: string | undefined;
}

export interface RegistryContents extends Scope {
  readonly subjects: ReadonlyMap<string, Scope>;
  /** By `versionName`, including the soft-deleted ones. */
  readonly versions: ReadonlyMap<string, Version>;
}

export function versionName({ subject, version }: Pick<Version, 'subject' | 'version'>): string {
  return `${subject} version ${version}`;
}

export function scopePath(kind: 'config' | 'mode', subject?: string): string {
  return subject === undefined ? `/${kind}` : subjectPath(subject, kind);
}

/** Throws every error but a registry's "not found". */
export function ignoreMissing(error: RegistryError): undefined {
  if (error.status !== 404 || error.errorCode === undefined) throw error;
}

/** Throws every error but those of a registry or a gateway that lacks the route. */
export function ignoreUnsupported(error: RegistryError): undefined {
  if (![403, 404, 405, 501].includes(error.status!)) throw error;
}

export async function versionNumbers(registry: RegistryRequests, subject: string, deleted = false): Promise<number[]> {
  const path = `${subjectPath(subject)}/versions?deleted=${deleted}`;
  return ((await registry.request<number[]>('GET', path).catch(ignoreMissing)) ?? []).sort((a, b) => a - b);
}

export function readVersion(registry: RegistryRequests, subject: string, version: number): Promise<Version> {
  return registry.request('GET', `${subjectPath(subject)}/versions/${version}?deleted=true`);
}

export async function readMode(registry: RegistryRequests, subject?: string): Promise<string | undefined> {
  return (await registry.request<Scope>('GET', scopePath('mode', subject)).catch(ignoreMissing))?.mode;
}

export async function readSubjects(registry: RegistryRequests, deleted: boolean): Promise<string[]> {
  return [...(await readPages<string>(registry, `/subjects?deleted=${deleted}`, String)).keys()].sort();
}

/** Reads until a page adds nothing, because a registry may shorten its pages or ignore `offset`. */
export async function readPages<Item, Name = string>(
  registry: RegistryRequests,
  path: string,
  nameOf: (item: Item) => Name,
) {
  const items = new Map<Name, Item>();
  for (let offset = 0, known = -1; items.size > known;) {
    known = items.size;
    const page = await registry.request<Item[]>(
      'GET',
      `${path}${path.includes('?') ? '&' : '?'}offset=${offset}&limit=${PAGE_LENGTH}`,
    );
    for (const item of page) items.set(nameOf(item), item);
    offset += page.length;
  }
  return items;
}

/**
 * Each subject's own lists say which versions exist. `/schemas` only saves requests: some registries lack it or do not
 * mark deletions in it, and its pages shift during a change.
 */
export async function readRegistry(
  registry: RegistryRequests,
  onProgress: (fraction: number) => void,
): Promise<RegistryContents> {
  const readScope = async (subject?: string): Promise<Scope> => ({
    mode: await readMode(registry, subject),
    config: (await registry.request<Config>('GET', scopePath('config', subject)).catch(ignoreMissing)) ?? {},
  });
  const global = await readScope();
  const names = await readSubjects(registry, true);
  const listed = await readPages<Version>(registry, '/schemas?deleted=true', versionName).catch(ignoreUnsupported);
  const [subjects, versions] = [new Map<string, Scope>(), new Map<string, Version>()];
  await mapConcurrently(names, REQUESTS_IN_FLIGHT, async (subject) => {
    subjects.set(subject, await readScope(subject));
    // In this order, a version that is registered meanwhile is not taken for a deleted one.
    const all = await versionNumbers(registry, subject, true);
    const live = new Set(await versionNumbers(registry, subject));
    for (const version of all) {
      const name = versionName({ subject, version });
      const found = listed?.get(name) ?? (await readVersion(registry, subject, version).catch(ignoreMissing));
      if (found !== undefined) versions.set(name, { ...found, deleted: !live.has(version) });
    }
    onProgress(subjects.size / names.length);
  });
  return { ...global, subjects, versions };
}
