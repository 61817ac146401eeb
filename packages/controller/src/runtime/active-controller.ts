import {
  type Clock,
  type LeaderEpoch,
  type Logger,
  type NodeId,
  type Offset,
  type ReplicatedLog,
  ReplicatedMachineHost,
  runAfter,
  type Timers,
  type Transport,
} from '@moldau/core';
import type { MetadataRecord } from '@moldau/kafka-protocol';
import { type ClusterImage, encodeMetadataBatch, peerAddress, type QuorumVoter } from '@moldau/metadata';
import type { QuorumReplica } from '@moldau/raft';
import { call, methods } from '@moldau/rpc';
import type { ControllerEffect, Decision, HandOverEffect } from '../decision.ts';
import type { QuorumController } from '../quorum-controller.ts';
import type { VoterChangeEntry } from '../voters/quorum-view.ts';
import type { CallName, ControllerCalls, ControllerInput } from './controller-calls.ts';
import { HandoverWaits } from './handover-waits.ts';
import { splitDecision } from './split-decision.ts';

/** Why a request gets no response: this node is no longer the controller, or the handler hit an internal error. */
export type NoResponseReason =
  | 'deposed'
  /** This node is no longer the controller, but the request may still take effect. */
  | 'uncertain'
  /** The handler threw an internal error, which the controller has logged. */
  | 'faulty';

export type Reply<Response> = (response: Response | undefined, why?: NoResponseReason) => void;

export interface ActiveControllerPorts {
  readonly replica: Pick<QuorumReplica, 'append' | 'appendVoterChange' | 'appliedBy' | 'resign'>;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
  readonly transport: Transport;
}

type Entry = MetadataRecord | VoterChangeEntry;

/** How long a response waits, after the commit, for all unfenced brokers to apply the change. */
const PROPAGATION_TIMEOUT_MS = 1_000;
const HAND_OVER_TIMEOUT_MS = 2_000;

/**
 * Runs the controller for one epoch of the metadata quorum. It appends the records of each decision, applies them to
 * its image at once, and responds after they are committed.
 */
export class ActiveController {
  uncleanElections = 0;
  readonly #machine: QuorumController;
  readonly #ports: ActiveControllerPorts;
  readonly #host: ReplicatedMachineHost<Entry, ControllerEffect<unknown>>;
  readonly #unapplied = new Set<{ readonly endOffset: Offset; send(): void }>();
  readonly #handoverWaits: HandoverWaits;

