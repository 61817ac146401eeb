import type { Timestamp } from '@moldau/core';
import type { TopicImage } from '@moldau/metadata';
import type { CopiedOffset } from './group-calls.ts';
import type { GroupPorts } from './group-ports.ts';
import type { CommittedOffset } from './offset-store.ts';

const MINUTE = 60_000;

/**
 * Keeps copied offsets from expiring while their mirror cannot renew them, because it is paused, has a fault or has lost
 * its source. A failover needs them most then. While other offsets of the partition arrive, one that does not is gone
 * from the source, and expires.
 */
export class StalledCopies {
  readonly #ports: GroupPorts;
  /** When an offset last arrived, by topic id and partition. */
  readonly #copiedAt = new Map<string, Timestamp>();

  constructor(ports: GroupPorts) {
    this.#ports = ports;
  }

  get #retentionMs(): number {
    return this.#ports.configuration['offsets.retention.minutes'] * MINUTE;
  }

  noteCopy(offsets: readonly CopiedOffset[], now: Timestamp): void {
    for (const { topicId, partition } of offsets) this.#copiedAt.set(`${topicId}:${partition}`, now);
  }

  /** Call it before each scan. A mirror renews offsets after half of the retention, so a quarter leaves time to step in. */
  refresh(now: Timestamp): void {
    for (const [key, at] of this.#copiedAt) if (now - at >= this.#retentionMs / 4) this.#copiedAt.delete(key);
  }

  needsRenewal({ id }: TopicImage, partition: number, committed: CommittedOffset, now: Timestamp): boolean {
    if (!committed.isCopied || now - committed.commitTimestamp < this.#retentionMs / 2) return false;
    const state = this.#ports.image.mirrors.topic(id)?.state ?? 'promoted';
    return state !== 'promoted' && !this.#copiedAt.has(`${id}:${partition}`);
  }
}
