import { Errors, invariant, NO_LEADER, uuidToBytes } from '@moldau/core';
import { effectiveMinInsyncReplicas, type PartitionRegistration, ResourceType } from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import { DrivenController, type Start } from './driven-controller.ts';
import { type Entry, type Knowledge, type Proposal, sharedLength, TrialBroker } from './trial-broker.ts';

export const BROKERS = [1, 2, 3, 4];
const PATIENCE_MS = 5_000;

/**
 * For tests: a real controller and four brokers with one partition, all of them slow to hear of each other. After every
 * step `check` holds the cluster to the promises P1, P6 and P11 to P14.
 */
export class TrialCluster {
  readonly driven = new DrivenController({ 'min.insync.replicas': 2, 'unclean.recovery.timeout.ms': PATIENCE_MS });
  readonly #running = new Map<number, TrialBroker>();
  readonly #silent = new Set<number>();
  readonly #stoppedCleanly = new Set<number>();
  readonly #disks = new Map<number, Entry[]>(BROKERS.map((id) => [id, []]));
  readonly #proposals: Proposal[] = [];
  readonly #answers: (() => void)[] = [];
  readonly #leaders = new Map<number, number>();
  readonly #history: Knowledge[] = [];
  #acknowledged: readonly Entry[] = [];
  #values = 0;
  /** Once in a life one disk may lose what it had flushed: the minimum of two promises to survive that. */
  damaged: number | undefined;

  constructor() {
    this.driven.startAll(...BROKERS);
    const assignments = [{ partitionIndex: 0, brokerIds: [1, 2, 3] }];
    this.driven.create('web', { numPartitions: -1, replicationFactor: -1, assignments });
    for (const id of BROKERS) this.#run(id);
    for (let i = 0; i < 5; i++) this.produce();
    for (let i = 0; i < 2; i++) this.rest(1);
  }

  get acknowledged(): number {
    return this.#acknowledged.length;
  }
  get partition(): PartitionRegistration {
    return this.driven.partition();
  }

  // --- brokers

