// The records of `_moldau-schemas`. Their keys and JSON values are a data format. Each value is its key's whole state,
// and none is a tombstone, so compaction cannot revive or lose anything.
import type { SchemaReference, SchemaType } from '@moldau/schema-formats/shapes';

export const LEVELS = [
  'NONE',
  'BACKWARD',
  'BACKWARD_TRANSITIVE',
  'FORWARD',
  'FORWARD_TRANSITIVE',
  'FULL',
  'FULL_TRANSITIVE',
] as const;
export const POLICIES = ['STRICT', 'LENIENT'] as const;
export const MODES = ['READWRITE', 'READONLY', 'READONLY_OVERRIDE', 'IMPORT'] as const;
export type Mode = (typeof MODES)[number];

/** The subject under which the global config and mode are stored. */
export const GLOBAL = '';

export interface Config {
  readonly compatibilityLevel?: (typeof LEVELS)[number];
  readonly compatibilityPolicy?: (typeof POLICIES)[number];
  readonly normalize?: boolean;
}

/** Its keys are sorted, so equal metadata has equal JSON. */
export interface Metadata {
  readonly tags?: Readonly<Record<string, readonly string[]>>;
  readonly properties?: Readonly<Record<string, string>>;
  readonly sensitive?: readonly string[];
}

export interface SchemaContent {
  readonly schemaType: SchemaType;
  readonly schema: string;
  readonly serialized?: string | undefined;
  readonly references: readonly SchemaReference[];
  readonly metadata?: Metadata | undefined;
  /** Each covers the type, one spelling of the text, and the references with their ids. */
  readonly hashes: Readonly<Record<'exact' | 'canonical' | 'normalized', string>>;
}

export interface SchemaEntry {
  readonly kind: 'id';
  readonly id: number;
  readonly guid: string;
  /** A hash of the canonical hash and the metadata. It outlasts the content, so that the id is never reused (SR1). */
  readonly identity: string;
  /** Absent once every version with this id is permanently deleted. */
  readonly content?: SchemaContent | undefined;
}

export interface VersionEntry {
  readonly kind: 'version';
  readonly subject: string;
  readonly version: number;
  readonly id: number;
  readonly state: 'live' | 'soft-deleted' | 'permanently-deleted';
}

export type Entry =
  | SchemaEntry
  | VersionEntry
  | { readonly kind: 'config'; readonly subject: string; readonly config?: Config }
  | { readonly kind: 'mode'; readonly subject: string; readonly mode?: Mode }
  /** `lineage` names the log in which the entry was written. */
  | { readonly kind: 'next-id'; readonly nextId: number; readonly lineage: string }
  /** The last transaction of a node, from which it learns the outcome of a commit whose response was lost. */
  | { readonly kind: 'writer'; readonly node: number; readonly transaction: string };

export interface SizedEntry {
  readonly entry: Entry;
  /** The size of the record's value. */
  readonly bytes: number;
}

export function versionKey({ subject, version }: Pick<VersionEntry, 'subject' | 'version'>): string {
  return `version/${subject}/${version}`;
}

export function keyOf(entry: Entry): string {
  switch (entry.kind) {
    case 'id':
      return `id/${entry.id}`;
    case 'version':
      return versionKey(entry);
    case 'config':
    case 'mode':
      return `${entry.kind}/${entry.subject}`;
    case 'next-id':
      return entry.kind;
    case 'writer':
      return `writer/${entry.node}`;
  }
}

/** Returns undefined for a record that this version of the registry cannot have written. */
export function decodeEntry(key: Buffer | null, value: Buffer | null): SizedEntry | undefined {
  try {
    const entry: Entry = JSON.parse(String(value));
    return keyOf(entry) === String(key) ? { entry, bytes: value!.length } : undefined;
  } catch {
    return undefined;
  }
}
