import type { Cluster } from '@moldau/client';

const DAY_MS = 86_400_000;

/**
 * Counts records that are older than the topic's retention on arrival. The broker accepts them, but soon deletes them.
 */
export class ExpiredRecords {
  readonly #retentionMs: number;
  #count = 0;

  constructor(retentionMs: number) {
    this.#retentionMs = retentionMs;
  }

  observe(timestamp: number): void {
    if (timestamp >= 0 && timestamp < Date.now() - this.#retentionMs) this.#count++;
  }

  /** The warning to print, or undefined if no record has expired. */
  get note(): string | undefined {
    if (this.#count === 0) return undefined;
    const days = this.#retentionMs / DAY_MS;
    const kept = `retention.ms=${this.#retentionMs}${days >= 1 ? ` (${Math.round(days)} days)` : ''}`;
    const advice = 'set message.timestamp.type=LogAppendTime to retain them from their arrival';
    return `${this.#count} records are older than ${kept} and will soon be deleted; ${advice}`;
  }
}

/** Creates the counter from the topic's retention settings. */
export async function expiredRecords(cluster: Cluster, topic: string): Promise<ExpiredRecords> {
  const [description] = await cluster.admin.describeConfigs([{ type: 'topic', name: topic }]);
  const settings = new Map(description?.entries.map(({ name, value }) => [name, value]));
  const isDeleted = settings.get('cleanup.policy')?.includes('delete') ?? false;
  const retentionMs = Number(settings.get('retention.ms') ?? -1);
  return new ExpiredRecords(isDeleted && retentionMs >= 0 ? retentionMs : Number.POSITIVE_INFINITY);
}
