/** Bytes that wait to be sent before `send` answers false. */
export const CREDIT_BYTES = 1024 * 1024;
/** A longer message ends its stream. */
export const MESSAGE_BYTES_MAX = 128 * 1024 * 1024;
/** The same for a request that gRPC itself has compressed. Nodes and the SDK compress batches instead. */
export const DECOMPRESSED_MESSAGE_BYTES_MAX = 32 * 1024 * 1024;
