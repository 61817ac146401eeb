export type { InProcessRegistry } from '@moldau/rpc';
export { markRestored } from './disk/mark-restored.ts';
export { formatStandalone } from './format-directory.ts';
export { ownToken } from './http/console-token.ts';
export { PeerAccess } from './net/peer-access.ts';
export { configurationSources, parseArguments } from './process/configuration-sources.ts';
export { pinoLogger } from './process/pino-logger.ts';
export { reclaimMemory } from './process/reclaim-memory.ts';
export { Server, type ServerOptions } from './server.ts';
