// Everything the world can do to us or for us comes through these interfaces (design: logic is pure). The shipped
// node gets them from `@moldau/server/io`, the simulated one from `@moldau/simulator`; the node cannot tell.
//
// Callbacks always arrive as events of their own, never inside the call that asked for them.

import type { Identity } from './identity.ts';
import type { Instant, Timestamp, Uuid } from './ids.ts';

export interface Clock {
  /** Monotonic milliseconds, fractions allowed. Never goes back; stops for nobody. */
  now(): Instant;
  /** Wall clock. May jump by years in either direction. */
  wall(): Timestamp;
}

export interface Timer {
  /** Afterwards the callback never runs. Idempotent. */
  cancel(): void;
}

export interface Timers {
  /** Runs the callback once, at `deadline` of `Clock.now()` or as soon after as the loop gets to it. */
  at(deadline: Instant, callback: () => void): Timer;
}

export interface Random {
  /** Uniform in [0, 1). */
  next(): number;
  /** Uniform integer in [0, bound). */
  integer(bound: number): number;
  uuid(): Uuid;
  /** Outside of simulations nobody can guess them. */
  bytes(length: number): Buffer;
}

/** A failed system call, as data. `ENOSPC` is the one that callers treat apart. */
export interface IoError {
  readonly code: string;
  readonly message: string;
}

export type IoDone = (error: IoError | null) => void;

/** What the page cache has of a file. Neither call waits for the disk. */
export interface FilePages {
  /** Whether all these bytes are in memory. Brings none there. */
  has(position: number, length: number): boolean;
  /** Fills `into` at once with what `has` has just found; answers fewer bytes where that fails. */
  read(into: Uint8Array, position: number): number;
}

export interface FileHandle {
  readonly path: string;
  /** Undefined where the system does not tell. */
  readonly pages?: FilePages | undefined;
  /** Writes all buffers at `position`, or fails; a short write is continued, never reported as success. */
  writev(buffers: readonly Uint8Array[], position: number, done: IoDone): void;
  /** Fills `into` from `position`; `bytesRead` is smaller only at the end of the file. */
  read(into: Uint8Array, position: number, done: (error: IoError | null, bytesRead: number) => void): void;
  /** Covers the writes completed before the call. After a failure the contents on disk are unknown: never retry. */
  fdatasync(done: IoDone): void;
  size(): Promise<number>;
  /** When it was last written or truncated, by the wall clock of that time. */
  modifiedAt(): Promise<Timestamp>;
  truncate(size: number): Promise<void>;
  close(): Promise<void>;
}

/** Of a file system, in bytes; `usable` is what this process may still fill. */
export interface DiskSpace {
  readonly total: number;
  readonly usable: number;
}

/** Paths are absolute. Promises are for straight-line work (recovery, roll, deletion), never for the data path. */
export interface FileSystem {
  /** `write` creates what is missing and reads too. Rejects with an IoError. */
  open(path: string, mode: 'read' | 'write'): Promise<FileHandle>;
  /** Names in a directory, sorted; undefined when it does not exist. */
  list(directory: string): Promise<string[] | undefined>;
  /** With its parents; their entries are durable when it resolves. */
  makeDirectory(path: string): Promise<void>;
  rename(from: string, to: string): Promise<void>;
  /** File or whole directory; a missing one is no error. */
  remove(path: string): Promise<void>;
  /** Makes creations, renames and removals in this directory durable. */
  syncDirectory(path: string): Promise<void>;
  /** Whole contents, undefined when the file does not exist. */
  readFile(path: string): Promise<Buffer | undefined>;
  /** Whole new contents, durable and all-or-nothing: write aside, flush, rename, flush the directory. */
  replaceFile(path: string, contents: Uint8Array): Promise<void>;
  /** Of the disk that `path` is on; undefined when its file system does not tell. */
  space(path: string, done: (error: IoError | null, space?: DiskSpace) => void): void;
}