  /** `lost` is called when a write shows that this node is no longer the leader of `epoch`. */
  constructor(
    epoch: LeaderEpoch,
    machine: QuorumController,
    committed: Offset,
    ports: ActiveControllerPorts,
    lost: () => void,
  ) {
    this.#machine = machine;
    this.#ports = ports;
    this.#handoverWaits = new HandoverWaits(machine.image, ports);
    this.#host = new ReplicatedMachineHost({
      log: new ControllerLog(epoch, machine, ports),
      committed,
      clock: ports.clock,
      timers: ports.timers,
      nextDeadline: () => machine.nextDeadline(),
      tick: () => this.submit({ type: 'tick', request: undefined }),
      deposed: lost,
    });
  }

  get image(): ClusterImage {
    return this.#machine.image;
  }
  get blockedDecommissions(): number {
    return this.#machine.nodes.blockedDecommissions(this.#ports.clock.now());
  }
  get balancer(): QuorumController['balancer'] {
    return this.#machine.balancer;
  }
  get leaderlessPartitions(): number {
    return this.#machine.leaderlessPartitions;
  }
  get voterWaitReason(): string | undefined {
    return this.#machine.voters.waitReason;
  }

  submit<Name extends CallName>(
    input: ControllerInput<Name>,
    reply: Reply<ControllerCalls[Name]['response']> = () => {},
  ): void {
    this.#host.submit({
      decide: () => {
        const { records, voterChange, whenCommitted } = this.#decide(input, reply);
        return { records: voterChange === undefined ? records : [voterChange], whenCommitted };
      },
      committed: (effects, endOffset) =>
        this.#perform(effects as ControllerEffect<ControllerCalls[Name]['response']>[], endOffset, input, reply),
      abandoned: (why) => reply(undefined, why === 'uncertain' ? why : 'deposed'),
    });
  }

  /** Reports that all records below `offset` are committed. */
  committed(offset: Offset): void {
    this.#host.committed(offset);
    this.#handoverWaits.check();
  }

  /** Reports that a broker has applied all records below `offset`. */
  applied(nodeId: NodeId, offset: Offset): void {
    for (const waiting of this.#unapplied) if (this.#isAppliedEverywhere(waiting.endOffset)) waiting.send();
    this.submit({ type: 'applied', request: { nodeId, offset } });
  }

  /** Fails the pending requests, because this node is no longer the controller. */
  close(): void {
    this.#host.close();
    this.#handoverWaits.close();
    for (const waiting of this.#unapplied) waiting.send(); // These are committed, so the responses remain valid.
  }

  /**
   * If the handler of a client request throws, the error is logged and only that request fails. A crash would repeat on
   * each new controller as the request is retried.
   */
  #decide<Name extends CallName>(
    input: ControllerInput<Name>,
    reply: Reply<ControllerCalls[Name]['response']>,
  ): Decision<ControllerCalls[Name]['response']> {
    try {
      return this.#machine.decide(input, this.#ports.clock.now());
    } catch (error) {
      if (input.requester === undefined) throw error;
      const { stack } = error as Error;
      const { identity, remoteAddress } = input.requester;
      const fields = { principal: identity.principal, remoteAddress, stack };
      this.#ports.logger.error(`the controller hit an internal error while handling ${input.type}`, fields);
      reply(undefined, 'faulty');
      return { records: [], whenCommitted: [] };
    }
  }

  #perform<Name extends CallName>(
    effects: readonly ControllerEffect<ControllerCalls[Name]['response']>[],
    endOffset: Offset,
    input: ControllerInput<Name>,
    reply: Reply<ControllerCalls[Name]['response']>,
  ): void {
    for (const effect of effects) {
      if (effect.type === 'report' && effect.isUnclean) this.uncleanElections++;
      if (effect.type === 'report') this.#ports.logger[effect.level](effect.message, effect.fields);
      else if (effect.type === 'resign') this.#ports.replica.resign(effect.avoided);
      else if (effect.type === 'hand-over') this.#requestHandovers(effect);
      else if (effect.type === 'await-handovers')
        this.#handoverWaits.add(effect.partitions, effect.timeoutMs, () =>
          this.submit({ ...input, awaited: effect.partitions }, reply),
        );
      else if (effect.everywhere) this.#replyAfterPropagation(endOffset, () => reply(effect.response));
      else reply(effect.response);
    }
  }

  /** The result does not matter, because the controller repeats the request until the leader has changed. */
  #requestHandovers({ leader, request }: HandOverEffect): void {
    const { transport, clock, timers } = this.#ports;
    const address = peerAddress(this.image.brokers.get(leader));
    const options = { timeoutMs: HAND_OVER_TIMEOUT_MS, clock, timers };
    if (address !== undefined) call(transport, address, methods.Broker.HandOver, request, options, () => {});
  }

  #replyAfterPropagation(endOffset: Offset, reply: () => void): void {
    if (this.#isAppliedEverywhere(endOffset)) {
      reply();
      return;
    }
    const send = () => {
      timer.cancel();
      this.#unapplied.delete(waiting);
      reply();
    };
    const waiting = { endOffset, send };
    const timer = runAfter(this.#ports, PROPAGATION_TIMEOUT_MS, send);
    this.#unapplied.add(waiting);
  }

  #isAppliedEverywhere(endOffset: Offset): boolean {
    for (const { id, fenced } of this.image.brokers.values()) {
      if (!fenced && this.#ports.replica.appliedBy(id) < endOffset) return false;
    }
    return true;
  }
}

/** The active controller's view of the metadata log. Every write is replayed into the image at once. */
class ControllerLog implements ReplicatedLog<Entry> {
  readonly #epoch: LeaderEpoch;
  readonly #machine: QuorumController;
  readonly #ports: ActiveControllerPorts;

  constructor(epoch: LeaderEpoch, machine: QuorumController, ports: ActiveControllerPorts) {
    this.#epoch = epoch;
    this.#machine = machine;
    this.#ports = ports;
  }

  get endOffset(): Offset {
    return this.#machine.image.endOffset;
  }

  /** Splits a decision into batches. It takes effect only if all of them are committed. */
  parts(entries: readonly Entry[]): (readonly Entry[])[] {
    return entries[0]?.type === 'VoterChange' ? [entries] : splitDecision(entries as readonly MetadataRecord[]);
  }

  write(entries: readonly Entry[]): 'written' | 'rejected' | 'deposed' {
    const [first] = entries;
    return first?.type === 'VoterChange' ? this.#writeVoters(first) : this.#writeRecords(entries as MetadataRecord[]);
  }

  /** The image passes the VotersRecord too, because the next decision may use its end offset as a broker epoch (R23). */
  #writeVoters({ change, unavailable }: VoterChangeEntry): 'written' | 'rejected' | 'deposed' {
    const appended = this.#ports.replica.appendVoterChange(this.#epoch, change, unavailable);
    if ('problem' in appended) return appended.problem.kind === 'not-leader' ? 'deposed' : 'rejected';
    const { image } = this.#machine;
    image.setVoters(appended.voters.voters as readonly QuorumVoter[]);
    image.advance({ offset: appended.offset, epoch: this.#epoch });
    return 'written';
  }

  #writeRecords(records: readonly MetadataRecord[]): 'written' | 'deposed' {
    const epoch = this.#epoch;
    const last = this.#ports.replica.append(epoch, encodeMetadataBatch(records, this.#ports.clock.wall()));
    if (last === undefined) return 'deposed';
    const first = last - records.length + 1;
    for (const [i, record] of records.entries()) this.#machine.replay(record, { offset: (first + i) as Offset, epoch });
    return 'written';
  }
}
