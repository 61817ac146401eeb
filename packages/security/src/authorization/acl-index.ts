import { invariant, type Uuid } from '@moldau/core';
import { type AclEntry, type AclFilter, entryKey, matchesFilter, Pattern, WILDCARD } from './acl.ts';

/** The entries of one name and pattern, by principal and id. */
export type EntriesOfName = ReadonlyMap<string, ReadonlyMap<Uuid, AclEntry>>;

/** The access control list for those who only read it. */
export type AclSource = Omit<AclIndex, 'add' | 'remove'>;

type Names = Map<string, Map<string, Map<Uuid, AclEntry>>>;

/** The entries of one type of resource. */
interface Shelf {
  readonly literal: Names;
  readonly prefixed: Names;
  /** How many entries have a prefix of each length: a name is looked up once for each length. */
  readonly prefixLengths: Map<number, number>;
}

/** All entries, found by id and by the names they cover. It is the only place where they are kept. */
export class AclIndex {
  readonly #entries = new Map<Uuid, AclEntry>();
  readonly #shelves = new Map<number, Shelf>();
  #changes = 0;

  get size(): number {
    return this.#entries.size;
  }

  /** Rises with each change of this index. */
  get changes(): number {
    return this.#changes;
  }

  get(id: Uuid): AclEntry | undefined {
    return this.#entries.get(id);
  }

  /** The oldest first. */
  entries(): Iterable<[id: Uuid, entry: AclEntry]> {
    return this.#entries.entries();
  }

  /** Of an entry that says the same. */
  idOf(entry: AclEntry): Uuid | undefined {
    const shelf = this.#shelves.get(entry.resourceType);
    const similar = shelf && namesFor(shelf, entry).get(entry.resourceName)?.get(entry.principal);
    const key = entryKey(entry);
    for (const [id, other] of similar ?? []) if (entryKey(other) === key) return id;
    return undefined;
  }

  matching(filter: AclFilter): [id: Uuid, entry: AclEntry][] {
    return [...this.#entries].filter(([, entry]) => matchesFilter(filter, entry));
  }

  /** What covers a name, for anybody: the name itself, its prefixes, the wildcard. None of them is empty. */
  covering(type: number, name: string): EntriesOfName[] {
    const found: EntriesOfName[] = [];
    const shelf = this.#shelves.get(type);
    if (shelf === undefined) return found;
    const own = name === WILDCARD ? undefined : shelf.literal.get(name);
    if (own !== undefined) found.push(own);
    for (const length of shelf.prefixLengths.keys()) {
      const entries = length > name.length ? undefined : shelf.prefixed.get(name.slice(0, length));
      if (entries !== undefined) found.push(entries);
    }
    const ofAll = shelf.literal.get(WILDCARD);
    if (ofAll !== undefined) found.push(ofAll);
    return found;
  }

  add(id: Uuid, given: AclEntry): void {
    invariant(!this.#entries.has(id), `access control entry ${id} exists already`);
    const { resourceType, resourceName, patternType, principal, host, operation, permissionType } = given;
    const entry = { resourceType, resourceName, patternType, principal, host, operation, permissionType };
    const shelf = made(this.#shelves, resourceType, emptyShelf);
    const ofName = made(namesFor(shelf, entry), resourceName, () => new Map());
    made(ofName, principal, () => new Map()).set(id, entry);
    countPrefix(shelf, entry, 1);
    this.#entries.set(id, entry);
    this.#changes++;
  }

  /** Undefined where no entry has this id. */
  remove(id: Uuid): AclEntry | undefined {
    const entry = this.#entries.get(id);
    if (entry === undefined) return undefined;
    const shelf = this.#shelves.get(entry.resourceType)!;
    const names = namesFor(shelf, entry);
    const ofName = names.get(entry.resourceName)!;
    const ofPrincipal = ofName.get(entry.principal)!;
    ofPrincipal.delete(id);
    if (ofPrincipal.size === 0) ofName.delete(entry.principal);
    if (ofName.size === 0) names.delete(entry.resourceName);
    countPrefix(shelf, entry, -1);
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

function emptyShelf(): Shelf {
  return { literal: new Map(), prefixed: new Map(), prefixLengths: new Map() };
}

function namesFor(shelf: Shelf, { patternType }: AclEntry): Names {
  return patternType === Pattern.PREFIXED ? shelf.prefixed : shelf.literal;
}

function countPrefix({ prefixLengths }: Shelf, { patternType, resourceName }: AclEntry, by: number): void {
  if (patternType !== Pattern.PREFIXED) return;
  const count = (prefixLengths.get(resourceName.length) ?? 0) + by;
  if (count === 0) prefixLengths.delete(resourceName.length);
  else prefixLengths.set(resourceName.length, count);
}

function made<Key, Value>(map: Map<Key, Value>, key: Key, make: () => NoInfer<Value>): Value {
  if (!map.has(key)) map.set(key, make());
  return map.get(key)!;
}
