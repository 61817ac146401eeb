/**
 * Checks the structure of an LMDB file, and describes the first corruption. LMDB maps the file into memory and trusts
 * it, so a missing or invalid page would kill the process with a signal. The offsets are those of its structures
 * `MDB_page_header`, `MDB_meta`, `MDB_db` and `MDB_node`.
 */
export function findCorruption(file: Buffer, isRow?: RowCheck): string | undefined {
  for (const corruption of checkPages(file, isRow)) if (corruption !== undefined) return corruption;
  return undefined;
}

/**
 * Like `findCorruption`, for a large file. It yields undefined after each valid page, so that the caller can pause.
 * `isRow` makes the check strict, for a single database with binary keys: it then also covers whatever decides if a
 * lookup finds its row, which is the flags, the order of the keys and the number of rows. It also rejects a file that
 * would open at an earlier transaction, or in which a later write would overwrite a page that is in use.
 */
export function* checkPages(file: FileBytes, isRow?: RowCheck): Generator<string | undefined> {
  const [older, newer] = metaPages(file);
  if (older === undefined || newer === undefined || (isRow && !areConsistent(older, newer, file))) {
    yield 'its meta pages are invalid or missing';
    return;
  }
  const pages = new Pages(file, newer, isRow);
  for (const root of [FREE_ROOT, MAIN_ROOT])
    if (!(yield* pages.isDatabase(root))) yield `its page ${pages.last} is invalid or missing`;
  if (!pages.isFreeListValid()) yield `its list of free pages wrongly contains page ${pages.last}`;
}

interface FileBytes {
  readonly length: number;
  subarray(start: number, end: number): Buffer;
}

/** A part of a page. A large value continues beyond its page. */
interface Span {
  readonly page: Buffer;
  readonly start: number;
  readonly length: number;
}

export type RowCheck = (key: Span, value: Span) => boolean;

const MAGIC = 0xbeefc0de;
const VERSION = 2;
const NO_PAGE = 2n ** 64n - 1n;
const PAGE_SIZES = [4096, 8192, 16_384, 32_768, 65_536];

/** The page header holds the page number, the transaction id, flags, and the bounds of the free space. */
const HEADER_BYTES = 24;
const WRITER = 8;
const FLAGS = 18;
const LOWER = 20;
const UPPER = 22;
const BRANCH = 1;
const LEAF = 2;
const OVERFLOW = 4;

/** The metadata in the first two pages, which transactions write alternately. */
const META_BYTES = 168;
const MAP_BYTES = 40;
/** LMDB maps this size whatever the size of the file, and fails if the address space is too small. */
const MAP_BYTES_MAX = 2n ** 40n;
const PAGE_BYTES = 48;
/** The offsets of the root page numbers of the free list and of the main database. */
const FREE_ROOT = 88;
const MAIN_ROOT = 136;
/** The depth of a tree is stored this far before its root. */
const DEPTH_BEFORE_ROOT = 34;
const FREE_FLAGS = 52;
const MAIN_FLAGS = 100;
const MAIN_ROWS = 128;
const LAST_PAGE = 144;
/** LMDB does not write pages that a transaction has freed again, so the last page can lie beyond the file's end. */
const UNWRITTEN_BYTES_MAX = 2 ** 30;
const TRANSACTION = 152;

/**
 * The size of a node's header. After it, a leaf node holds a key and its value or overflow page. A branch node holds a
 * key, and has the child's page number in the header.
 */
const NODE_BYTES = 8;
const IS_OVERFLOW = 1;
/** The size of a reference to overflow pages: the first page, the transaction id and the number of pages. */
const OVERFLOW_BYTES = 24;
/** The size of the keys and entries of the free list. */
const ID_BYTES = 8;

class Pages {
  readonly #file: FileBytes;
  readonly #meta: Buffer;
  readonly #isRow: RowCheck | undefined;
  readonly #seen = new Set<number>();
  /** The runs of pages that the free list offers to later transactions. */
  readonly #free: { readonly first: number; readonly count: number }[] = [];
  #freedBy = 0n;
  #checksRows = false;
  #rows = 0;
  #previousKey: Span | undefined;
  #isAfterBranch = false;
  /** The number of the page that was checked last. */
  last = 0;

  constructor(file: FileBytes, meta: Buffer, isRow: RowCheck | undefined) {
    this.#file = file;
    this.#meta = meta;
    this.#isRow = isRow;
  }