/** Small facts that must survive, as plain JSON data under string keys; sorted by key. */
export interface StateStore {
  /** Sees every write at once, flushed or not. */
  get(key: string): unknown;
  /** Entries whose key starts with `prefix`, in key order. */
  entries(prefix: string): Iterable<[key: string, value: unknown]>;
  /**
   * One transaction: all changes or none; `undefined` removes. `flushed` comes when it and every earlier one are durable.
   * A crash may lose any suffix of the transactions not yet flushed, independently of the files.
   */
  write(changes: readonly (readonly [key: string, value: unknown])[], flushed?: IoDone): void;
  close(): Promise<void>;
}

/**
 * Why a stream ended: `ok` when both sides were done; everything else is a break. `unreachable`: there was no connection, so
 * the peer has got nothing. `unavailable`: the connection broke. `isResolving`: the DNS lookup is still in progress, so nothing
 * is known about the peer yet.
 */
export type StreamEnd =
  | { readonly kind: 'ok' }
  | { readonly kind: 'unreachable'; readonly message: string; readonly isResolving?: boolean }
  | { readonly kind: 'unavailable'; readonly message: string }
  | { readonly kind: 'cancelled' }
  | { readonly kind: 'unimplemented'; readonly message: string }
  | { readonly kind: 'failed'; readonly message: string; readonly refusal?: StreamRejection };

/** What a client that is refused does not have: gRPC's statuses 16 and 7. */
export type StreamRejection = 'login' | 'rights';

/**
 * Keeps memory of the pool from being used again. Whoever is not sure that nothing reads the bytes any more just forgets it:
 * that memory is then left to the collector.
 */
export interface Hold {
  /** Only the first call counts. */
  release(): void;
}

/** Memory for one request or message, held for whoever gets that. */
export interface Frame extends Hold {
  /** They come with whatever was there before. */
  readonly bytes: Buffer;
  /** It is whole, or never will be. */
  finish(): void;
}

/** Memory of large requests and messages, which is used again when all holds on it are released (S13). */
export interface FrameMemory {
  /** Undefined: the pool has no such size, or too much of it is out for unfinished frames. */
  take(bytes: number): Frame | undefined;
  /** One more hold on bytes that somebody holds now. Undefined: they are ordinary memory. */
  hold(bytes: Uint8Array): Hold | undefined;
}

export interface StreamHandler {
  /** `hold` comes with a message that lies in frame memory. */
  message(bytes: Buffer, hold?: Hold): void;
  /** The other side will send no more; it may still read. */
  ended?(): void;
  /** `queuedBytes` fell below the limit after `send` had answered false. */
  drained?(): void;
  /** Last call, exactly once. What was in flight may or may not have arrived, but for `unreachable`. */
  closed(end: StreamEnd): void;
}

/**
 * Messages in order, without loss or duplication while the stream lives. A break loses any suffix in either direction
 * without telling which, and what was in flight may still be processed by the peer seconds later. No order among streams.
 */
export interface MessageStream {
  /** Attach the receiver; messages wait until then. Call once. */
  receive(handler: StreamHandler): void;
  /** Hands the buffer over: do not touch it afterwards. False: over the credit, wait for `drained` before the next. */
  send(bytes: Uint8Array): boolean;
  /** `send` for one message in pieces, where they need not be joined. They are read until they have left. */
  sendParts?(parts: readonly Part[]): boolean;
  /** `sendParts` may be given regions, and holds them for as long as it needs them. */
  readonly takesRegions?: boolean;
  /** Nothing more from this side. A server ends the stream with it. */
  end(): void;
  /** Break it now. To a client that did not cancel itself the end is `cancelled`, or `failed` with the server's reason. */
  cancel(reason?: string, refusal?: StreamRejection): void;
  /** Stop and go on taking messages from the peer; its credit runs out meanwhile. */
  pause(): void;
  resume(): void;
}

export interface Peer {
  /** `host:port` as seen by the transport. */
  readonly address: string;
  /** Our own `host:port` as the peer reached it, where the transport knows. */
  readonly localAddress?: string | undefined;
  /** Who its connection has proved to be. Undefined: nobody. */
  readonly identity?: Identity | undefined;
}

/** One method of a service: takes over an incoming stream. A unary call is a stream of one message each way. */
export type StreamAcceptor = (stream: MessageStream, peer: Peer) => void;

