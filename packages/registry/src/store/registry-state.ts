import { firstIndex, getOrCreate } from '@moldau/core';
import { reject } from '../registry-error.ts';
import {
  type Config,
  type Entry,
  GLOBAL,
  keyOf,
  type Mode,
  type SchemaContent,
  type SchemaEntry,
  type SizedEntry,
  type VersionEntry,
  versionKey,
} from './entries.ts';

const DEFAULT_CONFIG = { compatibilityLevel: 'BACKWARD', compatibilityPolicy: 'LENIENT' } as const;

/** The latest entry of each key, with indexes. Permanently deleted versions are in no result. */
export class RegistryState {
  /** The size of all entries. */
  bytes = 0;
  /** The highest id that has an entry. */
  highestId = 0;
  /** The node that committed the last transaction. */
  lastWriter: number | undefined;
  readonly #entries = new Map<string, SizedEntry>();
  /** In ascending order. */
  readonly #versions = new Map<string, VersionEntry[]>();
  readonly #versionsById = new Map<number, Set<VersionEntry>>();
  /** By identity, by guid, and by the key of each version that they reference. */
  readonly #schemas = new Map<string, Set<SchemaEntry>>();

  /** Returns a function that reverts the change. Changes must be reverted in reverse order. */
  apply(sized: SizedEntry): () => void {
    const key = keyOf(sized.entry);
    const [before, { highestId }] = [this.#entries.get(key), this];
    this.#replace(key, before, sized);
    if (sized.entry.kind === 'id') this.highestId = Math.max(highestId, sized.entry.id);
    if (sized.entry.kind === 'writer') this.lastWriter = sized.entry.node;
    return () => {
      this.#replace(key, sized, before);
      this.highestId = highestId;
    };
  }

  get<Kind extends Entry['kind']>(kind: Kind, name?: string | number): Extract<Entry, { kind: Kind }> | undefined {
    return this.#entries.get(name === undefined ? kind : `${kind}/${name}`)?.entry as never;
  }

  contentOf({ id }: Pick<VersionEntry, 'id'>): SchemaContent {
    return (
      this.get('id', id)?.content ??
      reject('STORE_ERROR', `the mirror has copied only a part of the changes to schema ${id}`)
    );
  }

  /** A mirror that lags behind compaction can have the permanent deletion of a schema, but not that of its versions. */
  versionsWithoutSchema(): VersionEntry[] {
    return [...this.#versionsById].flatMap(([id, versions]) => (this.get('id', id)?.content ? [] : [...versions]));
  }

  /** Every id that was ever assigned, in ascending order. */
  ids(): SchemaEntry[] {
    const found = this.#entries.values().flatMap(({ entry }) => (entry.kind === 'id' ? [entry] : []));
    return [...found].sort((one, other) => one.id - other.id);
  }

  /** Whether every version with this id is permanently deleted. */
  isDeleted({ id, content }: SchemaEntry): boolean {
    return content === undefined && !this.#versionsById.has(id);
  }

  subjects(): Iterable<string> {
    return this.#versions.keys();
  }

  versions(subject: string): readonly VersionEntry[] {
    return this.#versions.get(subject) ?? [];
  }

  version(subject: string, version: number): VersionEntry | undefined {
    const found = this.get('version', `${subject}/${version}`);
    return found?.state === 'permanently-deleted' ? undefined : found;
  }

  versionsWithId(id: number): Iterable<VersionEntry> {
    return this.#versionsById.get(id) ?? [];
  }

  /** In the order of their ids. Only an import can make them several. */
  schemasWith(field: 'identity' | 'guid', value: string): SchemaEntry[] {
    return [...(this.#schemas.get(`${field}/${value}`) ?? [])].sort((one, other) => one.id - other.id);
  }

  /** The versions whose schemas reference this one directly. */
  referrersOf(version: VersionEntry): VersionEntry[] {
    return [...(this.#schemas.get(versionKey(version)) ?? [])].flatMap(({ id }) => [...this.versionsWithId(id)]);
  }

  effectiveConfig(subject: string): Config & Required<Omit<Config, 'normalize'>> {
    return { ...DEFAULT_CONFIG, ...this.get('config', GLOBAL)?.config, ...this.get('config', subject)?.config };
  }

  effectiveMode(subject: string): Mode {
    const global = this.get('mode', GLOBAL)?.mode ?? 'READWRITE';
    return global === 'READONLY_OVERRIDE' ? global : (this.get('mode', subject)?.mode ?? global);
  }

  #replace(key: string, before: SizedEntry | undefined, after: SizedEntry | undefined): void {
    this.bytes += (after?.bytes ?? 0) - (before?.bytes ?? 0);
    if (before !== undefined) this.#index(before.entry, false);
    if (after === undefined) return void this.#entries.delete(key);
    this.#entries.set(key, after);
    this.#index(after.entry, true);
  }

  #index(entry: Entry, isPresent: boolean): void {
    if (entry.kind === 'id') {
      const references = entry.content?.references.map(versionKey) ?? [];
      for (const key of [`identity/${entry.identity}`, `guid/${entry.guid}`, ...references])
        setMembership(this.#schemas, key, entry, isPresent);
    }
    if (entry.kind !== 'version' || entry.state === 'permanently-deleted') return;
    setMembership(this.#versionsById, entry.id, entry, isPresent);
    const versions = getOrCreate(this.#versions, entry.subject, () => []);
    const at = firstIndex(0, versions.length, (index) => versions[index]!.version >= entry.version);
    if (isPresent) versions.splice(at, 0, entry);
    else versions.splice(at, 1);
    if (versions.length === 0) this.#versions.delete(entry.subject);
  }
}

export function isLive({ state }: VersionEntry): boolean {
  return state === 'live';
}

function setMembership<Key, Value>(sets: Map<Key, Set<Value>>, key: Key, value: Value, isMember: boolean): void {
  const set = getOrCreate(sets, key, () => new Set<Value>());
  if (isMember) set.add(value);
  else set.delete(value);
  if (set.size === 0) sets.delete(key);
}
