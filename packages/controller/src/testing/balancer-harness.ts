import { type Configuration, NO_LEADER, type NodeId, type Offset, type Timestamp, uuidToBytes } from '@moldau/core';
import { changeGoals, type NodeGoals, type PartitionRegistration, ResourceType } from '@moldau/metadata';
import type { BalanceStatus } from '@moldau/placement';
import type { messages } from '@moldau/rpc';
import { acceptedLossesOf } from '../nodes/last-copies.ts';
import { ControllerHarness, type Start } from './controller-harness.ts';

const STEP_MS = 500;
export const GB = 1_000_000_000;

/** A controller at level 1 of `operations.version`, with brokers that send heartbeats, report sizes and catch up. */
export class BalancerHarness extends ControllerHarness {
  readonly running = new Set<number>();
  /** Whether the running replicas join the ISR in each step of `run`. */
  catchesUp = true;
  /** The brokers that do not report their sizes. */
  readonly silent = new Set<number>();
  /** The size of each replica that is being added and is not in sync. */
  copiedBytes = 0;
  /** The size of each partition of a topic. The default needs a slot. */
  readonly topicBytes = new Map<string, number>();
  /** The size of each broker's disk. The default is ample. */
  readonly diskBytes = new Map<number, number>();
  /** What the brokers with several log directories report about each. */
  readonly directories = new Map<number, messages.peer.DirectorySizes[]>();

  constructor(brokers: number, configuration: Partial<Configuration> = {}, racks: readonly string[] = []) {
    super({ 'balancer.node.lost.ms': 10_000, ...configuration });
    for (let id = 1; id <= brokers; id++) this.start(id, { rack: racks[id - 1] ?? '' });
  }

  get status(): BalanceStatus {
    return this.controller.balancer.status(this.now);
  }

  get partitions(): PartitionRegistration[] {
    return [...this.image.topics.values()].flatMap(({ partitions }) => partitions);
  }

  get moving(): PartitionRegistration[] {
    return this.partitions.filter(({ moveReason }) => moveReason !== 'none');
  }

  /** How many moves the balancer has started. */
  get started(): number {
    return this.reports.filter(({ message }) => message === 'the balancer started a move').length;
  }

  /** The number of replicas of each broker, by id. */
  loads(): number[] {
    return [...this.image.brokers.keys()].sort((a, b) => a - b).map((id) => this.image.loadOf(id).replicas);
  }

  override start(id: number, start: Start = {}): void {
    super.start(id, start);
    this.running.add(id);
  }

  override kill(id: number): void {
    this.running.delete(id);
    super.kill(id);
  }

  /** Creates a topic with these replica lists. As an explicit assignment, they are pinned. */
  assign(name: string, ...replicas: number[][]): void {
    const assignments = replicas.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds }));
    this.create(name, { numPartitions: -1, replicationFactor: -1, assignments });
  }

  set(name: string, value: string | number) {
    const configs = [{ name, configOperation: 0, value: String(value) }];
    const resources = [{ resourceType: ResourceType.BROKER, resourceName: '', configs }];
    return this.call('incrementalAlterConfigs', { resources, validateOnly: false }).responses[0]!;
  }

  setGoals(id: number, goals: Partial<NodeGoals>): void {
    this.call('heartbeatStreamBroke', { stream: -1 }); // It advances the time of the controller.
    const { endOffset: offset, lastEpoch: epoch } = this.image;
    this.controller.replay(changeGoals(this.image, id as NodeId, goals), { offset, epoch });
  }

  /** Decommissions the node with a consent for all partitions. */
  acceptLoss(id: number): void {
    const acceptedLosses = acceptedLossesOf(this.partitions);
    this.setGoals(id, { decommissioning: true, dataLossAccepted: true, acceptedLosses });
  }

  setMaintenance(id: number, isGranted: boolean): void {
    const grant = { granted: true, requestedAt: 0 as Offset, durationMs: 3_600_000, restartOf: undefined };
    this.setGoals(id, { maintenance: isGranted ? { ...grant, expiresAt: 3_600_000 as Timestamp } : undefined });
  }

  /** Lets time pass, and calls `check` after every step. */
  run(ms: number, check: () => void = () => {}): void {
    for (let passed = 0; passed < ms; passed += STEP_MS) {
      if (this.catchesUp) for (const partition of this.partitions) this.catchUp(partition);
      for (const id of this.running) this.#beat(id);
      this.advance(STEP_MS);
      check();
    }
  }

  /** Proposes the ISR, by default of all running replicas. */
  catchUp(state: PartitionRegistration, members: readonly number[] = state.replicas): void {
    const { topicId, partition, leader, leaderEpoch, partitionEpoch, leaderRecoveryState } = state;
    const isr = members.filter((id) => this.running.has(id) && !state.offline.includes(id as NodeId));
    const isSame = isr.length === state.isr.length && isr.every((id) => state.isr.includes(id as NodeId));
    if (leader === NO_LEADER || (isSame && leaderRecoveryState === 'recovered')) return;
    const epochOf = (id: number) => this.image.brokers.get(id as NodeId)!.epoch;
    const proposal = {
      topicId: uuidToBytes(topicId),
      partition,
      leaderEpoch,
      partitionEpoch,
      recovered: true,
      isr: isr.map((brokerId) => ({ brokerId, brokerEpoch: epochOf(brokerId) })),
    };
    this.call('alterPartition', { brokerId: leader, brokerEpoch: epochOf(leader), partitions: [proposal] });
  }

  /** The broker's sizes. */
  sizesOf(id: number): messages.peer.SizeReport {
    const topics = [...this.image.topics.values()].map(({ id: topicId, name, partitions: all }) => {
      const held = all.filter(({ replicas }) => replicas.includes(id as NodeId));
      const bytes = held.map(({ adding, isr }) =>
        adding.includes(id as NodeId) && !isr.includes(id as NodeId)
          ? this.copiedBytes
          : (this.topicBytes.get(name) ?? GB),
      );
      return { topicId: uuidToBytes(topicId), partitions: held.map(({ partition }) => partition), bytes };
    });
    const totalBytes = this.diskBytes.get(id) ?? 1_000_000 * GB;
    const usedBytes = topics.flatMap(({ bytes }) => bytes).reduce((sum, bytes) => sum + bytes, 0);
    return {
      totalBytes,
      usableBytes: totalBytes - usedBytes,
      deletedBytes: 0,
      topics,
      directories: this.directories.get(id) ?? [],
    };
  }

  #beat(id: number): void {
    if (this.heartbeat(id).sizesWanted && !this.silent.has(id)) this.heartbeat(id, { sizes: this.sizesOf(id) });
  }
}
