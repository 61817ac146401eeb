import { Cluster, type StorageAdmin } from '@moldau/client';
import { type Ports, sleep, type Uuid } from '@moldau/core';
import { planFullRestore, planTopicRestore, type RestoreOutcome, runRestore } from '@moldau/operations';
import { baseOffset, decodeControlRecord, isControl, leaderEpochOf, nextOffset, producerIdOf } from '@moldau/records';
import { parseKey } from '@moldau/tiering';
import { failIncomplete, failUnshown } from '../../checks/procedure-checks.ts';
import { RemoteChecks } from '../../checks/remote/remote-checks.ts';
import {
  checkPredicted,
  checkRestored,
  type LostPartition,
  type LostTopic,
} from '../../checks/remote/restore-checks.ts';
import { ViolationError } from '../../checks/violation.ts';
import { ClusterWorld } from '../../cluster/cluster-world.ts';
import { CLUSTER } from '../../cluster/node-options.ts';
import type { SeededRandom } from '../../kernel/seeded-random.ts';
import { type CommandEnd, CommandMachine } from '../command-machine.ts';
import { LeaderClient } from './leader-client.ts';

interface Circumstances {
  /** The standby cluster has restored this topic under another name before. */
  readonly drilled: LostTopic | undefined;
  /** The copy of the bucket lacks the folder of this partition at first. */
  readonly absent: { readonly topic: LostTopic; readonly partition: LostPartition } | undefined;
  /** The operator does not wait for that folder. */
  readonly skipDamaged: boolean;
  readonly fromCluster: string | undefined;
  /** The share of the store's requests that fail during the first run. */
  readonly failing: number;
  readonly isInterrupted: boolean;
}

const STANDBY = 'moldau-standby-0000000' as Uuid;
const CALL = { timeoutMs: 600_000, replicationFactor: 1 };
const DRILL_MS = 600_000;
/** A broker finishes the step of a command that was killed. */
const STEP_MS = 10_000;
/** By then each leader has made its first sweep and a full one. */
const SWEEPS_MS = 40_000;

/** Runs `moldau storage restore --all --take-over` in a standby cluster, on a copy of the lost cluster's store. */
export class RestoreDrill {
  readonly #lost: ClusterWorld;
  readonly #topics: readonly LostTopic[];
  readonly #random: SeededRandom;
  readonly #drawn: Circumstances;
  readonly #world: ClusterWorld;
  readonly #machine: CommandMachine;
  #batches = 0;

