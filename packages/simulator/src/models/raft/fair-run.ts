import type { NodeId } from '@moldau/core';
import type { Interner } from '../interner.ts';
import type { Due, RaftNodeState } from './raft-state.ts';
import { type RaftEvent, type RaftMessage, timeoutsOf } from './raft-view.ts';

/** A run that takes more steps without coming to rest is in a loop. */
const STEPS_MAX = 2_000;

/** The failure that the sender of a lost request, or the receiver of a lost response, observes. */
export function failureOf(messages: Interner<RaftMessage>, { from, to, request, response }: RaftMessage): RaftMessage {
  const [peer, caller] = response === undefined ? [to, from] : [from, to];
  return messages.one({ from: peer, to: caller, request, response: 'failed' });
}

/** Runs nodes without faults: every message arrives in order, except that requests to the nodes in `down` fail. */
export class FairRun {
  readonly nodes: RaftNodeState[];
  /** Why a node halted or failed, if one did. The run then ends. */
  broken: string | undefined;
  readonly #messages: Interner<RaftMessage>;
  readonly #down: readonly NodeId[];

  constructor(messages: Interner<RaftMessage>, nodes: readonly RaftNodeState[], down: readonly NodeId[] = []) {
    this.#messages = messages;
    this.nodes = [...nodes];
    this.#down = down;
  }

  /** Lets a node time out, and continues until nothing is in flight. `round` varies whom an observer queries. */
  timeOut(id: NodeId, round = 0): void {
    const timeouts = timeoutsOf(this.nodes[id]!.view);
    const due: Due[] = [];
    this.#step(id, timeouts[round % timeouts.length] ?? 'flush', due);
    for (let at = 0; at < due.length && this.broken === undefined; at++) {
      if (at > STEPS_MAX)
        throw new Error(`the nodes still exchange messages ${STEPS_MAX} steps after an event of ${id}`);
      const next = due[at]!;
      if (typeof next === 'number') this.#step(next, 'flush', due);
      else if (!this.#down.includes(next.to)) this.#step(next.to, next, due);
      else if (next.response === undefined) this.#step(next.from, failureOf(this.#messages, next), due);
    }
  }

  #step(id: NodeId, event: RaftEvent, due: Due[]): void {
    const { after, outputs } = this.nodes[id]!.take(event);
    this.nodes[id] = after;
    this.broken ??= after.view.broken;
    for (const output of outputs) due.push(output);
    if (!after.view.isFlushed) due.push(id);
  }
}
