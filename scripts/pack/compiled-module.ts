import { closeSync, openSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { cachedDataVersionTag } from 'node:v8';
import { runInThisContext, Script } from 'node:vm';
import { threadId } from 'node:worker_threads';
import { crc32 } from 'node:zlib';

export interface CompiledModule<Exports> {
  readonly exports: Exports;
  /** Writes all that V8 has compiled of it until now, for later processes. Never throws. Missing where there is no need. */
  readonly keep?: () => void;
}

const CHECKSUM_BYTES = 4;

/**
 * Loads a CommonJS file with the code that an earlier process has kept beside it (docs/decisions/0017). Whoever may write there
 * may change the file as well.
 */
export function compiledModule<Exports>(file: string): CompiledModule<Exports> {
  const require = createRequire(file);
  // A script would run outside the context that jest gives each test, with another Array and another Error.
  const hasOwnContext = runInThisContext('globalThis') !== globalThis;
  if (hasOwnContext || process.env.NODE_DISABLE_COMPILE_CACHE) return { exports: require(file) };

  const source = readFileSync(file);
  const cache = `${file}.${process.version}-${process.platform}-${process.arch}-${cachedDataVersionTag()}.cache`;
  const seed = crc32(source, crc32(file));
  const cachedData = readCode(cache, seed);
  const script = new Script(`(function (module, exports, require, __dirname) {${source}\n})`, {
    filename: file,
    ...(cachedData && { cachedData }),
  });
  const module = { exports: {} as Exports };
  script.runInThisContext()(module, module.exports, require, dirname(file));
  if (script.cachedDataRejected === false) return { exports: module.exports };
  return { exports: module.exports, keep: () => writeCode(cache, seed, script) };
}

/** V8 would run damaged code, and that of another source of the same length. So the checksum begins with the source. */
function readCode(cache: string, seed: number): Buffer | undefined {
  try {
    const bytes = readFileSync(cache);
    const code = bytes.subarray(0, -CHECKSUM_BYTES);
    return bytes.readUInt32LE(code.length) === crc32(code, seed) ? code : undefined;
  } catch {
    return undefined;
  }
}

function writeCode(cache: string, seed: number, script: Script): void {
  const aside = `${cache}.${process.pid}-${threadId}`;
  try {
    closeSync(openSync(aside, 'w')); // first, so that a read-only directory costs no time
    try {
      const code = script.createCachedData();
      const checksum = Buffer.alloc(CHECKSUM_BYTES);
      checksum.writeUInt32LE(crc32(code, seed));
      writeFileSync(aside, Buffer.concat([code, checksum]));
      renameSync(aside, cache);
    } finally {
      rmSync(aside, { force: true });
    }
  } catch {
    // The next process compiles for itself, as this one did.
  }
}
