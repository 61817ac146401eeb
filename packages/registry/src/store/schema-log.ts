import type { Cluster, Consumer } from '@moldau/client';
import { type MoldauError, type PartStatus, SCHEMA_REGISTRY, SCHEMAS_TOPIC, sleep, within } from '@moldau/core';
import { isReadOnly, type MirrorPartition, namesSchemasTopic, schemasTopicSpec } from '@moldau/metadata';
import { reject } from '../registry-error.ts';
import type { RegistryNode } from '../registry-node.ts';
import { decodeEntry, type SizedEntry } from './entries.ts';
import { RegistryState } from './registry-state.ts';

const PARTITION = { topic: SCHEMAS_TOPIC, partition: 0 } as const;
/** Short enough that a request outlasts a leader that has stopped responding. */
const CALL_MS = 3000;
const IDLE_MS = 1000;
/** A poll does not return for a transaction marker, so a waiting request has the position checked this often. */
const RECHECK_MS = 100;
/** A log that continues another one may lack its newest schemas, so it leaves this many ids unused (SR1). */
const SKIPPED_IDS = 100_000;
/** 2025-01-01. The skip begins no lower than the seconds since then. */
const CLOCK_ORIGIN = 1_735_689_600_000;
/** Half the range of an id, so that a clock that is far ahead cannot use up the rest. */
const CLOCK_SECONDS_MAX = 2 ** 30;
const CORRUPT = 'a batch is corrupt (CORRUPT_MESSAGE); run moldau doctor, and see "Corrupt replica" in the runbook';

/** Follows the registry's topic, and keeps its committed state in memory. */
export class SchemaLog {
  /** It never shows a part of a transaction. A reload replaces it when the new state is complete. */
  state = new RegistryState();
  readonly #node: RegistryNode;
  readonly #onPromoted: () => void;
  readonly #status: PartStatus;
  #client: Cluster | undefined;
  /** The offset up to which `state` is complete, in the log that `#generation` described. Undefined during a load. */
  #read: { readonly generation: string; readonly offset: number } | undefined;
  /** The ids below it were in use before the log was truncated. */
  #idFloor = 1;
  #failure: string | undefined;
  #progress = Promise.withResolvers<void>();
  #wake = new AbortController();
  #lookup: Promise<unknown> = Promise.resolve();
  #nextLookup: Promise<number> | undefined;

  /** `onPromoted` is called about every second while the log is a promoted mirror, or in a recovered cluster. */
  constructor(node: RegistryNode, onPromoted: () => void) {
    this.#node = node;
    this.#onPromoted = onPromoted;
    this.#status = node.stoppedParts.track('schema registry');
    node.closing.addEventListener('abort', () => {
      this.#wake.abort();
      this.#status.clear();
      void this.#client?.close({ timeoutMs: 0 });
    });
    void this.#follow();
  }

  get client(): Cluster {
    this.#node.closing.throwIfAborted();
    const options = { clientId: 'moldau-schema-registry', defaultApiTimeoutMs: CALL_MS, requestTimeoutMs: CALL_MS };
    this.#client ??= this.#node.connect(SCHEMA_REGISTRY, options);
    return this.#client;
  }

