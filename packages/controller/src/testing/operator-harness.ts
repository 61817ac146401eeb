import type { Configuration, NodeId } from '@moldau/core';
import { goalsOf, type NodeGoals, supportedFeatures } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import { ControllerHarness, type Start } from './controller-harness.ts';

const ENABLED = { 'operations.version.enable': true } as const;
const EMPTY_DISK = { totalBytes: 1_000, usableBytes: 1_000, deletedBytes: 0, topics: [], directories: [] };

/** A controller at `operations.version` 1, with brokers that keep sending heartbeats until they are crashed. */
export class OperatorHarness extends ControllerHarness {
  readonly #running = new Set<number>();

  constructor(brokers: readonly number[], configuration: Partial<Configuration> = {}) {
    super({ ...ENABLED, 'min.insync.replicas': 2, ...configuration });
    for (const id of brokers) this.start(id);
  }

  override register(id: number, start: Start = {}): number {
    return super.register(id, { features: supportedFeatures(ENABLED), ...start });
  }

  override start(id: number, start: Start = {}): void {
    super.start(id, start);
    this.heartbeat(id, { sizes: EMPTY_DISK });
    this.#running.add(id);
    this.silentVoters.delete(id);
  }

  crash(id: number): void {
    this.#running.delete(id);
    this.silentVoters.add(id);
    this.kill(id);
  }

  /** Advances the clock, with heartbeats from the running brokers. */
  run(ms: number): void {
    for (let left = ms; left > 0; left -= 250) {
      for (const id of this.#running) this.heartbeat(id, { sizes: EMPTY_DISK });
      this.advance(Math.min(left, 250));
    }
  }

  assign(name: string, ...brokerIds: number[]): void {
    this.create(name, { numPartitions: -1, replicationFactor: -1, assignments: [{ partitionIndex: 0, brokerIds }] });
  }

  /** Sends the request of a node that received SIGTERM. */
  requestRestart(nodeId: number, fields: Partial<messages.peer.RestartRequest> = {}): messages.peer.RestartResponse {
    const brokerEpoch = this.image.brokers.get(nodeId as NodeId)?.epoch ?? -1;
    return this.call('requestRestart', { nodeId, brokerEpoch, checkOnly: false, ...fields });
  }

  goals(id: number): NodeGoals {
    return goalsOf(this.image, id as NodeId);
  }
}
