import type { Random } from '@moldau/core';
import { newQuorumId } from '@moldau/raft';
import { messages } from '@moldau/rpc';
import { chooseLog } from './choose-log.ts';
import { checkedSurvivors, findResponders, type Responders } from './find-survivors.ts';
import { nodesText, RecoveryFailure } from './recovery-failure.ts';
import type { RecoveryPeers, Survivor } from './recovery-peers.ts';
import { type Attempt, describeAttempt, type Step } from './recovery-steps.ts';

type Decision = messages.peer.RecoveryDecision;
type Target = Pick<messages.peer.RecoveryNode, 'id' | 'address'>;

export interface RecoveryOptions {
  /** Peer addresses. The first must be that of a survivor with its data. */
  readonly addresses: readonly string[];
  /** The nodes whose data is gone for good. */
  readonly lost: readonly number[];
  readonly peers: RecoveryPeers;
  readonly random: Random;
  /** Receives a sentence for each step. */
  readonly progress?: (text: string) => void;
}

export interface RecoverySummary {
  readonly clusterId: string;
  /** The id of the new history. A preview has none. */
  readonly quorumId: string | null;
  readonly chosen: number;
  /** The peer address of the chosen node, through which empty nodes join. */
  readonly joinAddress: string;
  readonly survivors: readonly number[];
  readonly lost: readonly number[];
  /** What happens to the partitions. It is null if an earlier run has passed the commit point. */
  readonly topics: readonly messages.peer.TopicFates[] | null;
  /** The survivors' log directories whose replicas are offline, and so do not count. Omitted if there are none. */
  readonly offline?: readonly { readonly node: number; readonly path: string }[];
  /** The survivors whose decommission had ended, and starts again. Omitted if there are none. */
  readonly decommissioned?: readonly number[];
}

/**
 * The procedure of `moldau quorum recover`. It keeps no state: the survivors store how far it has come, so that it can
 * be run again after any interruption. Every method rejects with a RecoveryFailure.
 */
export class QuorumRecovery {
  readonly #options: RecoveryOptions;
  #hasChanged = false;

  constructor(options: RecoveryOptions) {
    this.#options = options;
  }

