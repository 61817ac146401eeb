import { Errors, invariant, NO_LEADER, uuidToBytes } from '@moldau/core';
import { effectiveMinInsyncReplicas, type PartitionRegistration, ResourceType } from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import { ControllerHarness, type Start } from './controller-harness.ts';
import { type Entry, FakeBroker, type MetadataView, type Proposal, sharedLength } from './fake-broker.ts';

export const BROKERS = [1, 2, 3, 4];
const RECOVERY_TIMEOUT_MS = 5_000;

/**
 * A real controller and four fake brokers that share one partition and exchange messages with arbitrary delays. After
 * every step, `check` asserts invariants P1, P6 and P11 to P14.
 */
export class ClusterHarness {
  readonly harness = new ControllerHarness({
    'min.insync.replicas': 2,
    'unclean.recovery.timeout.ms': RECOVERY_TIMEOUT_MS,
  });
  readonly #running = new Map<number, FakeBroker>();
  readonly #silent = new Set<number>();
  readonly #stoppedCleanly = new Set<number>();
  readonly #disks = new Map<number, Entry[]>(BROKERS.map((id) => [id, []]));
  readonly #proposals: Proposal[] = [];
  readonly #responses: (() => void)[] = [];
  readonly #leaders = new Map<number, number>();
  readonly #history: MetadataView[] = [];
  #acknowledged: readonly Entry[] = [];
  #values = 0;
  /** At most one disk per run loses flushed records. A minimum ISR of two must survive that. */
  damaged: number | undefined;

  constructor() {
    this.harness.startAll(...BROKERS);
    const assignments = [{ partitionIndex: 0, brokerIds: [1, 2, 3] }];
    this.harness.create('web', { numPartitions: -1, replicationFactor: -1, assignments });
    for (const id of BROKERS) this.#run(id);
    for (let i = 0; i < 5; i++) this.produce();
    for (let i = 0; i < 2; i++) this.settle(1);
  }

  get acknowledged(): number {
    return this.#acknowledged.length;
  }
  get partition(): PartitionRegistration {
    return this.harness.partition();
  }

  // --- brokers

