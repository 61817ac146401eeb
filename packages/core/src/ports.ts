// The I/O ports: all access to the clock, disk and network goes through these interfaces, so the logic stays
// deterministic. A real node gets them from `@moldau/server/io`, and a simulated one from `@moldau/simulator`.
// Callbacks are always asynchronous: they never run inside the call that registered them.

import type { Identity } from './identity.ts';
import type { Instant, Timestamp, Uuid } from './ids.ts';
import type { Secret } from './secret.ts';

export interface Clock {
  /** Monotonic milliseconds, possibly fractional. It never goes backward and never pauses. */
  now(): Instant;
  /** Wall clock. May jump by years in either direction. */
  wall(): Timestamp;
}

export interface Timer {
  /** Ensures that the callback never runs. Idempotent. */
  cancel(): void;
}

export interface Timers {
  /** Runs the callback once, when `Clock.now()` reaches `deadline` or as soon afterward as the event loop allows. */
  at(deadline: Instant, callback: () => void): Timer;
}

export interface Random {
  /** Uniform in [0, 1). */
  next(): number;
  /** Uniform integer in [0, bound). */
  integer(bound: number): number;
  uuid(): Uuid;
  /** Cryptographically secure bytes, except in the simulator. */
  bytes(length: number): Buffer;
}

/** A failed system call. Callers handle `ENOSPC` specially. */
export interface IoError {
  readonly code: string;
  readonly message: string;
}

export type IoDone = (error: IoError | null) => void;

/** Non-blocking access to the cached pages of a file. */
export interface FilePages {
  /** Whether the whole range is in the page cache. It does not load any page. */
  has(position: number, length: number): boolean;
  /** Synchronously reads a range that `has` has just confirmed. Returns the bytes read, which are fewer on failure. */
  read(into: Uint8Array, position: number): number;
}

export interface FileHandle {
  readonly path: string;
  /** Undefined if the operating system cannot report what is cached. */
  readonly pages?: FilePages | undefined;
  /**
   * Writes all buffers at `position`, or fails; a short write is continued, never reported as success. The call may
   * block while the disk hangs, unless `mustNotBlock` is set. The write then also waits for no other file's.
   */
  writev(buffers: readonly Uint8Array[], position: number, done: IoDone, mustNotBlock?: boolean): void;
  /** Fills `into` from `position`; `bytesRead` is smaller only at the end of the file. */
  read(into: Uint8Array, position: number, done: (error: IoError | null, bytesRead: number) => void): void;
  /**
   * Flushes the writes that completed before the call. After a failure the contents on disk are unknown, so never
   * retry.
   */
  fdatasync(done: IoDone): void;
  size(): Promise<number>;
  /** The wall-clock time of the last write or truncation. */
  modifiedAt(): Promise<Timestamp>;
  truncate(size: number): Promise<void>;
  close(): Promise<void>;
}

/** The space of a file system in bytes. `usable` is what this process can still fill. */
export interface DiskSpace {
  readonly total: number;
  readonly usable: number;
}

/**
 * Paths are absolute. The methods that return promises are for recovery, rolling and deletion, never for the data path.
 */
export interface FileSystem {
  /** The mode `write` creates a missing file and also allows reads. Rejects with an IoError. */
  open(path: string, mode: 'read' | 'write'): Promise<FileHandle>;
  /** Returns the sorted names in a directory, or undefined if it does not exist. */
  list(directory: string): Promise<string[] | undefined>;
  /** Creates a directory and its parents. Their entries are durable when the promise resolves. */
  makeDirectory(path: string): Promise<void>;
  rename(from: string, to: string): Promise<void>;
  /** Removes a file or a directory tree. A missing path is not an error. */
  remove(path: string): Promise<void>;
  /** Makes creations, renames and removals in this directory durable. */
  syncDirectory(path: string): Promise<void>;
  /** Returns the whole file, or undefined if it does not exist. */
  readFile(path: string): Promise<Buffer | undefined>;
  /**
   * Replaces a file atomically and durably: it writes a temporary file, flushes it, renames it and flushes the
   * directory. With `syncsLater` the caller flushes the directory, and until then a crash can restore the previous file.
   */
  replaceFile(path: string, contents: Uint8Array, syncsLater?: boolean): Promise<void>;
  /** Reports the space of the disk that contains `path`, or undefined if its file system does not provide it. */
  space(path: string, done: (error: IoError | null, space?: DiskSpace) => void): void;
  /**
   * Rejects all further creations, renames and removals with `ECANCELED`, and waits a limited time for the running
   * ones. The node calls it before it releases its directory.
   */
  close?(): Promise<void>;
}