  /** Changes nothing. The survivors still run, so their logs may yet grow. */
  async preview(): Promise<RecoverySummary> {
    const responders = await findResponders(this.#options.peers, this.#options.addresses);
    const decision = unfinishedDecision(responders);
    if (decision !== undefined) return decidedSummary(responders.first, decision);
    const survivors = checkedSurvivors(responders, this.#options.lost);
    this.#attemptOf(survivors);
    return await this.#summary(survivors, null);
  }

  /** Resolves when the new quorum has committed its first decision. */
  async execute(): Promise<RecoverySummary> {
    const { peers, addresses, lost, random } = this.#options;
    const responders = await findResponders(peers, addresses);
    const unfinished = unfinishedDecision(responders);
    if (unfinished !== undefined) {
      await this.#finish(unfinished);
      return decidedSummary(responders.first, unfinished);
    }
    const running = checkedSurvivors(responders, lost);
    const attempt = this.#attemptOf(running) ?? {
      quorumId: newQuorumId('recovery', random),
      survivors: running.map(({ nodeId, directoryId, address }) => ({ id: nodeId, directoryId, address })),
      lost: lost.toSorted((a, b) => a - b),
    };
    // All operators freeze in the order of ids, so the second one fails at the first node and has changed nothing.
    for (const { nodeId: id, address, progress } of running) {
      await this.#advance(
        { id, address },
        { action: 'freeze', attempt, after: progress.decided?.attempt?.quorumId ?? '' },
      );
      this.#options.progress?.(`node ${id} is frozen`);
    }
    const survivors = await this.#whenStopped(running, attempt);
    const summary = await this.#summary(survivors, attempt.quorumId);
    const chosen = chooseLog(survivors);
    const epoch = survivors.reduce((max, { position }) => Math.max(max, position.voteEpoch, position.lastEpoch), 0) + 1;
    const decision = { attempt, chosen: chosen.nodeId, chosenAddress: chosen.peerAddress, epoch };
    await this.#advance(
      { id: chosen.nodeId, address: chosen.address },
      { action: 'decide', decision, copies: copiesOf(survivors) },
    );
    this.#options.progress?.(`node ${chosen.nodeId} has the best metadata log and is now the only voter`);
    await this.#finish(decision);
    return summary;
  }

  /** Lifts the freeze of a recovery that has not passed its commit point. Resolves to the ids of the thawed nodes. */
  async cancel(): Promise<number[]> {
    const { peers, addresses, lost } = this.#options;
    const { all } = await findResponders(peers, addresses);
    const frozen = all.filter(({ progress }) => progress.frozen !== undefined);
    if (frozen.length === 0) throw new RecoveryFailure('there is nothing to cancel: no responding node is frozen');
    for (const [, [node]] of Map.groupBy(frozen, ({ progress }) => progress.frozen!.quorumId)) {
      const attempt = node!.progress.frozen!;
      const responds = ({ directoryId }: messages.peer.RecoveryNode) =>
        all.some((one) => one.directoryId === directoryId);
      const silent = attempt.survivors.filter((one) => !responds(one) && !lost.includes(one.id));
      if (silent.length > 0)
        throw this.#failure(
          `no response came from ${nodesText(silent.map(({ id }) => id))}, which may have passed the commit point; start it, or name it in --lost if it is gone for good`,
        );
      const targets = attempt.survivors.filter(responds).map(({ id, directoryId }) => ({
        id,
        address: all.find((one) => one.directoryId === directoryId)!.address,
      }));
      for (const target of targets) await this.#advance(target, { action: 'abandon', attempt });
      for (const target of targets) await this.#advance(target, { action: 'thaw', attempt });
    }
    return frozen.map(({ nodeId }) => nodeId);
  }

  /** Returns the attempt that this command resumes, if one is under way. Throws if it is another operator's. */
  #attemptOf(survivors: readonly Survivor[]): Attempt | undefined {
    const frozen = survivors.find(({ progress }) => progress.frozen !== undefined);
    const attempt = frozen?.progress.frozen;
    if (attempt === undefined) return undefined;
    const given = this.#options.lost.toSorted((a, b) => a - b);
    if (String(given) !== String(attempt.lost))
      throw this.#failure(
        `node ${frozen!.nodeId} is frozen by a recovery with other lost nodes. ${describeAttempt(attempt)}`,
      );
    const directories = (nodes: readonly { directoryId: string }[]) =>
      String(nodes.map(({ directoryId }) => directoryId));
    if (directories(survivors) !== directories(attempt.survivors))
      throw this.#failure(
        `a recovery is under way with ${nodesText(attempt.survivors.map(({ id }) => id))}, but other nodes or directories respond now; end it with --cancel, and start again`,
      );
    return attempt;
  }

  /** Reads the logs only when no survivor can change them any more (R31). */
  #whenStopped(survivors: readonly Survivor[], { quorumId }: Attempt): Promise<Survivor[]> {
    const { peers } = this.#options;
    const stopped = async ({ nodeId, directoryId, address }: Survivor) => {
      const node = await peers.retry(async () => {
        const node = await peers.inspect(address, true);
        if (typeof node === 'string' || node.directoryId !== directoryId) return undefined;
        return node.isStopped || node.progress.frozen?.quorumId !== quorumId ? node : undefined;
      });
      if (node === undefined) throw this.#noResponse(nodeId);
      if (node.progress.frozen?.quorumId === quorumId) return node;
      throw this.#failure(`node ${nodeId} is no longer frozen: another operator has finished or canceled the recovery`);
    };
    return Promise.all(survivors.map(stopped));
  }

  /** Passes the decision on to the other survivors, and waits for the new controller. */
  async #finish(decision: Decision): Promise<void> {
    const { peers, lost, progress } = this.#options;
    const { quorumId, survivors } = decision.attempt!;
    const remaining = survivors.filter(({ id }) => !lost.includes(id));
    for (const target of remaining.filter(({ id }) => id !== decision.chosen)) {
      await this.#advance(target, { action: 'decide', decision });
      progress?.(`node ${target.id} follows the new quorum`);
    }
    const chosen = remaining.find(({ id }) => id === decision.chosen);
    if (chosen === undefined)
      throw this.#failure(
        `the chosen node ${decision.chosen} is lost too; run the same command again to choose another`,
      );
    const isActive = await peers.retry(async () => {
      const node = await peers.inspect(chosen.address, false);
      return (typeof node !== 'string' && node.appliedRecovery === quorumId) || undefined;
    });
    if (!isActive)
      throw this.#failure(
        `the recovery is committed, but node ${chosen.id} has not become the controller; check its log`,
      );
  }

  async #summary(survivors: readonly Survivor[], quorumId: string | null): Promise<RecoverySummary> {
    const { peers, lost } = this.#options;
    const { nodeId: chosen, clusterId, address, peerAddress: joinAddress } = chooseLog(survivors);
    const copies = copiesOf(survivors);
    const topics = await peers.retry(() => peers.preview(address, copies));
    if (topics === undefined) throw this.#noResponse(chosen);
    const decommissioned = peers.decommissioned ? await peers.retry(() => peers.decommissioned!(address, copies)) : [];
    if (decommissioned === undefined) throw this.#noResponse(chosen);
    const offline = survivors.flatMap((one) => one.offlineDirectories.map((path) => ({ node: one.nodeId, path })));
    const ids = survivors.map(({ nodeId }) => nodeId);
    return {
      clusterId,
      quorumId,
      chosen,
      joinAddress,
      survivors: ids,
      lost,
      topics,
      ...(offline.length > 0 && { offline }),
      ...(decommissioned.length > 0 && { decommissioned }),
    };
  }

  async #advance({ id, address }: Target, fields: Partial<Step>): Promise<void> {
    const { peers } = this.#options;
    const step = messages.peer.RecoveryStep.create({ ...fields, nodeId: id });
    const result = await peers.retry(async () => {
      const result = await peers.advance(address, step);
      return result?.isBusy ? undefined : result;
    });
    if (result?.rejection) throw this.#failure(`node ${id} rejects the step '${step.action}': ${result.rejection}`);
    this.#hasChanged = true;
    if (result === undefined) throw this.#noResponse(id);
  }

  #noResponse(id: number): RecoveryFailure {
    return this.#failure(`node ${id} does not respond; start it, and run the same command again to resume`);
  }

  #failure(message: string): RecoveryFailure {
    return new RecoveryFailure(message, this.#hasChanged);
  }
}

/** Returns a decision that has passed the commit point, but has not reached every survivor. */
function unfinishedDecision({ all }: Responders): Decision | undefined {
  const frozenFor = all.map(({ progress }) => progress.frozen?.quorumId);
  const decisions = all.flatMap(({ progress }) => progress.decided ?? []);
  return decisions.find(({ attempt }) => frozenFor.includes(attempt!.quorumId));
}

function decidedSummary(
  { clusterId }: Survivor,
  { attempt, chosen, chosenAddress: joinAddress }: Decision,
): RecoverySummary {
  const { quorumId, survivors, lost } = attempt!;
  return { clusterId, quorumId, chosen, joinAddress, survivors: survivors.map(({ id }) => id), lost, topics: null };
}

function copiesOf(survivors: readonly Survivor[]): messages.peer.SurvivorCopies[] {
  return survivors.map(({ nodeId: id, directoryId, topics }) => ({ id, directoryId, topics }));
}
