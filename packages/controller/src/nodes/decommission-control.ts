import { counted, Errors, type NodeId, type Uuid } from '@moldau/core';
import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';
import {
  type ClusterImage,
  changeGoals,
  goalsOf,
  goalsToRecord,
  isDataLossAccepted,
  isDecommissioning,
  noGoals,
  type PartitionRegistration,
} from '@moldau/metadata';
import { waitSentence } from '@moldau/placement';
import { messages } from '@moldau/rpc';
import type { Balancer } from '../balancer/balancer.ts';
import type { FeatureGate } from '../configuration/feature-gate.ts';
import { type Decision, NO_OUTCOME, type Outcome, type Report, respond } from '../decision.ts';
import type { ClusterNodes } from './cluster-nodes.ts';
import {
  brokerShortage,
  lastCopiesOn,
  lastCopyProblem,
  leaderlessProblem,
  leavingNodes,
  voterShortage,
} from './decommission-checks.ts';
import { acceptedLossesOf, acceptsLoss } from './last-copies.ts';
import { nodeList, partitionList, partitionName } from './node-sentences.ts';

type Request = messages.client.DecommissionNodesRequest;
type LastCopies = ReadonlyMap<NodeId, readonly PartitionRegistration[]>;
const { DecommissionNodesResponse, RecommissionNodesResponse } = messages.client;

export interface DecommissionOptions {
  readonly image: ClusterImage;
  readonly gate: FeatureGate;
  /** The number of voters that the cluster wants. */
  readonly quorumSize: () => number;
  readonly balancer: Pick<Balancer, 'diskShortage' | 'lostBrokers' | 'summary'>;
}

/**
 * Starts, cancels and finishes decommissions. In between, the balancer moves the replicas and the voter reconciler
 * removes the vote.
 */
export class DecommissionControl {
  readonly #options: DecommissionOptions;
  readonly #image: ClusterImage;

  constructor(options: DecommissionOptions) {
    this.#options = options;
    this.#image = options.image;
  }