/** A durable, sorted key-value store for small JSON values. */
export interface StateStore {
  /** Reflects every write immediately, even before it is flushed. */
  get(key: string): unknown;
  /** Entries whose key starts with `prefix`, in key order. */
  entries(prefix: string): Iterable<[key: string, value: unknown]>;
  /**
   * Applies the changes atomically. The value `undefined` removes a key. `flushed` is called when this write and all
   * earlier ones are durable. A crash may lose any suffix of the unflushed writes, independently of the files.
   */
  write(changes: readonly (readonly [key: string, value: unknown])[], flushed?: IoDone): void;
  close(): Promise<void>;
}

/**
 * How a stream ended. `ok`: both sides finished. `unreachable`: no connection was made, so the peer received nothing.
 * `unavailable`: the connection broke. `isResolving`: the DNS lookup is still in progress, so nothing is known about
 * the peer yet.
 */
export type StreamEnd =
  | { readonly kind: 'ok' }
  | { readonly kind: 'unreachable'; readonly message: string; readonly isResolving?: boolean }
  | { readonly kind: 'unavailable'; readonly message: string }
  | { readonly kind: 'cancelled' }
  | {
      readonly kind: 'unimplemented';
      readonly message: string;
      /** The alternative, if no other peer implements the method either. */
      readonly hint?: string;
    }
  | {
      readonly kind: 'failed';
      readonly message: string;
      readonly refusal?: StreamRejection;
      /** The remedy, if the transport knows it. */
      readonly hint?: string;
    };

/**
 * Why the server rejected a stream: `login` is gRPC's UNAUTHENTICATED, and `rights` is PERMISSION_DENIED. The SDK
 * exposes these values through `ClientPorts`.
 */
export type StreamRejection = 'login' | 'rights';

/**
 * A reference that keeps pooled memory from being reused. An owner that is not sure that all readers are done simply
 * drops it, which leaves the memory to the garbage collector.
 */
export interface Hold {
  /** Idempotent. */
  release(): void;
}

/** A request's share of the memory budget. Unlike a `Hold` it must be released, unless its connection has closed. */
export interface Reservation {
  /** Whether the request is too large for its pool. The next such request must then wait until this one has its response. */
  readonly isOversized: boolean;
  /** Reports that the broker handles the request, so that its client is no longer to blame for the time it takes. */
  started(): void;
  /** Idempotent. */
  release(): void;
}

/** The memory of one request or message, with a hold for its receiver. */
export interface Frame extends Hold {
  /** Uninitialized memory. */
  readonly bytes: Buffer;
  /** Marks the frame as completely received or abandoned. */
  finish(): void;
}

/** A pool for large requests and messages. Memory is reused when all holds on it are released (S13). */
export interface FrameMemory {
  /** Returns undefined if the size is not pooled, or if incomplete frames already use too much of the pool. */
  take(bytes: number): Frame | undefined;
  /** Adds another hold on bytes that the caller already holds. Returns undefined if they are not pooled. */
  hold(bytes: Uint8Array): Hold | undefined;
}

export interface StreamHandler {
  /** `hold` is passed if the message is in pooled memory, and `reservation` for a client's large Produce request. */
  message(bytes: Buffer, hold?: Hold, reservation?: Reservation): void;
  /** The peer will send no more messages, but may still read. */
  ended?(): void;
  /** The send queue has fallen below its limit after `send` returned false. */
  drained?(): void;
  /**
   * The last callback, called exactly once. Messages in flight may or may not have arrived, unless the end is
   * `unreachable`.
   */
  closed(end: StreamEnd): void;
}

/**
 * Delivers messages in order, without loss or duplication, while the stream is open. A break may lose any suffix in
 * either direction, and the peer may still process in-flight messages seconds later. There is no order across streams.
 */
export interface MessageStream {
  /** Attaches the handler. Messages are buffered until then. Call it once. */
  receive(handler: StreamHandler): void;
  /** Takes ownership of the buffer. If it returns false, wait for `drained` before sending more. */
  send(bytes: Uint8Array): boolean;
  /** Sends one message from several parts without joining them. The parts must stay valid until they are written. */
  sendParts?(parts: readonly Part[]): boolean;
  /** Calls `sent` when the stream no longer reads the parts sent so far. It may never be called if the stream breaks. */
  whenSent?(sent: () => void): void;
  /** Whether `sendParts` accepts file regions. It holds them for as long as it needs them. */
  readonly takesRegions?: boolean;
  /** Half-closes the stream. On the server side this ends the stream. */
  end(): void;
  /** Aborts the stream. If the server does so, the client sees `cancelled`, or `failed` if there is a reason. */
  cancel(reason?: string, refusal?: StreamRejection): void;
  /** Stops receiving until `resume`. Flow control then stalls the peer. */
  pause(): void;
  resume(): void;
}