  crash(id: number, noticed: number): void {
    if (!this.#running.has(id)) return;
    const { log, flushed } = this.#running.get(id)!;
    log.length = flushed;
    this.#running.delete(id);
    if (noticed % 2 === 1) this.driven.kill(id);
  }

  blackout(): void {
    for (const id of BROKERS) this.crash(id, 1);
  }

  stop(id: number): void {
    if (!this.#running.has(id) || this.#silent.has(id)) return;
    for (const broker of this.#running.values()) broker.learn(this.#now());
    this.driven.stop(id);
    this.#running.delete(id);
    this.#stoppedCleanly.add(id);
  }

  /** So soon that the new incarnation is the first news of the crash. */
  restart(id: number): void {
    this.crash(id, 0);
    this.start(id);
  }

  start(id: number): void {
    if (this.#running.has(id)) return;
    this.#silent.delete(id);
    this.#register(id, { after: this.#stoppedCleanly.delete(id) ? 'clean' : 'crash' });
  }

  /** Its process goes on, but nobody hears from it: the controller does without it, its followers may not know. */
  silence(id: number): void {
    if (!this.#running.has(id)) return;
    this.#silent.add(id);
    this.driven.kill(id);
  }

  wake(id: number): void {
    this.#silent.delete(id);
  }

  loseDisk(id: number): void {
    this.#damage(id, Number.POSITIVE_INFINITY, 'new-disk');
  }

  /** The end of the log is gone, and nothing in the directory shows it. */
  loseTail(id: number): void {
    this.#damage(id, 2, 'crash');
  }

  // --- the partition

  /** Whoever thinks that it leads appends. */
  produce(): void {
    for (const { id, leading, log } of this.#running.values()) {
      if (leading === undefined) continue;
      const { epoch } = leading;
      invariant((this.#leaders.get(epoch) ?? id) === id, `two leaders write in epoch ${epoch} (P6)`);
      this.#leaders.set(epoch, id);
      log.push({ epoch, value: ++this.#values });
    }
  }

  /** A quiet moment: everybody hears everything and fetches, and `member` may join the ISR. */
  rest(member: number): void {
    for (const broker of this.#running.values()) if (!this.#silent.has(broker.id)) broker.learn(this.#now());
    for (const id of [...this.#running.keys(), ...this.#running.keys()]) this.fetch(id, 5);
    if (this.partition.isr.includes(member as never)) return;
    this.propose(member);
    this.deliver(this.#proposals.length - 1);
    this.answer(this.#answers.length - 1);
  }

  fetch(id: number, entries: number): void {
    const broker = this.#running.get(id);
    const leader = this.#running.get(broker?.known.partition.leader ?? NO_LEADER);
    if (broker !== undefined && leader !== undefined) broker.fetchFrom(leader, entries);
  }

  /** Images come late, and several may come as one. */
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

  /** Proposals arrive in any order, or never; so do the answers. */
  deliver(which: number): void {
    const [proposal] = this.#proposals.splice(which % Math.max(1, this.#proposals.length), 1);
    if (proposal === undefined) return;
    const { from, made, isr, brokerEpoch } = proposal;
    const { topicId, partition } = this.partition;
    const { epoch: leaderEpoch, partitionEpoch } = made;
    const proposed = { topicId: uuidToBytes(topicId), partition, leaderEpoch, partitionEpoch, isr, recovered: true };
    const response = this.driven.call('alterPartition', { brokerId: from.id, brokerEpoch, partitions: [proposed] });
    const error = response.error || Errors.NONE;
    const result = response.partitions[0] ?? messages.peer.ProposalResult.create({ error });
    this.#answers.push(() => from.decided(proposal, result));
  }

  answer(which: number): void {
    this.#answers.splice(which % Math.max(1, this.#answers.length), 1)[0]?.();
  }

  // --- the controller

  tell(id: number): void {
    const broker = this.#running.get(id);
    if (broker === undefined || this.#silent.has(id)) return;
    broker.learn(this.#now());
    broker.flushed = broker.log.length;
    this.driven.tell(id, broker.log.at(-1)?.epoch ?? -1, broker.flushed);
  }

  /** Long enough for the controller to wait for no more seat holders. */
  wait(): void {
    for (let passed = 0; passed <= PATIENCE_MS; passed += 1_000) {
      this.check();
      this.driven.pass(1_000);
    }
  }

  failOver(): void {
    this.driven.failOver();
  }

  prefer(): void {
    this.driven.call('electLeaders', { electionType: 0, topicPartitions: null, timeoutMs: 1_000 });
  }

  /** Gives the partition to one broker more, or takes it away. */
  move(id: number): void {
    const { replicas, removing } = this.partition;
    const target: number[] = replicas.filter((replica) => !removing.includes(replica));
    this.#reassign(target.includes(id) ? target.filter((replica) => replica !== id) : [id, ...target]);
  }

  cancelMove(): void {
    this.#reassign(null);
  }

  /** For the topic, or for the cluster; or for the cluster while the topic gives up its own in the same request. */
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
    this.driven.call('incrementalAlterConfigs', { resources: resources[where], validateOnly: false });
  }

  #reassign(replicas: number[] | null): void {
    const topics = [{ name: 'web', partitions: [{ partitionIndex: 0, replicas }] }];
    const request = { timeoutMs: 1_000, allowReplicationFactorChange: true, topics };
    this.driven.call('alterPartitionReassignments', request);
  }

  /** After every step: those who can speak do, and nothing promised is broken. */
  check(): void {
    this.#beat();
    this.#now();
    for (const broker of this.#running.values()) this.#acknowledge(broker);
    const { isr, elr, inDoubt, leader, replicas } = this.partition;
    const { minimum } = this.#now();
    const { brokers } = this.driven.image;
    const isUsable = (id: number) => brokers.get(id as never)?.fenced === false;
    invariant(
      isr.every((id) => replicas.includes(id) && isUsable(id)),
      'an ISR member that cannot be one (P12)',
    );
    invariant(!elr.some((id) => isr.includes(id)), 'ISR and ELR overlap (P12)');
    invariant(isr.length < minimum || elr.length === 0, 'eligible replicas beside a sufficient ISR (P12)');
    invariant(
      inDoubt.every((id) => elr.includes(id)),
      'doubt about who has no seat (P14)',
    );
    invariant(leader === NO_LEADER ? isr.length === 0 : isr.includes(leader), 'a leader out of sync');
    const seats = this.damaged === undefined ? [...isr, ...elr] : leader === NO_LEADER ? [] : [leader];
    for (const id of seats) {
      const has = sharedLength(this.#acknowledged, this.#disks.get(id)!);
      invariant(has === this.acknowledged, `broker ${id} lacks what was acknowledged from ${has} on (P1, P11)`);
    }
  }

  #beat(): void {
    for (const [id, { known }] of this.#running)
      if (!this.#silent.has(id)) this.driven.beat(id, { metadataOffset: known.endOffset });
  }

  #acknowledge(broker: TrialBroker): void {
    const highWatermark = broker.advance() ?? 0;
    const log = broker.log.slice(0, highWatermark);
    const agreed = Math.min(log.length, this.acknowledged);
    invariant(sharedLength(this.#acknowledged, log) >= agreed, 'two records acknowledged at one offset (P3)');
    if (log.length > this.acknowledged) this.#acknowledged = log;
  }

  #damage(id: number, entries: number, after: 'new-disk' | 'crash'): void {
    if (this.damaged !== undefined) return;
    this.damaged = id;
    this.crash(id, 0);
    this.driven.kill(id);
    this.#silent.delete(id);
    this.#stoppedCleanly.delete(id);
    const log = this.#disks.get(id)!;
    log.splice(Math.max(0, log.length - entries));
    this.#register(id, { after });
  }

  #register(id: number, start: Start): void {
    // Another disk is refused for as long as the former process may be alive. The broker asks until it is taken.
    while (this.driven.register(id, start) < 0) {
      this.#beat();
      this.driven.pass(500);
    }
    this.#run(id);
  }

  #run(id: number): void {
    const { epoch } = this.driven.image.brokers.get(id as never)!;
    this.#running.set(id, new TrialBroker(id, epoch, this.#disks.get(id)!, this.#now()));
  }

  /** The newest image; a new one only where something changed. */
  #now(): Knowledge {
    const { image } = this.driven;
    const last = this.#history.at(-1);
    if (last?.endOffset === image.endOffset) return last;
    const { partition } = this;
    const brokerEpochs = new Map([...image.brokers.values()].map(({ id, epoch }) => [id as number, epoch as number]));
    const minimum = effectiveMinInsyncReplicas(image, 'web', partition);
    this.#history.push({ partition, minimum, brokerEpochs, endOffset: image.endOffset });
    return this.#history.at(-1)!;
  }
}
