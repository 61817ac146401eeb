// What a node's state store and the state of stream processing both need around the lmdb package.
export { commitFailure, FLUSHED_WRITES, LOCK_BYTES, lockOrFindOwner, writeLockFile } from './environment.ts';
export { checkPages, findCorruption, type RowCheck } from './find-corruption.ts';