export interface Peer {
  /** `host:port` as seen by the transport. */
  readonly address: string;
  /** The local `host:port` that the peer connected to, if the transport knows it. */
  readonly localAddress?: string | undefined;
  /** The authenticated identity of the connection, or undefined if it is anonymous. */
  readonly identity?: Identity | undefined;
}

/** Handles an incoming stream of one method. A unary call is a stream with one message in each direction. */
export type StreamAcceptor = (stream: MessageStream, peer: Peer) => void;

/** Maps a full gRPC method path, such as `/moldau.peer.v1.Quorum/Vote`, to its acceptor. */
export type Services = ReadonlyMap<string, StreamAcceptor>;

/** Each kind uses its own connection, so that control messages never wait behind data. */
export type Traffic = 'control' | 'data';

export interface Transport {
  /**
   * Opens a stream to `host:port`. It never throws: an unreachable peer is reported as `closed({ kind: 'unreachable'
   * })`.
   */
  open(address: string, method: string, traffic: Traffic): MessageStream;
}

/**
 * A range of whole batches in a file, which a response references instead of copying. It yields exactly these bytes or
 * fails. A region is valid only during the event that created it, unless `hold` is called. Each `hold` needs one
 * `release`.
 */
export interface FileRegion {
  readonly file: FileHandle;
  readonly position: number;
  readonly length: number;
  hold(): void;
  release(): void;
  /**
   * Whether the region, apart from its first `skipped` bytes, may be sent without checking its checksums. That is so if
   * it was verified before and has stayed in the page cache since.
   */
  isSound(skipped: number): boolean;
  /** The memory that `copy` needs for the next piece. */
  copyBytes(skipped: number): number;
  /**
   * Reads and verifies the next piece of the region after its first `skipped` bytes. The piece has at least one byte.
   * `memory` must return a buffer of at least the given size.
   */
  copy(skipped: number, memory: (bytes: number) => Buffer, done: (error: IoError | null, bytes?: Buffer) => void): void;
}

/** A part of an outgoing message. */
export type Part = Uint8Array | FileRegion;

/** Receives the bytes of a connection. */
export interface ByteReceiver {
  /** The buffer for the next read, at least one byte long. It is queried before each read. */
  readonly room: Buffer;
  arrived(bytes: number): void;
  drained(): void;
  closed(): void;
}

/**
 * A raw connection, used by a Kafka protocol client or by a lane (a dedicated TCP connection for one stream of
 * records).
 */
export interface ByteStream {
  /** The `host:port` that the client connected to. It is advertised if no other address is configured. */
  readonly localAddress: string;
  readonly remoteAddress: string;
  /** The identity in the client's certificate, or undefined if it presented none. */
  readonly identity?: Identity | undefined;
  readonly isEncrypted?: boolean;
  /** If false, `write` accepts only buffers. */
  readonly takesRegions: boolean;
  /** Attaches the receiver. Bytes are buffered until then. Call it once. */
  receive(receiver: ByteReceiver): void;
  /**
   * Takes ownership of the buffers, and holds the regions while it needs them. If it returns false, wait for `drained`.
   */
  write(parts: readonly Part[]): boolean;
  /**
   * Calls `sent` when the stream no longer reads the buffers written so far, which may be at once. It may never be
   * called if the connection breaks.
   */
  whenSent?(sent: () => void): void;
  pause(): void;
  resume(): void;
  /** Limits what the peer can send beyond the bytes that were read. `undefined` lifts the limit. */
  limitReceiveWindow?(bytes: number | undefined): void;
  /** Closes the connection once all writes are sent. Bytes may still arrive until then. */
  end(): void;
  destroy(): void;
}

/** The TLS settings of a connection to another cluster. They hold the keys themselves, never the path of a file. */
export interface ClientTls {
  /** The trusted CAs as PEM. Without them, the public CAs are trusted. */
  readonly trustedCertificates?: string | undefined;
  /** The client's own certificate and its issuers as PEM, for mutual TLS. */
  readonly certificateChain?: string | undefined;
  /** The unencrypted private key of that certificate as PEM. */
  readonly key?: Secret | undefined;
  /** Whether the server's certificate must name the host of the address. */
  readonly checksHost: boolean;
  /** The values of `ssl.enabled.protocols` and `ssl.cipher.suites`. An empty list stands for the defaults. */
  readonly protocols: readonly string[];
  readonly cipherSuites: readonly string[];
}

/** Why a connection could not be made. A retry cannot fix the kind `tls`. */
export interface DialFailure {
  readonly kind: 'unreachable' | 'tls';
  readonly message: string;
}

