import { maxOf, type TopicId } from '@moldau/core';
import { mirrorFaultReasons } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import type { MirrorHost } from '../mirror-host.ts';
import type { MirrorSync } from './mirror-sync.ts';
import { partitionStatus } from './partition-status.ts';

type Status = messages.client.MirrorPartitionStatus;

/** The metrics of one mirror, for the partitions that this broker leads. They are computed when they are read. */
export class MirrorGauges {
  readonly #host: MirrorHost;
  readonly #mirror: string;
  readonly #sync: MirrorSync;
  readonly #removals: (() => void)[];
  readonly #topicRemovals = new Map<TopicId, (() => void)[]>();

  constructor(host: MirrorHost, mirror: string, sync: MirrorSync) {
    const { metrics } = host;
    this.#host = host;
    this.#mirror = mirror;
    this.#sync = sync;
    const faults = (reason: string) =>
      [...this.#topicRemovals.keys()].flatMap((id) => this.#statuses(id)).filter(({ fault }) => fault === reason)
        .length;
    this.#removals = [...mirrorFaultReasons, 'secret'].map((reason) =>
      metrics.gauge('mirror_faults', () => faults(reason), { mirror, reason }),
    );
    // Prometheus sees the first increase only if the series existed before it.
    metrics.count('mirror_bytes_total', 0, { mirror });
    metrics.count('mirror_skipped_offsets_total', 0, { mirror });
  }

  /** Adds and removes the series of topics. */
  topicsChanged(): void {
    const { image } = this.#host;
    for (const [topicId, removals] of this.#topicRemovals) {
      if (image.mirrors.topic(topicId)?.mirror === this.#mirror) continue;
      for (const remove of removals) remove();
      this.#topicRemovals.delete(topicId);
    }
    for (const { topicId } of image.mirrors.topicsOf(this.#mirror))
      if (!this.#topicRemovals.has(topicId)) this.#topicRemovals.set(topicId, this.#registerTopic(topicId));
  }

  close(): void {
    for (const remove of [this.#removals, ...this.#topicRemovals.values()].flat()) remove();
  }

  #registerTopic(topicId: TopicId): (() => void)[] {
    const { metrics, image } = this.#host;
    const labels = { mirror: this.#mirror, topic: image.topics.get(topicId)!.name };
    const values = (field: 'lagRecords' | 'lagMs' | 'lateRecords') =>
      this.#statuses(topicId).map((status) => Math.max(0, status[field]));
    const sum = (numbers: number[]) => numbers.reduce((total, each) => total + each, 0);
    return [
      metrics.gauge('mirror_lag_records', () => sum(values('lagRecords')), labels),
      metrics.gauge('mirror_lag_seconds', () => maxOf(values('lagMs'), 0) / 1000, labels),
      metrics.gauge('mirror_late_records', () => sum(values('lateRecords')), labels),
    ];
  }

  #statuses(topicId: TopicId): Status[] {
    const { image } = this.#host;
    const isPromoted = image.mirrors.topic(topicId)?.state === 'promoted';
    return (image.topics.get(topicId)?.partitions ?? []).flatMap((registration) => {
      const report = this.#sync.leaderReport(topicId, registration.partition);
      return report === undefined ? [] : partitionStatus(registration, isPromoted, report);
    });
  }
}
