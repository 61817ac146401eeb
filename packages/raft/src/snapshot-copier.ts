import type { IoDone, IoError } from '@moldau/core';
import type { SnapshotId } from './messages.ts';
import type { RaftLog, SnapshotWriter } from './raft-log.ts';
import type { SnapshotCopy } from './role.ts';

/** Writes the snapshot parts that are fetched from the leader. A new download abandons the previous one. */
export class SnapshotCopier {
  readonly #log: RaftLog;
  #current: { readonly copy: SnapshotCopy; readonly writer: SnapshotWriter } | undefined;

  constructor(log: RaftLog) {
    this.#log = log;
  }

  /** `done` receives the number of bytes stored, or 0 on failure. After the last part, the snapshot is durable. */
  store(copy: SnapshotCopy, bytes: Buffer, done: (stored: number) => void): void {
    if (this.#current?.copy !== copy) {
      this.#current?.writer.abandon();
      this.#current = { copy, writer: this.#log.writeSnapshot(copy.id) };
    }
    const { writer } = this.#current;
    const isLast = copy.position + bytes.length >= copy.size;
    const stored = (error: IoError | null) => {
      if (this.#current?.copy !== copy) return;
      if (error !== null) writer.abandon();
      if (error !== null || isLast) this.#current = undefined;
      done(error === null ? bytes.length : 0);
    };
    writer.append(bytes, (error) => {
      if (error === null && isLast) writer.finish(stored);
      else stored(error);
    });
  }
}

/** Writes a locally generated snapshot chunk by chunk, so that it is never entirely in memory. */
export function writeChunks(log: RaftLog, id: SnapshotId, chunks: Iterable<Buffer>, done: IoDone): void {
  const writer = log.writeSnapshot(id);
  const rest = chunks[Symbol.iterator]();
  const next = (error: IoError | null): void => {
    if (error !== null) {
      writer.abandon();
      done(error);
      return;
    }
    const chunk = rest.next();
    if (chunk.done === true) writer.finish(done);
    else writer.append(chunk.value, next);
  };
  next(null);
}