/** A connection that this process opened. Call `receive` first. Writes are held until it is established. */
export interface OutgoingStream extends ByteStream {
  /** Set before the receiver's `closed` if the peer was unreachable or the TLS handshake failed. */
  readonly failure: DialFailure | undefined;
}

/** Opens a raw connection to `host:port`. It never throws, and has no timeout of its own. */
export type Dial = (address: string, tls: ClientTls | undefined) => OutgoingStream;

export interface StoredObject {
  readonly key: string;
  readonly bytes: number;
}

export interface ObjectListing {
  /** In any order. */
  readonly objects: readonly StoredObject[];
  /** With `isShallow`: the prefixes of the next level, each with its slash. One may have no object below it. */
  readonly prefixes: readonly string[];
  /** The `after` of the next page, or undefined on the last one. */
  readonly next?: string | undefined;
}

export interface ListOptions {
  /** Lists only the objects that have no further slash after the prefix. */
  readonly isShallow?: boolean | undefined;
  readonly after?: string | undefined;
}

export interface ByteRange {
  readonly position: number;
  readonly length: number;
}

/** A failed attempt to use the object store. Its message names the cause. */
export interface StoreFailure extends Error {
  /** Repeating the request would not help, as after a denied access. */
  readonly isPermanent?: boolean;
}

/**
 * The store of tiered storage. Keys are relative to its URL. Each call is one attempt, which rejects with a
 * StoreFailure. A write that failed or was aborted may still take effect later.
 */
export interface ObjectStore {
  /**
   * The object is durable, and visible to `get` and `list`, when this resolves. It is never visible in part. A list of
   * buffers stands for their concatenation.
   */
  put(key: string, bytes: Buffer | readonly Buffer[], signal: AbortSignal): Promise<void>;
  /**
   * Resolves to undefined only if the store works and has no such object. The result is shorter than `range` if the
   * object ends earlier.
   */
  get(key: string, range: ByteRange | undefined, signal: AbortSignal): Promise<Buffer | undefined>;
  /** Like `get` of a range, but fills the buffers in order, and resolves to the number of bytes. */
  getInto?(key: string, position: number, into: readonly Buffer[], signal: AbortSignal): Promise<number | undefined>;
  /** Lists one page of the keys that begin with `prefix`. Deleting listed objects does not disturb the later pages. */
  list(prefix: string, options: ListOptions, signal: AbortSignal): Promise<ObjectListing>;
  /** A missing object is not an error. */
  delete(key: string, signal: AbortSignal): Promise<void>;
  /** Deletes up to 1,000 objects with one request. Resolves to the keys whose deletion the store has not confirmed. */
  deleteMany?(keys: readonly string[], signal: AbortSignal): Promise<readonly string[]>;
  /** Whether a response has shown that the store keeps deleted objects as versions. It sends no request. */
  isVersioned?(): boolean;
}

/** The structured fields of a log line. */
export type LogFields = Readonly<Record<string, unknown>>;

/** A structured logger. A child logger adds its fields to every line. */
export interface Logger {
  /** Logs a detail that helps with debugging. */
  debug(message: string, fields?: LogFields): void;
  /** Logs a normal event. */
  info(message: string, fields?: LogFields): void;
  /** Logs a problem that may need attention. */
  warn(message: string, fields?: LogFields): void;
  /** Logs a failure. */
  error(message: string, fields?: LogFields): void;
  /** Writes an `info` line regardless of the log level. A logger without levels can omit it. */
  audit?(message: string, fields?: LogFields): void;
  /** Returns a logger that adds these fields to every line. */
  child(fields: LogFields): Logger;
}

export type Labels = Readonly<Record<string, string | number>>;

/** Records metrics. A name is the Prometheus name without the `moldau_` prefix. */
export interface Metrics {
  count(name: string, by: number, labels?: Labels): void;
  /** Registers a gauge that is read at each scrape. The returned function removes it. */
  gauge(name: string, read: () => number, labels?: Labels): () => void;
  /** Records a duration in milliseconds. It is exported in seconds if the name ends in `_seconds`. */
  duration(name: string, ms: number, labels?: Labels): void;
  /** Removes the series of a counter whose labels name something that is gone. */
  removeSeries?(name: string, isGone: (labels: Labels) => boolean): void;
}

/** Runs work that would block the event loop: in a worker thread in production, as a delayed call in the simulator. */
export interface Offload {
  run<Input, Output>(task: string, input: Input, done: (error: IoError | null, output?: Output) => void): void;
}

/** Yields to the event loop during long sequential work. */
export type Yield = () => Promise<void>;

/** Logs the reason and stops the node immediately without flushing, after a broken invariant or a disk failure. */
export type Halt = (reason: string) => never;