  /** Whether the topic is a mirror that has not been promoted, or a mirror has yet to create it. */
  get isStandby(): boolean {
    if (this.#generation !== undefined) return isReadOnly(this.#mirror);
    return this.#node.image.mirrors.all.values().some((mirror) => namesSchemasTopic(mirror) === 'included');
  }

  /** Whether the log continues another one, and has not recorded the skipped ids. */
  get owesSkip(): boolean {
    const stored = this.state.get('next-id');
    return stored === undefined ? this.#continuesAnother : stored.lineage !== this.lineage;
  }

  /** Changes with every promotion and quorum recovery, because both can keep the topic id. */
  get lineage(): string {
    const { image } = this.#node;
    const history = image.recovery === undefined ? '' : `/${image.recovery.quorumId}`;
    return `${image.topicNamed(SCHEMAS_TOPIC)?.id}/${this.#mirror?.promotedEpoch ?? ''}${history}`;
  }

  get nextId(): number {
    if (!this.owesSkip) return this.#firstUnusedId;
    // A fixed skip alone would give the same ids to all logs that continue from one state.
    const seconds = Math.min(CLOCK_SECONDS_MAX, Math.floor((this.#node.clock.wall() - CLOCK_ORIGIN) / 1000));
    return Math.max(this.#firstUnusedId, this.isStandby ? 0 : seconds) + SKIPPED_IDS;
  }

  async createTopic(): Promise<void> {
    if (this.#generation !== undefined) return;
    const [created] = await this.client.admin.createTopics([
      { name: SCHEMAS_TOPIC, partitions: 1, ...schemasTopicSpec(this.#node) },
    ]);
    const { error } = created!;
    if (error?.error === 'INVALID_REPLICATION_FACTOR')
      throw new Error(`${error.message}; start more brokers, or lower transaction.state.log.replication.factor`);
    if (error !== undefined && error.error !== 'TOPIC_ALREADY_EXISTS') throw error;
  }

  /** Resolves when the state has every change that was committed before this call (SR4). Throws STORE_ERROR. */
  async catchUp(timeoutMs: number): Promise<void> {
    const node = this.#node;
    const deadline = node.clock.now() + timeoutMs;
    const leftMs = () => (node.closing.aborted ? 0 : deadline - node.clock.now());
    let cause = 'the cluster does not respond';
    while (leftMs() > 0) {
      try {
        const [generation, before] = [this.#generation, this.#read];
        const end = await within(node, leftMs(), this.#sharedLookup());
        if (end === undefined) continue;
        if (generation === undefined && end === 0) return this.#replaceState(undefined);
        if (before !== undefined && before === this.#read && end < before.offset) this.#read = undefined; // It was truncated.
        if (end === 0 && this.state.bytes === 0) return; // A fetch of an empty log would wait for records.
        while (leftMs() > 0 && generation === this.#generation) {
          if (this.#read?.generation === generation && (this.#read?.offset ?? -1) >= end) return;
          cause = this.#failure ?? 'its newest records have not arrived, or their transaction is still open';
          this.#wake.abort();
          await within(node, RECHECK_MS, this.#progress.promise);
        }
      } catch (error) {
        cause = (error as Error).message;
        await sleep(node, RECHECK_MS);
      }
    }
    reject('STORE_ERROR', `node ${node.nodeId} cannot catch up with the topic ${SCHEMAS_TOPIC}: ${cause}`);
  }

  get #continuesAnother(): boolean {
    return this.#mirror !== undefined || this.#node.image.recovery !== undefined;
  }

  get #mirror(): MirrorPartition | undefined {
    return this.#node.image.topicNamed(SCHEMAS_TOPIC)?.partitions[0]?.mirror;
  }

  /** Changes when the topic is created again, or cut by its mirror. Undefined while this node does not know the topic. */
  get #generation(): string | undefined {
    const topic = this.#node.image.topicNamed(SCHEMAS_TOPIC);
    return topic && `${topic.id}/${this.#mirror?.cuts.at(-1)?.leaderEpoch}`;
  }

  get #firstUnusedId(): number {
    return Math.max(this.state.get('next-id')?.nextId ?? 0, this.state.highestId + 1, this.#idFloor);
  }

  /** Without a state, it forgets that of a deleted topic. */
  #replaceState(state: RegistryState | undefined): void {
    if (state === undefined && this.#generation !== undefined) return;
    this.#idFloor = this.#firstUnusedId;
    this.state = state ?? new RegistryState();
  }

  /** Callers share a lookup that has not begun. One that is in flight may miss a change that they must see. */
  #sharedLookup(): Promise<number> {
    this.#nextLookup ??= this.#lookup.then(() => {
      this.#nextLookup = undefined;
      const lookup = this.#lookUpEnd();
      this.#lookup = lookup.catch(() => {});
      return lookup;
    });
    return this.#nextLookup;
  }

  /** Both requests make their server confirm that it is still the leader. A fetch response could be stale. */
  async #lookUpEnd(): Promise<number> {
    const { admin } = this.client;
    if (this.#generation === undefined) {
      await admin.createTopic({ name: SCHEMAS_TOPIC, partitions: 1, replicationFactor: 1 }, { validateOnly: true });
      return 0;
    }
    // The marker of a transaction that a mirror has half copied may never arrive.
    const [found] = await admin.listOffsets([{ ...PARTITION, at: 'end' }], { readCommitted: this.isStandby });
    if (found!.error !== undefined) throw found!.error;
    return found!.offset;
  }

  async #follow(): Promise<void> {
    const node = this.#node;
    while (!node.closing.aborted) {
      const generation = this.#generation;
      let consumer: Consumer | undefined;
      try {
        if (generation !== undefined) {
          const assignments = [{ ...PARTITION, from: { offset: 0 } }];
          const options = { isolation: 'read_committed', autoOffsetReset: 'none', fetchMaxWaitMs: IDLE_MS } as const;
          consumer = this.client.consumer({ assignments, ...options });
          await this.#load(consumer, generation);
        } else this.#status.clear();
      } catch (error) {
        const message = (error as MoldauError).error === 'CORRUPT_MESSAGE' ? CORRUPT : (error as Error).message;
        if (message !== this.#failure && !node.closing.aborted)
          node.logger.warn(`the schema registry loads ${SCHEMAS_TOPIC} again: ${message}`);
        this.#failure = message;
        if (!node.closing.aborted) this.#status.stopped(`it cannot load ${SCHEMAS_TOPIC}: ${message}`);
      }
      this.#read = undefined;
      void consumer?.close({ timeoutMs: 0 });
      const woken = this.#newWakeSignal();
      if (!node.closing.aborted)
        await within(node, IDLE_MS, new Promise((wake) => woken.addEventListener('abort', wake)));
    }
  }

  /** Reads the log from its start, and returns when it must be read again. */
  async #load(consumer: Consumer, generation: string): Promise<void> {
    const state = new RegistryState();
    const pending: SizedEntry[] = [];
    for (;;) {
      const records = await consumer.poll({ timeoutMs: IDLE_MS, signal: this.#newWakeSignal() });
      const isShown = state === this.state;
      if (this.#node.closing.aborted || generation !== this.#generation || (isShown && !this.#read)) return;
      for (const { key, value, offset } of records) {
        const sized = decodeEntry(key, value);
        if (sized === undefined) throw new Error(`this version of Moldau cannot read the record at offset ${offset}`);
        if (isShown) pending.push(sized);
        else state.apply(sized);
      }
      const offset = consumer.position(PARTITION)!;
      // With one writer at a time, the last stable offset is never inside a transaction.
      if (consumer.lag() === 0 && offset !== this.#read?.offset) {
        for (const sized of pending.splice(0)) state.apply(sized);
        if (!isShown) this.#replaceState(state);
        [this.#read, this.#failure] = [{ generation, offset }, undefined];
        this.#status.resumed();
        this.#progress.resolve();
        this.#progress = Promise.withResolvers();
      } else if (records.length > 0) await sleep(this.#node, 0);
      if (isShown && this.#continuesAnother && !this.isStandby) this.#onPromoted();
    }
  }

  #newWakeSignal(): AbortSignal {
    this.#wake = new AbortController();
    return this.#wake.signal;
  }
}
