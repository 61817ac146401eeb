export { RemoteStorageAdmin, type StorageMethodName, type StorageRequest } from './admin/remote-storage-admin.ts';
export { Manifest, type RemoteSegment } from './format/manifest.ts';
export { indexKey, parseKey, partKey, STORES_PREFIX, stateKey } from './format/object-keys.ts';
export { decodeIndex } from './format/segment-index.ts';
export { decodeState } from './format/segment-state.ts';
export { TieredStorage } from './tiered-storage.ts';
export type { TieringLimits } from './tiering-host.ts';
