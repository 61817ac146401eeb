/**
 * Checks the structure of an LMDB file, and describes the first corruption. LMDB maps the file into memory and trusts
 * it, so a missing or invalid page would kill the process with a signal. The offsets are those of its structures
 * `MDB_page_header`, `MDB_meta`, `MDB_db` and `MDB_node`.
 */
export function findCorruption(file: Buffer): string | undefined {
  const pageBytes = file.length < META_BYTES ? 0 : file.readUInt32LE(PAGE_BYTES);
  const metaPages = [file.subarray(0, pageBytes), file.subarray(pageBytes, 2 * pageBytes)];
  const [older, newer] = metaPages.filter(isMetaPage).sort((a, b) => (transaction(a) < transaction(b) ? -1 : 1));
  if (older === undefined || newer === undefined) return 'its meta pages are invalid or missing';
  const pages = new Pages(file, pageBytes);
  const isValid = ROOTS.every((at) => newer.readBigUInt64LE(at) === NO_PAGE || pages.isTree(pageNumber(newer, at)));
  return isValid ? undefined : `its page ${pages.last} is invalid or missing`;
}

const MAGIC = 0xbeefc0de;
const VERSION = 2;
const NO_PAGE = 2n ** 64n - 1n;
const PAGE_SIZES = [4096, 8192, 16_384, 32_768, 65_536];

/** The page header holds the page number, the transaction id, flags, and the bounds of the free space. */
const HEADER_BYTES = 24;
const FLAGS = 18;
const LOWER = 20;
const UPPER = 22;
const BRANCH = 1;
const LEAF = 2;
const OVERFLOW = 4;

/** The metadata in the first two pages, which transactions write alternately. */
const META_BYTES = 168;
const PAGE_BYTES = 48;
/** The offsets of the root page numbers of the free list and of the main database. */
const ROOTS = [88, 136];
const TRANSACTION = 152;

/**
 * The size of a node's header. After it, a leaf node holds a key and its value or overflow page. A branch node holds a
 * key, and has the child's page number in the header.
 */
const NODE_BYTES = 8;
const IS_OVERFLOW = 1;

class Pages {
  readonly #file: Buffer;
  readonly #pageBytes: number;
  readonly #seen = new Set<number>();
  /** The number of the page that was checked last. */
  last = 0;

  constructor(file: Buffer, pageBytes: number) {
    this.#file = file;
    this.#pageBytes = pageBytes;
  }

  /** Whether this page and all pages below it exist and are well formed. */
  isTree(number: number): boolean {
    const page = this.#find(number, BRANCH | LEAF);
    if (page === undefined) return false;
    const [lower, upper] = [page.readUInt16LE(LOWER), page.readUInt16LE(UPPER)];
    if (lower % 2 !== 0 || lower > upper || HEADER_BYTES + upper > page.length) return false;
    for (let at = HEADER_BYTES; at < HEADER_BYTES + lower; at += 2) {
      const node = page.subarray(HEADER_BYTES + page.readUInt16LE(at));
      if (node.length < NODE_BYTES || !this.#isNode(node, (page.readUInt16LE(FLAGS) & BRANCH) !== 0)) return false;
    }
    return true;
  }

  #isNode(node: Buffer, inBranch: boolean): boolean {
    const [size, flags, keyBytes] = [node.readUInt32LE(0), node.readUInt16LE(4), node.readUInt16LE(6)];
    const value = node.subarray(NODE_BYTES + keyBytes);
    if (NODE_BYTES + keyBytes > node.length || keyBytes > this.#pageBytes / 2) return false;
    if (inBranch) return this.isTree(size + flags * 2 ** 32);
    if ((flags & IS_OVERFLOW) === 0) return size <= value.length;
    return value.length >= 24 && this.#find(pageNumber(value, 0), OVERFLOW, pageNumber(value, 16)) !== undefined;
  }

  /**
   * Returns `count` consecutive pages if the first has the right number and kind. A page may be referenced only once.
   */
  #find(number: number, kinds: number, count = 1): Buffer | undefined {
    this.last = number;
    const start = number * this.#pageBytes;
    const end = start + Math.max(1, count) * this.#pageBytes;
    if (end > this.#file.length || this.#seen.has(number)) return undefined;
    this.#seen.add(number);
    const page = this.#file.subarray(start, end);
    return pageNumber(page, 0) === number && (page.readUInt16LE(FLAGS) & kinds) !== 0 ? page : undefined;
  }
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