/** Full gRPC method path (`/moldau.peer.v1.Quorum/Vote`) to its acceptor. */
export type Services = ReadonlyMap<string, StreamAcceptor>;

/** Each kind has a connection of its own: control never waits behind data. */
export type Traffic = 'control' | 'data';

export interface Transport {
  /**
   * Opens a stream to `host:port`. Never throws: an unreachable peer shows as `closed({ kind: 'unreachable' })`, soon after
   * it is known.
   */
  open(address: string, method: string, traffic: Traffic): MessageStream;
}

/**
 * Whole batches in a file, named in an answer instead of their bytes. It gives these or fails. A region lasts for the event in which
 * it was made: who keeps it longer calls `hold`, and `release` once for each `hold`.
 */
export interface FileRegion {
  readonly file: FileHandle;
  readonly position: number;
  readonly length: number;
  hold(): void;
  release(): void;
  /** Whether all but its first `skipped` bytes may be sent unread: they were checked, and have been in memory ever since. */
  isSound(skipped: number): boolean;
  /** Reads and checks some of what follows the first `skipped` bytes, one at least. `memory` gives so many bytes or more. */
  copy(skipped: number, memory: (bytes: number) => Buffer, done: (error: IoError | null, bytes?: Buffer) => void): void;
}

/** A piece of a message on its way out. */
export type Part = Uint8Array | FileRegion;

/** Takes the bytes of a connection. */
export interface ByteReceiver {
  /** Where the next bytes are put, one at least; asked before each read. */
  readonly room: Buffer;
  arrived(bytes: number): void;
  drained(): void;
  closed(): void;
}

/** A raw connection: of a client that speaks Kafka's protocol, or a lane. */
export interface ByteStream {
  /** Address the client connected to, as `host:port`: advertised where nothing else is set. */
  readonly localAddress: string;
  readonly remoteAddress: string;
  /** Who its certificate names. Undefined: it showed none. */
  readonly identity?: Identity | undefined;
  readonly isEncrypted?: boolean;
  /** Else `write` must be given buffers only. */
  readonly takesRegions: boolean;
  /** Attach the receiver; bytes wait until then. Call once. */
  receive(receiver: ByteReceiver): void;
  /** Hands the buffers over, and holds the regions for as long as it needs them. False: over the limit, wait for `drained`. */
  write(parts: readonly Part[]): boolean;
  pause(): void;
  resume(): void;
  /** Closes when everything written is out. Bytes may arrive until then. */
  end(): void;
  destroy(): void;
}

export type LogFields = Readonly<Record<string, unknown>>;

/** Message first, facts beside it as data. A child adds fields to every line. */
export interface Logger {
  debug(message: string, fields?: LogFields): void;
  info(message: string, fields?: LogFields): void;
  warn(message: string, fields?: LogFields): void;
  error(message: string, fields?: LogFields): void;
  /** A line of level `info` that no level holds back. A logger without levels needs none. */
  audit?(message: string, fields?: LogFields): void;
  child(fields: LogFields): Logger;
}

export type Labels = Readonly<Record<string, string | number>>;

/** Names are Prometheus names without the `moldau_` prefix; declared where they are used. */
export interface Metrics {
  count(name: string, by: number, labels?: Labels): void;
  /** Read at each scrape. The returned function removes it. */
  gauge(name: string, read: () => number, labels?: Labels): () => void;
  /** Milliseconds. */
  duration(name: string, ms: number, labels?: Labels): void;
}

/** Work too long for a turn of the loop: a worker in production, a delayed call in the simulator. */
export interface Offload {
  run<Input, Output>(task: string, input: Input, done: (error: IoError | null, output?: Output) => void): void;
}

/** Lets other events through in the middle of long straight-line work. */
export type Yield = () => Promise<void>;

/** A broken invariant or a dead disk: log why and stop this node at once, flushing nothing. Does not return. */
export type Halt = (reason: string) => never;

/** All of them, as a node is given them. */
export interface Ports {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  readonly files: FileSystem;
  readonly state: StateStore;
  readonly transport: Transport;
  readonly frames: FrameMemory;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly offload: Offload;
  readonly pause: Yield;
  readonly halt: Halt;
}
