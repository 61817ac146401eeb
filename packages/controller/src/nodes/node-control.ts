import type { Instant, NodeId, Uuid } from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import { type ClusterImage, changeGoals, hasDroppedBrokerRole, isDecommissioning, isDrained } from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import { type Decision, type Outcome, respond } from '../decision.ts';
import type { OperatorHandlers } from '../runtime/operator-handler.ts';
import type { PeriodicTask } from '../runtime/periodic-work.ts';
import { ClusterNodes, type ClusterNodesOptions } from './cluster-nodes.ts';
import { leavingNodes } from './decommission-checks.ts';
import { DecommissionControl, type DecommissionOptions } from './decommission-control.ts';
import { describeNode } from './describe-node.ts';
import { MaintenanceControl, type MaintenanceOptions } from './maintenance-control.ts';

/** The interval at which goals are checked. The progress of voters is in no record, so no replay announces it. */
const CHECK_MS = 200;

export interface NodeControlOptions extends ClusterNodesOptions, DecommissionOptions, MaintenanceOptions {
  readonly clusterId: Uuid;
  readonly voterWaitReason: () => string | undefined;
}

/** Takes the goals that operators have for nodes, and works towards them. Without such a goal it sets no timer. */
export class NodeControl implements PeriodicTask {
  readonly #options: NodeControlOptions;
  readonly #decommissions: DecommissionControl;
  readonly #maintenance: MaintenanceControl;
  #nextCheck: Instant;

  readonly operatorHandlers = {
    DescribeNodes: (_, now) => respond(this.#describe(now)),
    DecommissionNodes: (request, now) => this.#decommissions.decommission(request, this.#nodes(now)),
    RecommissionNodes: (request, now) => this.#decommissions.recommission(request, this.#nodes(now)),
    AlterMaintenance: (request, now) => this.#maintenance.alter(request, this.#nodes(now), now),
  } satisfies Partial<OperatorHandlers>;

  constructor(options: NodeControlOptions) {
    this.#options = options;
    this.#decommissions = new DecommissionControl(options);
    this.#maintenance = new MaintenanceControl(options);
    this.#nextCheck = options.activatedAt;
  }

  requestRestart(request: messages.peer.RestartRequest, now: Instant): Decision<messages.peer.RestartResponse> {
    return this.#maintenance.restart(request, this.#nodes(now), now);
  }

  blockedDecommissions(now: Instant): number {
    const nodes = this.#nodes(now);
    return [...leavingNodes(nodes.image)].filter((id) => this.#decommissions.progress(nodes, id).isBlocked).length;
  }

  due(): Instant | undefined {
    for (const { decommissioning, maintenance } of this.#options.image.nodeGoals.values())
      if (decommissioning || maintenance !== undefined) return this.#nextCheck;
    return emptyFormerBrokers(this.#options.image).length > 0 ? this.#nextCheck : undefined;
  }

  run(now: Instant): Outcome {
    const nodes = this.#nodes(now);
    const finished = unregisterFormerBroker(nodes) ?? this.#decommissions.step(nodes);
    const outcome = finished.records.length > 0 ? finished : this.#maintenance.step(nodes, now);
    this.#nextCheck = (outcome.records.length > 0 ? now : now + CHECK_MS) as Instant;
    return outcome;
  }

  #describe(now: Instant): messages.client.DescribeNodesResponse {
    const { image, clusterId, voterWaitReason } = this.#options;
    const nodes = this.#nodes(now);
    const lost = this.#options.balancer.lostBrokers(now);
    const described = nodes.ids().map((id) => ({
      ...describeNode(nodes, id),
      isLost: lost.includes(id) && !nodes.hasDroppedBrokerRole(id),
      decommission: isDecommissioning(image, id) ? this.#decommissions.progress(nodes, id) : undefined,
      restart: this.#maintenance.safetyOf(nodes, id, now),
    }));
    const voterChangeWaitsFor = voterWaitReason() ?? '';
    return messages.client.DescribeNodesResponse.create({ clusterId, nodes: described, voterChangeWaitsFor });
  }

  #nodes(now: Instant): ClusterNodes {
    return new ClusterNodes(this.#options, now);
  }
}

/** The nodes that run as controllers only, and are still registered as brokers without any replica. */
function emptyFormerBrokers(image: ClusterImage): NodeId[] {
  return [...image.controllers.keys()].filter(
    (id) => hasDroppedBrokerRole(image, id) && image.loadOf(id).replicas === 0,
  );
}

/** Unregisters one of them as a broker (O1). It keeps its vote, and may take the role again. */
function unregisterFormerBroker(nodes: ClusterNodes): Outcome | undefined {
  const { image } = nodes;
  const id = emptyFormerBrokers(image).find((id) => nodes.hasDroppedBrokerRole(id));
  if (id === undefined) return undefined;
  const undrained = isDrained(image, id) ? [changeGoals(image, id, { drained: false })] : [];
  const record = metadataRecord('UnregisterBrokerRecord', { brokerId: id, brokerEpoch: image.brokers.get(id)!.epoch });
  const message = 'broker unregistered: the node runs without the broker role, and has no replicas';
  return {
    records: [...undrained, record],
    reports: [{ type: 'report', level: 'info', message, fields: { node: id } }],
  };
}
