/** The number of queued bytes at which `send` returns false. */
export const CREDIT_BYTES = 1024 * 1024;
/** A longer message ends its stream. */
export const MESSAGE_BYTES_MAX = 128 * 1024 * 1024;
/** The size limit of a request that uses gRPC compression. Nodes and the SDK compress record batches instead. */
export const DECOMPRESSED_MESSAGE_BYTES_MAX = 32 * 1024 * 1024;
