// Moldau's own protocol, between nodes and for the SDK. Start with methods.ts, which lists the methods of protos/.
// `npm run generate` writes their messages to generated/, and codec.ts encodes them. A caller uses call.ts or
// typed-stream.ts, and a server serve-unary.ts, over one of these transports:
//
// io/       gRPC. The client is grpc-transport.ts, which connects and reconnects in connection-slot.ts. The server is
//           grpc-server.ts, and large messages wait for memory in grpc-intake.ts. Options of grpc-js:
//           channel-options.ts.
// lane/     A dedicated TCP connection for a stream of records: lane.ts. lane-attempt.ts opens one or falls back to
//           gRPC, and lane-server.ts accepts it.
// memory/   Streams between nodes in one process.
// session/  A client's authentication of its connections: connection-authenticator.ts.

export { type CallOptions, call } from './call.ts';
export { callInParts, type PartSink, serveInParts } from './call-in-parts.ts';
export { type Codec, MalformedMessage, type Sendable } from './codec.ts';
export { historyPath, withHistoryPaths } from './history-path.ts';
export { LANE_PREFACE } from './lane/lane-format.ts';
export { LaneServer, type LaneServerOptions } from './lane/lane-server.ts';
export { type InProcessRegistry, MemoryTransport } from './memory/memory-transport.ts';
export * as messages from './messages.ts';
export type { Method } from './method.ts';
export * as methods from './methods.ts';
export { serveUnary } from './serve-unary.ts';
export type * from './session/connection-guard.ts';
export { openStream, serveStream, type TypedHandler, type TypedStream, type TypedTransport } from './typed-stream.ts';
export type { Bytes } from './wire.ts';