  constructor(lost: ClusterWorld, topics: readonly LostTopic[], random: SeededRandom) {
    this.#lost = lost;
    this.#topics = topics;
    this.#random = random;
    this.#drawn = drawCircumstances(random.fork('circumstances'), topics);
    const { settings, tieringLimits } = lost.options;
    this.#world = new ClusterWorld(random.fork('standby'), {
      nodes: 1,
      voters: 1,
      clusterId: STANDBY,
      settings: { ...settings, 'remote.log.cache.bytes': 1 << 20 },
      tieringLimits,
    });
    this.#world.scheduler.trace.listener = lost.scheduler.trace.listener;
    this.#machine = new CommandMachine(this.#world);
  }

  /** Resolves to the number of batches that it has compared. */
  async run(): Promise<number> {
    const world = this.#world;
    new RemoteChecks(world, () => false);
    world.startAll();
    let isDone = false;
    world.addClient().start(async (ports) => {
      while (world.waitsFor !== undefined) await sleep(ports, 100);
      await this.#operate(ports);
      isDone = true;
    });
    try {
      await world.scheduler.runUntil(DRILL_MS, () => isDone);
      if (!isDone) failIncomplete('the restore does not end, or the restored topics cannot be read');
    } catch (error) {
      const drawn = JSON.stringify(this.#drawn, (_, value) => value?.name ?? value?.partition?.toFixed?.() ?? value);
      if (error instanceof ViolationError) error.message += `; the standby cluster had ${drawn}`;
      throw error;
    }
    return this.#batches;
  }

  async #operate(ports: Ports): Promise<void> {
    const { drilled, absent, skipDamaged, failing, isInterrupted } = this.#drawn;
    const { store } = this.#world;
    const folder = absent && `topics/${absent.topic.remoteId}/${absent.partition.partition}/`;
    const copy = (isWanted: (key: string) => boolean) => {
      for (const [key, bytes] of this.#lost.store.objects) if (isWanted(key)) store.objects.set(key, bytes);
    };
    const isLate = (key: string) => folder !== undefined && key.startsWith(folder);
    const isSkipped = (key: string) => !this.#lost.store.objects.has(key) || (skipDamaged && isLate(key));
    copy((key) => !isLate(key));
    if (drilled !== undefined && 'result' in (await this.#restoreOne(drilled, `${drilled.name}-drill`, false)))
      this.#lost.observed('restore after a drill');

    const heal = store.inject(() => (this.#random.chance(failing) ? 'rejected' : undefined));
    await this.#restoreAll(failing > 0, isInterrupted, isSkipped);
    heal();
    if (failing > 0 || isInterrupted) {
      await sleep(ports, STEP_MS);
      // At least one whole run meets the absent folder.
      if (absent !== undefined && !skipDamaged) await this.#restoreAll(false, false, isSkipped);
    }
    if (!skipDamaged) copy(isLate);
    await this.#restoreRest(await this.#restoreAll(false, false, isSkipped), isSkipped);
    if (skipDamaged) copy(isLate);

    await sleep(ports, SWEEPS_MS);
    const client = new LeaderClient(ports, this.#world.addresses);
    for (const { name, partitions } of this.#topics) await this.#read(client, name, intact(partitions, isSkipped));
    if (absent === undefined) return;
    this.#lost.observed(skipDamaged ? 'restore skips a partition' : 'restore waits for a partition');
    if (!skipDamaged || !absent.partition.keys.every((key) => this.#lost.store.objects.has(key))) return;
    const deleted = absent.partition.keys.find((key) => !store.objects.has(key));
    if (deleted !== undefined) failUnshown(`a take-over deletes ${deleted}, which its restore has not seen`);
    const name = `${absent.topic.name}-rest`;
    await this.#restoreOne(absent.topic, name, false);
    await this.#read(client, name, [absent.partition]);
  }

  /** Runs the dry run and then the command, and compares both with the metadata. */
  async #restoreAll(
    isFailing: boolean,
    isInterrupted: boolean,
    isAbsent: (key: string) => boolean,
  ): Promise<CommandEnd<RestoreOutcome>> {
    const { fromCluster, skipDamaged } = this.#drawn;
    const { image } = this.#world;
    const names = () => new Set(image.topics.values().map(({ name }) => name));
    const command = (validateOnly: boolean) =>
      this.#command(async (storage) => {
        const plan = planFullRestore(await storage.list({ timeoutMs: CALL.timeoutMs }), {
          fromCluster,
          takeOver: true,
          skipDamaged,
        });
        const killedAt = isInterrupted && !validateOnly ? this.#random.integer(plan.prefixes.length + 1) : -1;
        return await runRestore(storage, plan, { ...CALL, takeOver: true, skipDamaged, validateOnly }, (step) => {
          if (step === killedAt)
            this.#machine.kill(this.#random.skewed(1, 1000), 'process', () => this.#lost.observed('restore killed'));
        });
      });
    const before = names();
    const dryRun = await command(true);
    if (names().size > before.size) failUnshown(`a dry run creates ${[...names().difference(before)]}`);
    const real = await command(false);
    if ('result' in dryRun && !(isFailing && dryRun.result.leftOut.length > 0))
      checkPredicted(image, before, dryRun.result);
    const { scheduler } = this.#world;
    scheduler.trace.note(scheduler.now, scheduler.world, 'a restore ends', {
      ...('result' in real ? real.result : real),
    });
    if (!('result' in real)) return real;
    if (!isFailing && problemOf(dryRun) !== problemOf(real))
      failUnshown(`a restore ends with '${problemOf(real)}', but its dry run with '${problemOf(dryRun)}'`);
    const { leftOut } = real.result;
    if (isFailing)
      this.#lost.observed(leftOut.length > 0 ? 'restore fails with the store' : 'restore outlasts failures');
    // A prefix without a name may be that of any topic.
    for (const { name, partitions } of this.#topics)
      if (!leftOut.some((each) => each.name === name || each.name === ''))
        checkRestored(image, name, skipDamaged ? intact(partitions, isAbsent) : partitions);
    return real;
  }

  /**
   * The last run may fail only for objects that are gone for good, or beside the prefixes that a recovery or a deleted
   * topic has left. The operator then chooses the topics by their ids.
   */
  async #restoreRest(end: CommandEnd<RestoreOutcome>, isSkipped: (key: string) => boolean): Promise<void> {
    if (problemOf(end) === '') return;
    const { image, store } = this.#lost;
    const isStray = (id: Uuid | undefined) => id !== undefined && image.remote.ownerOf(id) === undefined;
    const isDamaged = ({ partitions }: LostTopic) =>
      partitions.some(({ keys }) => keys.some((key) => !store.objects.has(key)));
    if (!this.#topics.some(isDamaged) && !store.objects.keys().some((key) => isStray(parseKey(key)?.remoteId)))
      failIncomplete(
        `a restore from an intact store fails: ${JSON.stringify('result' in end ? end.result.leftOut : end)}`,
      );
    this.#lost.observed('restore by id');
    for (const topic of this.#topics)
      if (intact(topic.partitions, isSkipped).length > 0 && this.#world.image.topicNamed(topic.name) === undefined)
        await this.#restoreOne(topic, topic.name, true);
  }

  #restoreOne({ name, remoteId: id }: LostTopic, as: string, takeOver: boolean): Promise<CommandEnd<RestoreOutcome>> {
    return this.#command(async (storage) => {
      const plan = planTopicRestore(await storage.list({ timeoutMs: CALL.timeoutMs }), name, { id, takeOver });
      return await runRestore(storage, plan, { ...CALL, name: as, takeOver, skipDamaged: true });
    });
  }

  #command<Result>(main: (storage: StorageAdmin) => Promise<Result>): Promise<CommandEnd<Result>> {
    return this.#machine.run((ports) => main(new Cluster({ bootstrap: this.#world.addresses }, ports).admin.storage));
  }

  async #read(client: LeaderClient, topic: string, partitions: readonly LostPartition[]): Promise<void> {
    const { image } = this.#world;
    checkRestored(image, topic, partitions);
    for (const { partition, startOffset, endOffset: uploadedTo, batches } of partitions) {
      const { id } = image.topicNamed(topic)!;
      const { endOffset } = image.remote.pointer(id, partition)!;
      const committed = batches.filter((batch) => nextOffset(batch) <= endOffset);
      if (committed.length === 0) continue;
      const read = await client.read({ topic, partition }, startOffset, nextOffset(committed.at(-1)!));
      // The standby ends the transactions that were open, and may have uploaded those markers by now.
      const { restoredEpoch } = image.remote.topics.get(id)!;
      const isOwnMarker = (batch: Buffer) =>
        isControl(batch) &&
        leaderEpochOf(batch) >= restoredEpoch &&
        nextOffset(batch) > uploadedTo &&
        (decodeControlRecord(batch)?.type === 'abort' || wasCommitted(batch, read, batches));
      const markers = read.length - 1 - read.findLastIndex((batch) => !isOwnMarker(batch));
      const restoredTo = markers > 0 ? baseOffset(read.at(-markers)!) : endOffset;
      const restored = (all: readonly Buffer[]) =>
        Buffer.concat(all.filter((batch) => nextOffset(batch) <= restoredTo));
      if (!restored(read).equals(restored(committed)))
        failIncomplete(`${topic}-${partition} is restored with other records than were committed`);
      this.#batches += read.length;
    }
  }
}

/** Whether the lost cluster committed the transaction that this marker of the standby ends. */
function wasCommitted(marker: Buffer, restored: readonly Buffer[], lost: readonly Buffer[]): boolean {
  const isOfProducer = (batch: Buffer) => producerIdOf(batch) === producerIdOf(marker);
  const last = restored.findLast((batch) => isOfProducer(batch) && !isControl(batch));
  const from = last === undefined ? 0 : nextOffset(last);
  const original = lost.find((batch) => isOfProducer(batch) && isControl(batch) && baseOffset(batch) >= from);
  return original !== undefined && decodeControlRecord(original)?.type === 'commit';
}

function drawCircumstances(random: SeededRandom, topics: readonly LostTopic[]): Circumstances {
  const sometimes = <Item>(items: readonly Item[], chance: number) =>
    items.length > 0 && random.chance(chance) ? random.pick(items) : undefined;
  const drilled = sometimes(topics, 0.5);
  // Without its only folder, nothing in the store shows that a topic has existed.
  const candidates = topics
    .filter(({ partitions }) => partitions.length > 1)
    .flatMap((topic) => intact(topic.partitions, () => false).map((partition) => ({ topic, partition })));
  const absent = sometimes(candidates, 0.6);
  return {
    drilled,
    absent,
    skipDamaged: absent !== undefined && random.chance(0.4),
    // With a drill the store has the topics of two clusters.
    fromCluster: drilled !== undefined || random.chance(0.5) ? CLUSTER : undefined,
    failing: random.pick([0, 0, 0.1, 0.6]),
    isInterrupted: random.chance(0.4),
  };
}

/** The partitions that have uploaded records, and need none of the absent objects. */
function intact(partitions: readonly LostPartition[], isAbsent: (key: string) => boolean): LostPartition[] {
  return partitions.filter(({ keys }) => keys.length > 0 && !keys.some(isAbsent));
}

/** Empty if the command exits with 0. */
function problemOf(end: CommandEnd<RestoreOutcome>): string {
  return 'problem' in end ? end.problem : end.result.leftOut.map(({ name, error }) => `${name} ${error}`).join();
}