  decommission(request: Request, nodes: ClusterNodes): Decision<messages.client.DecommissionNodesResponse> {
    const image = this.#image;
    const reject = (error: number, message: string) => respond(DecommissionNodesResponse.create({ error, message }));
    const named = [...new Set(request.nodeIds)] as NodeId[];
    if (named.length === 0) return reject(Errors.INVALID_REQUEST, 'the request names no node');
    const unknown = named.filter((id) => !nodes.isMember(id) && !image.nodeGoals.has(id));
    if (unknown.length > 0 && !request.allExcept) return reject(Errors.RESOURCE_NOT_FOUND, nodes.unknown(unknown[0]!));
    const wanted = request.allExcept ? nodes.ids().filter((id) => !named.includes(id)) : named;
    const ids = wanted.filter((id) => nodes.isMember(id));
    const leaving = leavingNodes(image, ids);
    const offered = request.validateOnly && request.acceptDataLoss ? ids : request.acceptDataLossOf;
    const undecided = ids.find((id) => offered.includes(id) && !nodes.isRunning(id) && !nodes.isDown(id));
    if (undecided !== undefined)
      return reject(
        Errors.LEADER_NOT_AVAILABLE,
        `the new controller does not know yet whether node ${undecided} is down`,
      );
    // The consent never binds a node that may be running, because the operator decided on what is lost now (O2).
    const consenting = ids.filter((id) => offered.includes(id) && nodes.isDown(id));
    const starting = ids.filter((id) => !isDecommissioning(image, id));
    const problem = this.#problemWith(nodes, starting, leaving, consenting);
    if (problem !== undefined)
      return reject(Errors.POLICY_VIOLATION, `cannot decommission ${nodeList(starting)}: ${problem}`);
    const lastCopies: LastCopies = new Map(ids.map((id) => [id, lastCopiesOn(nodes, id, leaving)]));
    const consents: LastCopies = new Map([...lastCopies].filter(([id]) => consenting.includes(id)));
    const unshown = request.shown && unshownProblem(image, consents, request.shown.partitions);
    if (unshown !== undefined) return reject(Errors.POLICY_VIOLATION, unshown);
    const isNewConsent = (id: NodeId) =>
      !isDataLossAccepted(image, id) || consents.get(id)!.some((state) => !acceptsLoss(goalsOf(image, id), state));
    const changed = ids.filter((id) => starting.includes(id) || (consents.has(id) && isNewConsent(id)));
    const unsupported = changed.length === 0 ? undefined : this.#options.gate.unsupportedReason();
    if (unsupported !== undefined) return reject(Errors.UNSUPPORTED_VERSION, unsupported);
    const shortage = starting.length === 0 ? undefined : this.#options.balancer.diskShortage(leaving, nodes.now);
    if (shortage !== undefined) {
      // Clients retry the first error, and so wait for the size reports.
      const error = shortage.kind === 'pending' ? Errors.LEADER_NOT_AVAILABLE : Errors.POLICY_VIOLATION;
      return reject(error, `cannot decommission ${nodeList(starting)}: ${shortage.message}`);
    }

    const running = ids.filter((id) => offered.includes(id) && !consenting.includes(id));
    const response = DecommissionNodesResponse.create({
      nodes: ids.map((id) => previewOf(nodes, id, lastCopies.get(id)!)),
      hasCheckedShown: request.shown !== undefined,
      warnings: [
        ...unknown.map((id) => `node ${id} is to stay, but it is not in the cluster`),
        ...running.map((id) => `node ${id} is running, so --accept-data-loss does not apply to it`),
      ],
    });
    return respond(response, request.validateOnly ? NO_OUTCOME : this.#start(changed, consents));
  }

  recommission(
    { nodeIds, superseded }: messages.client.RecommissionNodesRequest,
    nodes: ClusterNodes,
  ): Decision<messages.client.RecommissionNodesResponse> {
    const image = this.#image;
    const ids = [...new Set(nodeIds)] as NodeId[];
    const unknown = ids.find((id) => !nodes.isMember(id) && !image.nodeGoals.has(id));
    if (unknown !== undefined)
      return respond(
        RecommissionNodesResponse.create({ error: Errors.RESOURCE_NOT_FOUND, message: nodes.unknown(unknown) }),
      );
    const changed = ids.filter((id) => {
      const { decommissioning, drained, bannedDirectoryIds, supersededDirectoryIds } = goalsOf(image, id);
      const admits = superseded && supersededDirectoryIds.length > 0;
      return decommissioning || drained || bannedDirectoryIds.length > 0 || admits;
    });
    const lifted = {
      decommissioning: false,
      dataLossAccepted: false,
      drained: false,
      bannedDirectoryIds: [],
      formerDirectoryIds: [],
      // A script may recommission all nodes as a routine, which is no consent to the return of a replaced one (R38).
      ...(superseded && { supersededDirectoryIds: [] }),
    };
    return respond(RecommissionNodesResponse.create({ changed, hasAdmittedSuperseded: superseded }), {
      records: changed.map((id) => changeGoals(image, id, lifted)),
      reports: changed.map((id) => report('node recommissioned', id)),
    });
  }

  /** Withdraws one consent (O2), or unregisters and bans one node that has neither a replica nor a vote (O1, O3). */
  step(nodes: ClusterNodes): Outcome {
    const image = this.#image;
    // The image withdraws the consent of a node that registers or is unfenced. One that runs may have done neither yet.
    const returned = [...leavingNodes(image)].find((id) => isDataLossAccepted(image, id) && nodes.isRunning(id));
    if (returned !== undefined) {
      const records = [changeGoals(image, returned, { dataLossAccepted: false })];
      return { records, reports: [report('the node runs again, so its data loss is no longer accepted', returned)] };
    }
    // A node may still have to vote or lead until its removal is committed (R19).
    if (nodes.quorum.isVoterSetCommitted === false) return NO_OUTCOME;
    const id = [...leavingNodes(image)].find((id) => image.loadOf(id).replicas === 0 && !nodes.isVoter(id));
    if (id === undefined) return NO_OUTCOME;
    const [broker, controller] = [image.brokers.get(id), image.controllers.get(id)];
    const records: MetadataRecord[] = [];
    const { bannedDirectoryIds, formerDirectoryIds, supersededDirectoryIds } = goalsOf(image, id);
    const earlier = [...bannedDirectoryIds, ...supersededDirectoryIds, ...formerDirectoryIds];
    const banned = new Set<Uuid>([...earlier, ...(broker?.directoryIds ?? [])]);
    if (broker) records.push(metadataRecord('UnregisterBrokerRecord', { brokerId: id, brokerEpoch: broker.epoch }));
    if (controller) records.push(metadataRecord('UnregisterControllerRecord', { controllerId: id }));
    if (controller) banned.add(controller.directoryId);
    records.push(goalsToRecord({ ...noGoals(id), bannedDirectoryIds: [...banned], supersededDirectoryIds }));
    return { records, reports: [report('node decommissioned: it can be stopped and its data deleted', id)] };
  }

  /** What the decommission of this node waits for. */
  progress(nodes: ClusterNodes, id: NodeId): messages.client.DecommissionState {
    const image = this.#image;
    const leaving = leavingNodes(image);
    const dataLossAccepted = isDataLossAccepted(image, id);
    const obstacle =
      this.#problemWith(nodes, [id], leaving, []) ??
      leaderlessProblem(nodes, id) ??
      this.#blockedMoves(nodes, id, leaving);
    const { replicas } = image.loadOf(id);
    const steps = [
      ...(replicas > 0 ? [`${counted(replicas, 'replica')} must still move`] : []),
      ...(nodes.isVoter(id) ? ['its vote must still be removed'] : []),
    ];
    const waitsFor = obstacle ?? (steps.join(', and ') || 'it is about to be unregistered');
    return { waitsFor, isBlocked: obstacle !== undefined, dataLossAccepted };
  }

  #problemWith(
    nodes: ClusterNodes,
    ids: readonly NodeId[],
    leaving: ReadonlySet<NodeId>,
    consenting: readonly NodeId[],
  ): string | undefined {
    if (ids.length === 0) return undefined;
    const { quorumSize } = this.#options;
    const shortage = voterShortage(nodes, ids, leaving, quorumSize()) ?? brokerShortage(nodes, ids, leaving);
    if (shortage !== undefined) return shortage;
    for (const id of ids.filter((id) => !consenting.includes(id) && !nodes.isActiveBroker(id))) {
      const goals = goalsOf(this.#image, id);
      const lastCopies = lastCopiesOn(nodes, id, leaving).filter((state) => !acceptsLoss(goals, state));
      if (lastCopies.length > 0) return lastCopyProblem(this.#image, id, lastCopies);
    }
    return undefined;
  }

  /** What keeps the balancer from moving the replicas of the node, if only an operator can end that. */
  #blockedMoves(nodes: ClusterNodes, id: NodeId, leaving: ReadonlySet<NodeId>): string | undefined {
    const { balancer } = this.#options;
    const shortage = balancer.diskShortage(leaving, nodes.now);
    if (shortage?.kind === 'full') return shortage.message;
    const blocked = balancer.summary.waits.find(
      ({ isBlocked, reason, brokers }) => isBlocked && reason === 'decommission' && brokers.includes(id),
    );
    return blocked && waitSentence(blocked, (ms) => `${ms} ms`);
  }

  #start(ids: readonly NodeId[], consents: LastCopies): Outcome {
    const goalOf = (id: NodeId) => ({
      decommissioning: true,
      dataLossAccepted: consents.has(id),
      acceptedLosses: acceptedLossesOf(consents.get(id) ?? []),
    });
    const started = ids.map((id) => changeGoals(this.#image, id, goalOf(id)));
    const { records } = this.#options.gate.outcome([...started, ...this.#widenedConsents(ids, consents)]);
    const reportOf = (id: NodeId): Report =>
      consents.has(id)
        ? { ...report('decommission started: records that only this node has will be lost', id), level: 'warn' }
        : report('decommission started', id);
    return { records, reports: ids.map(reportOf) };
  }

  /** The operator has given up these partitions, so their replicas on nodes with an earlier consent are given up too. */
  #widenedConsents(ids: readonly NodeId[], consents: LastCopies): MetadataRecord[] {
    const image = this.#image;
    const shown = new Set([...consents.values()].flat());
    const earlier = [...leavingNodes(image)].filter((id) => !ids.includes(id) && isDataLossAccepted(image, id));
    return earlier.flatMap((id) => {
      const goals = goalsOf(image, id);
      const added = [...shown].filter((state) => state.replicas.includes(id) && !acceptsLoss(goals, state));
      if (added.length === 0) return [];
      const acceptedLosses = new Map(goals.acceptedLosses);
      for (const [topicId, partitions] of acceptedLossesOf(added))
        acceptedLosses.set(topicId, [...(acceptedLosses.get(topicId) ?? []), ...partitions]);
      return changeGoals(image, id, { acceptedLosses });
    });
  }
}

function unshownProblem(image: ClusterImage, consents: LastCopies, names: readonly string[]): string | undefined {
  const shown = new Set(names);
  const others = [...new Set([...consents.values()].flat())].filter((one) => !shown.has(partitionName(image, one)));
  if (others.length === 0) return undefined;
  return `the decommission would also give up records of ${partitionList(image, others)}, which the consent does not name; run the preview again`;
}

function previewOf(
  nodes: ClusterNodes,
  id: NodeId,
  lastCopies: readonly PartitionRegistration[],
): messages.client.DecommissionedNode {
  const { image } = nodes;
  return {
    id,
    isDown: nodes.isDown(id),
    isVoter: nodes.isVoter(id),
    replicas: image.loadOf(id).replicas,
    lastCopies: lastCopies.map((partition) => partitionName(image, partition)),
  };
}

function report(message: string, node: NodeId): Report {
  return { type: 'report', level: 'info', message, fields: { node } };
}
