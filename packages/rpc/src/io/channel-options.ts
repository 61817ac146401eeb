import type { ChannelOptions } from '@grpc/grpc-js';
import { MESSAGE_BYTES_MAX } from '../stream-limits.ts';

export interface GrpcOptions {
  /** A longer message ends the stream. */
  readonly messageBytesMax?: number;
  /** The number of queued bytes at which `send` returns false. */
  readonly creditBytes?: number;
  /**
   * The keepalive interval and timeout: an idle connection is pinged after this time, and must respond within it. With
   * 0 a server never pings.
   */
  readonly silenceMs?: number;
}

/**
 * Long enough for a healthy connection under load, where a ping response waits behind megabytes of data or a stalled
 * event loop. Fast failure detection relies on heartbeats instead.
 */
const SILENCE_MS = 10_000;

/** The grpc-js options that client and server share. */
export function channelOptions({ messageBytesMax, silenceMs }: GrpcOptions): ChannelOptions {
  return {
    'grpc.max_send_message_length': messageBytesMax ?? MESSAGE_BYTES_MAX,
    'grpc.max_receive_message_length': messageBytesMax ?? MESSAGE_BYTES_MAX,
    'grpc.keepalive_time_ms': silenceMs ?? SILENCE_MS,
    'grpc.keepalive_timeout_ms': silenceMs ?? SILENCE_MS,
    'grpc.enable_http_proxy': 0, // A web proxy cannot reach a broker.
    'grpc.enable_channelz': 0, // These per-message statistics are never read.
  };
}
