export type { Neighbours } from '@moldau/rpc';
export { configurationSources, parseWords } from './configuration-sources.ts';
export { ownToken } from './console-token.ts';
export { pinoLogger } from './pino-logger.ts';
export { Server, type ServerOptions } from './server.ts';
export { systemPorts } from './system-ports.ts';