  *isDatabase(root: number): Generator<undefined, boolean> {
    this.#checksRows = root === MAIN_ROOT && this.#isRow !== undefined;
    const depth = this.#meta.readUInt16LE(root - DEPTH_BEFORE_ROOT);
    const isEmpty = this.#meta.readBigUInt64LE(root) === NO_PAGE;
    const isValid = isEmpty || (yield* this.#isTree(pageNumber(this.#meta, root), depth));
    return isValid && (!this.#checksRows || BigInt(this.#rows) === this.#meta.readBigUInt64LE(MAIN_ROWS));
  }

  /**
   * Call this after both databases. A changed page number can lead to an earlier version of the same page, which is
   * well formed, and which only the free list shows to be obsolete.
   */
  isFreeListValid(): boolean {
    const lastPage = pageNumber(this.#meta, LAST_PAGE);
    for (const { first, count } of this.#free) {
      for (this.last = first; this.last < first + count; this.last++) {
        if (this.last < 2 || this.last > lastPage || this.#seen.has(this.last)) return false;
        this.#seen.add(this.last);
      }
    }
    return true;
  }

  /** Whether this page and all pages below it exist and are well formed. */
  *#isTree(number: number, depth: number): Generator<undefined, boolean> {
    const page = this.#find(number, BRANCH | LEAF);
    if (page === undefined) return false;
    const [lower, upper] = [page.readUInt16LE(LOWER), page.readUInt16LE(UPPER)];
    if (lower % 2 !== 0 || lower > upper || HEADER_BYTES + upper > page.length) return false;
    const isBranch = (page.readUInt16LE(FLAGS) & BRANCH) !== 0;
    if (this.#isRow !== undefined && (isBranch ? depth <= 1 : depth !== 1)) return false;
    let lowest = page.length;
    let usedBytes = 0;
    for (let at = HEADER_BYTES; at < HEADER_BYTES + lower; at += 2) {
      const node = HEADER_BYTES + page.readUInt16LE(at);
      if (node + NODE_BYTES > page.length) return false;
      lowest = Math.min(lowest, node);
      const key = { page, start: node + NODE_BYTES, length: page.readUInt16LE(node + 6) };
      if (key.start + key.length > page.length || key.length > page.length / 2) return false;
      // LMDB ignores the first key of a branch.
      if (this.#checksRows && !(isBranch && at === HEADER_BYTES) && !this.#isInOrder(key, isBranch)) return false;
      if (!(isBranch ? yield* this.#isTree(page.readUIntLE(node, 6), depth - 1) : this.#isLeafNode(node, key)))
        return false;
      usedBytes += nodeBytes(page, node, isBranch);
    }
    yield;
    return this.#isRow === undefined || (lowest === HEADER_BYTES + upper && lowest + usedBytes === page.length);
  }

  #isLeafNode(node: number, key: Span): boolean {
    let page: Buffer | undefined = key.page;
    let start = key.start + key.length;
    const length = page.readUInt32LE(node);
    const flags = page.readUInt16LE(node + 4);
    if ((flags & IS_OVERFLOW) !== 0) {
      if (start + OVERFLOW_BYTES > page.length) return false;
      const count = pageNumber(page, start + 16);
      page = this.#find(pageNumber(page, start), OVERFLOW, count);
      if (page === undefined || HEADER_BYTES + length > count * page.length) return false;
      if (this.#isRow !== undefined && page.readUInt32LE(LOWER) !== count) return false;
      start = HEADER_BYTES;
    } else if (start + length > page.length) return false;
    if (this.#isRow === undefined) return true;
    if (flags > IS_OVERFLOW) return false;
    if (!this.#checksRows) {
      const from = pageNumber(page, 0) * page.length + start;
      return this.#isFreeRecord(key, this.#file.subarray(from, from + length));
    }
    this.#rows++;
    return this.#isRow(key, { page, start, length });
  }

  /**
   * The key is a transaction id. The value is a count, and that many entries: a page number, zero for nothing, or a
   * negated length that the first page of a run follows.
   */
  #isFreeRecord(key: Span, value: Buffer): boolean {
    if (key.length !== ID_BYTES || value.length < ID_BYTES || value.length % ID_BYTES !== 0) return false;
    const freedBy = key.page.readBigUInt64LE(key.start);
    if (freedBy <= this.#freedBy || freedBy > transaction(this.#meta)) return false;
    this.#freedBy = freedBy;
    const end = (pageNumber(value, 0) + 1) * ID_BYTES;
    if (end > value.length) return false;
    for (let at = ID_BYTES; at < end; at += ID_BYTES) {
      const entry = Number(value.readBigInt64LE(at));
      if (entry === 0) continue;
      if (entry < 0) at += ID_BYTES;
      if (at >= value.length || pageNumber(value, at) > pageNumber(this.#meta, LAST_PAGE)) return false;
      this.#free.push({ first: pageNumber(value, at), count: Math.max(-entry, 1) });
    }
    return true;
  }

  /** Keys rise through the tree, except that a row may repeat the key of the branch that leads to it. */
  #isInOrder(key: Span, isBranch: boolean): boolean {
    const order = this.#previousKey === undefined ? -1 : compare(this.#previousKey, key);
    const isValid = order < 0 || (order === 0 && this.#isAfterBranch);
    this.#previousKey = key;
    this.#isAfterBranch = isBranch;
    return isValid;
  }

  /**
   * Returns the first of `count` consecutive pages if it has the right number and kind. A page may be referenced only
   * once.
   */
  #find(number: number, kinds: number, count = 1): Buffer | undefined {
    this.last = number;
    const pageBytes = this.#meta.length;
    if ((number + Math.max(1, count)) * pageBytes > this.#file.length || this.#seen.has(number)) return undefined;
    for (let each = number; each < number + Math.max(1, count); each++) this.#seen.add(each);
    const page = this.#file.subarray(number * pageBytes, (number + 1) * pageBytes);
    const flags = page.readUInt16LE(FLAGS);
    if (pageNumber(page, 0) !== number || (flags & kinds) === 0) return undefined;
    if (this.#isRow === undefined) return page;
    const isCommitted =
      number + count - 1 <= pageNumber(this.#meta, LAST_PAGE) &&
      page.readBigUInt64LE(WRITER) <= transaction(this.#meta);
    return isCommitted && [BRANCH, LEAF, OVERFLOW].includes(flags) ? page : undefined;
  }
}

/** Nodes are aligned to two bytes. */
function nodeBytes(page: Buffer, node: number, isBranch: boolean): number {
  const isOverflow = (page.readUInt16LE(node + 4) & IS_OVERFLOW) !== 0;
  const valueBytes = isBranch ? 0 : isOverflow ? OVERFLOW_BYTES : page.readUInt32LE(node);
  const bytes = NODE_BYTES + page.readUInt16LE(node + 6) + valueBytes;
  return bytes + (bytes % 2);
}

/** For short keys, this loop is cheaper than a call of `Buffer.compare`. */
function compare(one: Span, other: Span): number {
  for (let at = 0; at < one.length && at < other.length; at++) {
    const difference = one.page[one.start + at]! - other.page[other.start + at]!;
    if (difference !== 0) return difference;
  }
  return one.length - other.length;
}

/** Returns the valid ones, oldest first. */
function metaPages(file: FileBytes): Buffer[] {
  const head = file.subarray(0, Math.min(file.length, 2 * PAGE_SIZES.at(-1)!));
  const pageBytes = head.length < META_BYTES ? 0 : head.readUInt32LE(PAGE_BYTES);
  return [head.subarray(0, pageBytes), head.subarray(pageBytes, 2 * pageBytes)]
    .filter((page) => page.length === pageBytes && isMetaPage(page))
    .sort((a, b) => (transaction(a) < transaction(b) ? -1 : 1));
}

function areConsistent(older: Buffer, newer: Buffer, file: FileBytes): boolean {
  const constants = [FLAGS, PAGE_BYTES, PAGE_BYTES + 2, FREE_FLAGS, MAIN_FLAGS];
  return (
    constants.every((at) => older.readUInt16LE(at) === newer.readUInt16LE(at)) &&
    (transaction(newer) - transaction(older) === 1n || transaction(newer) === 0n) &&
    isLatest(newer, older, file) &&
    [older, newer].every((meta) => meta.readBigUInt64LE(MAP_BYTES) <= MAP_BYTES_MAX) &&
    pageNumber(newer, LAST_PAGE) * newer.length <= file.length + UNWRITTEN_BYTES_MAX
  );
}

/**
 * LMDB opens the meta page with the higher transaction id, so a changed id can select the previous transaction. The
 * root pages also name the transaction that wrote them, and those of the previous one are not reused yet.
 */
function isLatest(newer: Buffer, older: Buffer, file: FileBytes): boolean {
  const writers = (meta: Buffer) =>
    [FREE_ROOT, MAIN_ROOT]
      .map((root) => pageNumber(meta, root) * meta.length + WRITER)
      .filter((at) => at + ID_BYTES <= file.length)
      .map((at) => file.subarray(at, at + ID_BYTES).readBigUInt64LE());
  const id = transaction(newer);
  return (writers(newer).length === 0 || writers(newer).includes(id)) && !writers(older).includes(id + 1n);
}

function isMetaPage(page: Buffer): boolean {
  if (!PAGE_SIZES.includes(page.length)) return false;
  return page.readUInt32LE(HEADER_BYTES) === MAGIC && page.readUInt16LE(HEADER_BYTES + 4) === VERSION;
}

function transaction(page: Buffer): bigint {
  return page.readBigUInt64LE(TRANSACTION);
}

function pageNumber(bytes: Buffer, at: number): number {
  return Number(bytes.readBigUInt64LE(at));
}
