import { errorFields, type Offset } from '@moldau/core';
import type { LogOffsets, ProducerState } from '../producers/producer-state.ts';
import { hasProducerState } from '../producers/rebuild-producers.ts';
import { type CutLog, producersAt } from './cut-log.ts';

type TruncatedLog = CutLog & LogOffsets & { readonly generation: number; readonly corruptOffset: Offset | undefined };

/** Whether the producer state in memory may not reach back to `offset`. */
export function needsProducerRebuild(log: CutLog, offset: Offset): boolean {
  if (log.transactions === undefined && !hasProducerState(log)) return false;
  if (offset >= log.endOffset || offset < log.startOffset || offset < log.gapsBelow) return false;
  // After a crash, the high watermark can be lower than the snapshot that recovery has loaded.
  return offset < Math.max(log.producers.settledOffset, log.files.snapshots.at(-1) ?? 0);
}

/**
 * A follower's truncation of committed records, as after an unclean election. The producer state at that offset is
 * rebuilt from the log first. The log does not change meanwhile, so the replica may take any role.
 */
export class CommittedTruncation {
  readonly #log: TruncatedLog;
  #isRebuilding = false;
  #rebuilt: { readonly offset: Offset; readonly generation: number; readonly producers?: ProducerState } | undefined;

  constructor(log: TruncatedLog) {
    this.#log = log;
  }

  /** Truncates the log if the state at `offset` is ready. Otherwise it starts the rebuild, and returns false. */
  attempt(offset: Offset): boolean {
    const log = this.#log;
    const rebuilt = this.#rebuilt;
    this.#rebuilt = undefined;
    if (rebuilt?.offset !== offset || rebuilt.generation !== log.generation) {
      if (!this.#isRebuilding) void this.#rebuild(offset);
      return false;
    }
    log.truncateTo(offset);
    if (rebuilt.producers !== undefined) log.producers.become(rebuilt.producers);
    log.producers.settle(log);
    return true;
  }

  async #rebuild(offset: Offset): Promise<void> {
    const log = this.#log;
    const { generation } = log;
    const { logger } = log.directory;
    const fields = { path: log.files.path, offset };
    logger.info('rebuilding the producer state before committed records are truncated', fields);
    this.#isRebuilding = true;
    log.pinned++;
    try {
      this.#rebuilt = { offset, generation, producers: await producersAt(log, offset) };
    } catch (error) {
      if (log.failure !== undefined) return;
      const cause = { ...fields, ...errorFields(error) };
      if (log.corruptOffset === undefined) return logger.warn('cannot rebuild the producer state; retrying', cause);
      logger.error('the log is corrupt below a truncation; its open transactions may be incomplete', cause);
      this.#rebuilt = { offset, generation };
    } finally {
      log.pinned--;
      this.#isRebuilding = false;
    }
  }
}
