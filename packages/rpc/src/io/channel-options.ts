import type { ChannelOptions } from '@grpc/grpc-js';
import { MESSAGE_BYTES_MAX } from '../stream-limits.ts';

export interface GrpcOptions {
  /** A longer message ends the stream. */
  readonly messageBytesMax?: number;
  /** Bytes that wait to be sent before `send` answers false. */
  readonly creditBytes?: number;
  /** A connection silent for so long is asked for a sign of life, which has as long again to come; 0: a server never asks. */
  readonly silenceMs?: number;
}

/**
 * Long enough for a healthy connection under load: the answer to a ping waits behind megabytes of data on a slow network,
 * and behind any stall of either event loop. What must be known within seconds is known by heartbeats, not from here.
 */
const SILENCE_MS = 10_000;

/** What client and server tell grpc-js alike. */
export function channelOptions({ messageBytesMax, silenceMs }: GrpcOptions): ChannelOptions {
  return {
    'grpc.max_send_message_length': messageBytesMax ?? MESSAGE_BYTES_MAX,
    'grpc.max_receive_message_length': messageBytesMax ?? MESSAGE_BYTES_MAX,
    'grpc.keepalive_time_ms': silenceMs ?? SILENCE_MS,
    'grpc.keepalive_timeout_ms': silenceMs ?? SILENCE_MS,
    'grpc.enable_http_proxy': 0, // a proxy for web pages does not know the way to a broker
    'grpc.enable_channelz': 0, // statistics of every message that nobody reads
  };
}
