import { sleep } from '@moldau/core';
import { messages, methods } from '@moldau/rpc';
import { type CallPorts, callPeer } from '../peer-call.ts';
import type { Step } from './recovery-steps.ts';

/** The response to Inspect, and the address that gave it. */
export interface Survivor extends messages.peer.Survivor {
  readonly address: string;
  readonly position: messages.peer.MetadataPosition;
  readonly progress: messages.peer.RecoveryProgress;
}

/** `silent` includes a node with an empty directory that belongs to no cluster yet. `older` has no Recovery service. */
export type Inspection = Survivor | 'silent' | 'older';

/** The calls of the recovery procedure. A call that fails resolves to undefined, or to `silent`. */
export interface RecoveryPeers {
  inspect(address: string, withContents: boolean): Promise<Inspection>;
  preview(address: string, survivors: messages.peer.SurvivorCopies[]): Promise<messages.peer.TopicFates[] | undefined>;
  /** The survivors whose decommission a recovery from this node's log starts again. */
  decommissioned?(address: string, survivors: messages.peer.SurvivorCopies[]): Promise<number[] | undefined>;
  advance(address: string, step: Step): Promise<messages.peer.RecoveryStepResult | undefined>;
  /** Calls `attempt` until it returns something, and gives up after the time that a node may need to restart. */
  retry<Result>(attempt: () => Promise<Result | undefined>): Promise<Result | undefined>;
}

const CALL_TIMEOUT_MS = 5000;
/** The node reads its whole metadata log for these calls. */
const READ_TIMEOUT_MS = 60_000;
const RESTART_TIMEOUT_MS = 120_000;
const RETRY_MS = 100;

/** Reaches the nodes at their peer ports. */
export function recoveryPeers(ports: CallPorts): RecoveryPeers {
  const { clock } = ports;
  const { Inspect, Preview, Advance } = methods.Recovery;
  return {
    async inspect(address, withContents) {
      const timeoutMs = withContents ? READ_TIMEOUT_MS : CALL_TIMEOUT_MS;
      const { error, response } = await callPeer(ports, address, Inspect, { withContents }, timeoutMs);
      if (response?.position && response.progress) return { ...response, address } as Survivor;
      if (error?.kind !== 'unimplemented') return 'silent';
      const request = messages.peer.DiscoverRequest.create({});
      const discovered = await callPeer(ports, address, methods.Discovery.Discover, request, CALL_TIMEOUT_MS);
      return discovered.response?.isMember || discovered.error?.kind === 'unimplemented' ? 'older' : 'silent';
    },
    preview: async (address, survivors) =>
      (await callPeer(ports, address, Preview, { survivors }, READ_TIMEOUT_MS)).response?.topics,
    decommissioned: async (address, survivors) =>
      (await callPeer(ports, address, Preview, { survivors }, READ_TIMEOUT_MS)).response?.decommissioned,
    advance: async (address, step) => (await callPeer(ports, address, Advance, step, CALL_TIMEOUT_MS)).response,
    async retry(attempt) {
      const deadline = clock.now() + RESTART_TIMEOUT_MS;
      for (;;) {
        const result = await attempt();
        if (result !== undefined || clock.now() >= deadline) return result;
        await sleep(ports, RETRY_MS);
      }
    },
  };
}
