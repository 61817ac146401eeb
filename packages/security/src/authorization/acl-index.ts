import { getOrCreate, invariant, type Uuid } from '@moldau/core';
import { type AclEntry, type AclFilter, entryKey, matchesFilter, Pattern, WILDCARD } from './acl.ts';

/** The ACLs of one resource pattern, by principal and id. */
export type EntriesOfName = ReadonlyMap<string, ReadonlyMap<Uuid, AclEntry>>;

/** A read-only view of the ACLs. */
export type AclSource = Omit<AclIndex, 'add' | 'remove'>;

type Names = Map<string, Map<string, Map<Uuid, AclEntry>>>;

/** The ACLs of one resource type. */
interface TypeIndex {
  readonly literal: Names;
  readonly prefixed: Names;
  /** The number of prefixed ACLs per prefix length. A name is looked up once for each length. */
  readonly prefixLengths: Map<number, number>;
}

/** The only store of ACLs, indexed by id and by resource name. */
export class AclIndex {
  readonly #entries = new Map<Uuid, AclEntry>();
  readonly #byType = new Map<number, TypeIndex>();
  #changes = 0;

  get size(): number {
    return this.#entries.size;
  }

  /** A counter that increases with every change. */
  get changes(): number {
    return this.#changes;
  }

  get(id: Uuid): AclEntry | undefined {
    return this.#entries.get(id);
  }

  /** Returns all ACLs, oldest first. */
  entries(): Iterable<[id: Uuid, entry: AclEntry]> {
    return this.#entries.entries();
  }

  /** Returns the id of an identical ACL, if there is one. */
  idOf(entry: AclEntry): Uuid | undefined {
    const index = this.#byType.get(entry.resourceType);
    const similar = index && namesFor(index, entry).get(entry.resourceName)?.get(entry.principal);
    const key = entryKey(entry);
    for (const [id, other] of similar ?? []) if (entryKey(other) === key) return id;
    return undefined;
  }

  matching(filter: AclFilter): [id: Uuid, entry: AclEntry][] {
    return [...this.#entries].filter(([, entry]) => matchesFilter(filter, entry));
  }

  /** Returns the non-empty sets of ACLs that match a name, for any principal: literal, prefixed and wildcard. */
  covering(type: number, name: string): EntriesOfName[] {
    const found: EntriesOfName[] = [];
    const index = this.#byType.get(type);
    if (index === undefined) return found;
    const literalAcls = name === WILDCARD ? undefined : index.literal.get(name);
    if (literalAcls !== undefined) found.push(literalAcls);
    for (const length of index.prefixLengths.keys()) {
      const entries = length > name.length ? undefined : index.prefixed.get(name.slice(0, length));
      if (entries !== undefined) found.push(entries);
    }
    const wildcardAcls = index.literal.get(WILDCARD);
    if (wildcardAcls !== undefined) found.push(wildcardAcls);
    return found;
  }

  add(id: Uuid, given: AclEntry): void {
    invariant(!this.#entries.has(id), `access control entry ${id} exists already`);
    const { resourceType, resourceName, patternType, principal, host, operation, permissionType } = given;
    const entry = { resourceType, resourceName, patternType, principal, host, operation, permissionType };
    const index = getOrCreate(this.#byType, resourceType, emptyIndex);
    const ofName = getOrCreate(namesFor(index, entry), resourceName, () => new Map());
    getOrCreate(ofName, principal, () => new Map()).set(id, entry);
    countPrefix(index, entry, 1);
    this.#entries.set(id, entry);
    this.#changes++;
  }

  /** Returns the removed ACL, or undefined if the id is unknown. */
  remove(id: Uuid): AclEntry | undefined {
    const entry = this.#entries.get(id);
    if (entry === undefined) return undefined;
    const index = this.#byType.get(entry.resourceType)!;
    const names = namesFor(index, entry);
    const ofName = names.get(entry.resourceName)!;
    const ofPrincipal = ofName.get(entry.principal)!;
    ofPrincipal.delete(id);
    if (ofPrincipal.size === 0) ofName.delete(entry.principal);
    if (ofName.size === 0) names.delete(entry.resourceName);
    countPrefix(index, entry, -1);
    this.#entries.delete(id);
    this.#changes++;
    return entry;
  }

  copy(): AclIndex {
    const copy = new AclIndex();
    for (const [id, entry] of this.#entries) copy.add(id, entry);
    return copy;
  }
}

function emptyIndex(): TypeIndex {
  return { literal: new Map(), prefixed: new Map(), prefixLengths: new Map() };
}

function namesFor(index: TypeIndex, { patternType }: AclEntry): Names {
  return patternType === Pattern.PREFIXED ? index.prefixed : index.literal;
}

function countPrefix({ prefixLengths }: TypeIndex, { patternType, resourceName }: AclEntry, by: number): void {
  if (patternType !== Pattern.PREFIXED) return;
  const count = (prefixLengths.get(resourceName.length) ?? 0) + by;
  if (count === 0) prefixLengths.delete(resourceName.length);
  else prefixLengths.set(resourceName.length, count);
}
