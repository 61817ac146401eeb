import { sleep } from '@moldau/core';
import { failIncomplete } from '../../checks/procedure-checks.ts';
import { serveSource } from '../../source/serve-source.ts';
import { SourceCluster } from '../../source/source-cluster.ts';
import { attempt } from '../attempt.ts';
import { type LifeContext, until } from './life-context.ts';
import { encoded, labelOf } from './life-history.ts';
import { LIVING_TOPIC } from './life-topics.ts';

const MIRROR = 'tickets';
const WRITE_PAUSE_MS = 600;
const RETRY_MS = 300;
const PROMOTE_MS = 8000;
const PRODUCER = { producerId: 700_000, producerEpoch: 0 };

/** The beginning of a life as a mirror topic. Its source writes records and transactions, and has no incidents. */
export class LifeSource {
  readonly #context: LifeContext;
  readonly #source: SourceCluster;
  /** The value at each offset of each partition, except for markers. */
  readonly #values: Map<number, string>[];

  constructor(context: LifeContext, partitions: number, isCompacted: boolean) {
    const { world, random } = context;
    const configs = { 'cleanup.policy': isCompacted ? 'compact' : 'delete', 'retention.ms': '-1' };
    this.#context = context;
    this.#source = new SourceCluster(random.pick(['ids', 'epochs'] as const), random.fork('source'));
    this.#source.createTopic(LIVING_TOPIC, partitions, configs, random.pick([0, 50]));
    this.#values = Array.from({ length: partitions }, () => new Map());
    for (let count = 0; count < 8; count++) this.#write();
    serveSource(world, this.#source);
  }

  /** Mirrors the topic for about this long, stops the source's producers, promotes it and deletes the mirror. */
  async mirrorAndPromote(mirrorMs: number): Promise<void> {
    const { world, admin, ports, random } = this.#context;
    const { mirrors } = world.image;
    const mirror = { name: MIRROR, bootstrapServers: this.#source.addresses, topics: [LIVING_TOPIC], groups: [] };
    while (mirrors.topicsOf(MIRROR).length === 0) {
      const exists = mirrors.all.has(MIRROR);
      await attempt(exists ? admin.alterMirror(MIRROR, {}) : admin.createMirror({ ...mirror, replicationFactor: 3 }));
      await sleep(ports, RETRY_MS);
    }
    for (const end = world.scheduler.now + mirrorMs; world.scheduler.now < end; this.#write())
      await sleep(ports, random.between(0, 2 * WRITE_PAUSE_MS));
    const isPromoted = () => mirrors.topicsOf(MIRROR).every(({ state }) => state === 'promoted');
    while (!(await until(this.#context, isPromoted, RETRY_MS)))
      await attempt(admin.promoteMirror(MIRROR, { topics: [LIVING_TOPIC], timeoutMs: PROMOTE_MS }));
    this.#checkCopy();
    world.observed('life: promoted');
    // The mirror would copy the topic again after its deletion.
    while (!(await until(this.#context, () => !mirrors.all.has(MIRROR), RETRY_MS)))
      await attempt(admin.deleteMirror(MIRROR));
  }

  #write(): void {
    const { random } = this.#context;
    const partition = random.integer(this.#values.length);
    const [log, values] = [this.#source.log(LIVING_TOPIC, partition)!, this.#values[partition]!];
    const outcome = random.pick([undefined, undefined, 'commit', 'abort'] as const);
    const value = `source ${partition}/${log.endOffset}`;
    const key = random.chance(0.5) ? `key ${random.integer(4)}` : value;
    values.set(log.endOffset, value);
    log.write([{ key: Buffer.from(key), value: Buffer.from(value) }], PRODUCER, outcome !== undefined);
    if (outcome !== undefined) log.endTransaction(PRODUCER.producerId, outcome);
    log.commit();
    this.#source.changed();
  }

  #checkCopy(): void {
    for (const copy of this.#context.history.partitionsOf(LIVING_TOPIC))
      for (const [offset, value] of this.#values[copy.partition]!)
        if (copy.records.at(offset)?.value !== encoded(value))
          failIncomplete(`${labelOf(copy)} is promoted without '${value}' at offset ${offset}`);
  }
}