  crash(id: number, noticed: number): void {
    if (!this.#running.has(id)) return;
    const { log, flushed } = this.#running.get(id)!;
    log.length = flushed;
    this.#running.delete(id);
    if (noticed % 2 === 1) this.harness.kill(id);
  }

  blackout(): void {
    for (const id of BROKERS) this.crash(id, 1);
  }

  stop(id: number): void {
    if (!this.#running.has(id) || this.#silent.has(id)) return;
    for (const broker of this.#running.values()) broker.learn(this.#now());
    this.harness.stop(id);
    this.#running.delete(id);
    this.#stoppedCleanly.add(id);
  }

  /** Restarts the broker so quickly that its new registration is the controller's first sign of the crash. */
  restart(id: number): void {
    this.crash(id, 0);
    this.start(id);
  }

  start(id: number): void {
    if (this.#running.has(id)) return;
    this.#silent.delete(id);
    this.#register(id, { after: this.#stoppedCleanly.delete(id) ? 'clean' : 'crash' });
  }

  /** The broker keeps running but sends no heartbeats. The controller fences it; its followers may not know yet. */
  silence(id: number): void {
    if (!this.#running.has(id)) return;
    this.#silent.add(id);
    this.harness.kill(id);
  }

  wake(id: number): void {
    this.#silent.delete(id);
  }

  loseDisk(id: number): void {
    this.#corruptDisk(id, Number.POSITIVE_INFINITY, 'new-disk');
  }

  /** Drops the last records of the log without leaving a trace in the data directory. */
  loseTail(id: number): void {
    this.#corruptDisk(id, 2, 'crash');
  }

  // --- the partition

  /** Every broker that believes it is the leader appends one record. */
  produce(): void {
    for (const { id, leading, log } of this.#running.values()) {
      if (leading === undefined) continue;
      const { epoch } = leading;
      invariant((this.#leaders.get(epoch) ?? id) === id, `two leaders write in epoch ${epoch} (P6)`);
      this.#leaders.set(epoch, id);
      log.push({ epoch, value: ++this.#values });
    }
  }

  /**
   * Lets the cluster settle: all connected brokers get the latest image, followers fetch, and `member` may join the
   * ISR.
   */
  settle(member: number): void {
    for (const broker of this.#running.values()) if (!this.#silent.has(broker.id)) broker.learn(this.#now());
    for (const id of [...this.#running.keys(), ...this.#running.keys()]) this.fetch(id, 5);
    if (this.partition.isr.includes(member as never)) return;
    this.propose(member);
    this.deliver(this.#proposals.length - 1);
    this.respond(this.#responses.length - 1);
  }

  fetch(id: number, entries: number): void {
    const broker = this.#running.get(id);
    const leader = this.#running.get(broker?.known.partition.leader ?? NO_LEADER);
    if (broker !== undefined && leader !== undefined) broker.fetchFrom(leader, entries);
  }

  /** Advances the broker by `steps` metadata images at once. */
  learn(id: number, steps: number): void {
    const broker = this.#running.get(id);
    if (broker === undefined) return;
    const at = this.#history.indexOf(broker.known) + steps;
    broker.learn(this.#history[Math.min(at, this.#history.length - 1)]!);
  }

  propose(member: number): void {
    for (const broker of this.#running.values()) {
      const proposal = broker.propose(member);
      if (proposal !== undefined) this.#proposals.push(proposal);
    }
  }

  /** Delivers one ISR proposal. Proposals and their responses arrive in any order, or never. */
  deliver(which: number): void {
    const [proposal] = this.#proposals.splice(which % Math.max(1, this.#proposals.length), 1);
    if (proposal === undefined) return;
    const { from, made, isr, brokerEpoch } = proposal;
    const { topicId, partition } = this.partition;
    const { epoch: leaderEpoch, partitionEpoch } = made;
    const proposed = { topicId: uuidToBytes(topicId), partition, leaderEpoch, partitionEpoch, isr, recovered: true };
    const response = this.harness.call('alterPartition', { brokerId: from.id, brokerEpoch, partitions: [proposed] });
    const error = response.error || Errors.NONE;
    const result = response.partitions[0] ?? messages.peer.ProposalResult.create({ error });
    this.#responses.push(() => from.decided(proposal, result));
  }

  respond(which: number): void {
    this.#responses.splice(which % Math.max(1, this.#responses.length), 1)[0]?.();
  }

  // --- the controller

  reportLogEnd(id: number): void {
    const broker = this.#running.get(id);
    if (broker === undefined || this.#silent.has(id)) return;
    broker.learn(this.#now());
    broker.flushed = broker.log.length;
    this.harness.reportLogEnd(id, broker.log.at(-1)?.epoch ?? -1, broker.flushed);
  }

  /** Waits until the controller's unclean recovery timeout has expired. */
  wait(): void {
    for (let passed = 0; passed <= RECOVERY_TIMEOUT_MS; passed += 1_000) {
      this.check();
      this.harness.advance(1_000);
    }
  }

  failOver(): void {
    this.harness.failOver();
  }

  prefer(): void {
    this.harness.call('electLeaders', { electionType: 0, topicPartitions: null, timeoutMs: 1_000 });
  }

  /** Adds the broker to the partition's replicas, or removes it if it is one already. */
  toggleReplica(id: number): void {
    const { replicas, removing } = this.partition;
    const target: number[] = replicas.filter((replica) => !removing.includes(replica));
    this.harness.reassign(target.includes(id) ? target.filter((replica) => replica !== id) : [id, ...target]);
  }

  cancelReassignment(): void {
    this.harness.reassign(null);
  }

  /** Sets `min.insync.replicas`. With 'both', one request sets the cluster default and deletes the topic's override. */
  setMinimum(minimum: number, where: 'topic' | 'cluster' | 'both' = 'topic'): void {
    const setTo = (value: string | null) => [
      { name: 'min.insync.replicas', configOperation: value === null ? 1 : 0, value },
    ];
    const topic = { resourceType: ResourceType.TOPIC, resourceName: 'web' };
    const cluster = { resourceType: ResourceType.BROKER, resourceName: '', configs: setTo(String(minimum)) };
    const resources = {
      topic: [{ ...topic, configs: setTo(String(minimum)) }],
      cluster: [cluster],
      both: [cluster, { ...topic, configs: setTo(null) }],
    };
    this.harness.call('incrementalAlterConfigs', { resources: resources[where], validateOnly: false });
  }

  /** Runs after every step: sends the heartbeats of the connected brokers and asserts the invariants. */
  check(): void {
    this.#sendHeartbeats();
    this.#now();
    for (const broker of this.#running.values()) this.#acknowledge(broker);
    const { isr, elr, inDoubt, leader, replicas } = this.partition;
    const { minimum } = this.#now();
    const { brokers } = this.harness.image;
    const isUsable = (id: number) => brokers.get(id as never)?.fenced === false;
    invariant(
      isr.every((id) => replicas.includes(id) && isUsable(id)),
      'an ISR member that cannot be one (P12)',
    );
    invariant(!elr.some((id) => isr.includes(id)), 'ISR and ELR overlap (P12)');
    invariant(isr.length < minimum || elr.length === 0, 'eligible replicas beside a sufficient ISR (P12)');
    invariant(
      inDoubt.every((id) => elr.includes(id)),
      'an in-doubt replica outside the ELR (P14)',
    );
    invariant(leader === NO_LEADER ? isr.length === 0 : isr.includes(leader), 'a leader out of sync');
    const complete = this.damaged === undefined ? [...isr, ...elr] : leader === NO_LEADER ? [] : [leader];
    for (const id of complete) {
      const has = sharedLength(this.#acknowledged, this.#disks.get(id)!);
      invariant(has === this.acknowledged, `broker ${id} lacks what was acknowledged from ${has} on (P1, P11)`);
    }
  }

  #sendHeartbeats(): void {
    for (const [id, { known }] of this.#running)
      if (!this.#silent.has(id)) this.harness.heartbeat(id, { metadataOffset: known.endOffset });
  }

  #acknowledge(broker: FakeBroker): void {
    const highWatermark = broker.advance() ?? 0;
    const log = broker.log.slice(0, highWatermark);
    const agreed = Math.min(log.length, this.acknowledged);
    invariant(sharedLength(this.#acknowledged, log) >= agreed, 'two records acknowledged at one offset (P3)');
    if (log.length > this.acknowledged) this.#acknowledged = log;
  }

  #corruptDisk(id: number, entries: number, after: 'new-disk' | 'crash'): void {
    if (this.damaged !== undefined) return;
    this.damaged = id;
    this.crash(id, 0);
    this.harness.kill(id);
    this.#silent.delete(id);
    this.#stoppedCleanly.delete(id);
    const log = this.#disks.get(id)!;
    log.splice(Math.max(0, log.length - entries));
    this.#register(id, { after });
  }

  #register(id: number, start: Start): void {
    // A broker with a new disk is rejected while its previous process may be alive, so it retries.
    while (this.harness.register(id, start) < 0) {
      this.#sendHeartbeats();
      this.harness.advance(500);
    }
    this.#run(id);
  }

  #run(id: number): void {
    const { epoch } = this.harness.image.brokers.get(id as never)!;
    this.#running.set(id, new FakeBroker(id, epoch, this.#disks.get(id)!, this.#now()));
  }

  /** The latest metadata. It is added to the history only if the image has changed. */
  #now(): MetadataView {
    const { image } = this.harness;
    const last = this.#history.at(-1);
    if (last?.endOffset === image.endOffset) return last;
    const { partition } = this;
    const brokerEpochs = new Map([...image.brokers.values()].map(({ id, epoch }) => [id as number, epoch as number]));
    const minimum = effectiveMinInsyncReplicas(image, 'web', partition);
    this.#history.push({ partition, minimum, brokerEpochs, endOffset: image.endOffset });
    return this.#history.at(-1)!;
  }
}
