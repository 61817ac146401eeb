export { shareError } from './share-error.ts';
export type { ShareHost } from './share-host.ts';
export type * from './share-interface.ts';
export { ShareManager } from './share-manager.ts';
