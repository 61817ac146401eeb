import { type Broker, ControllerChannel, OperationsRelay } from '@moldau/broker';
import type { Configuration, NodeId, Ports, StreamAcceptor, Uuid } from '@moldau/core';
import { isBanned, isSuperseded, type MetadataLoader, supersededAdvice } from '@moldau/metadata';
import type { QuorumReplica } from '@moldau/raft';
import { serveUnary } from '@moldau/rpc';
import { RestartPermission } from './restart-permission.ts';
import { RolloutReadiness } from './rollout-readiness.ts';

export interface MaintainedNode {
  readonly identity: { readonly nodeId: NodeId; readonly directoryId: Uuid };
  readonly loader: MetadataLoader;
  readonly quorum: Pick<QuorumReplica, 'status'>;
  readonly broker: Broker | undefined;
}

export interface NodeMaintenanceOptions {
  readonly configuration: Configuration;
  readonly activeController: () => { readonly id: NodeId; readonly address: string } | undefined;
}

/** The result of a readiness probe, with its reasons or warnings. */
export interface Readiness {
  readonly isReady: boolean;
  readonly notes: readonly string[];
}

/** A node's own part in restarts and decommissions: its probes, its wait before a shutdown, and `--as-node`. */
export class NodeMaintenance {
  readonly #node: MaintainedNode;
  readonly #safeWaitMs: number;
  readonly #relay: OperationsRelay;
  readonly #restart: RestartPermission;
  readonly #rollout: RolloutReadiness;

  constructor(node: MaintainedNode, { configuration, activeController }: NodeMaintenanceOptions, ports: Ports) {
    const { identity, loader, broker } = node;
    const controller = new ControllerChannel({ ...ports, activeController });
    const brokerEpoch = () => broker?.lifecycle.brokerEpoch ?? -1;
    this.#node = node;
    this.#safeWaitMs = configuration['controlled.shutdown.safe.wait.ms'];
    this.#relay = new OperationsRelay(controller, ports);
    this.#restart = new RestartPermission({ nodeId: identity.nodeId, brokerEpoch, controller }, ports);
    this.#rollout = new RolloutReadiness(loader.image, identity);
    loader.listen(() => this.#rollout.observe());
    // A broker learns it from the rejection of its registration.
    if (broker === undefined) this.#warnWhenSuperseded(ports.logger);
  }

  get isDecommissioned(): boolean {
    const { loader, identity } = this.#node;
    return isBanned(loader.image, identity.nodeId, identity.directoryId);
  }

  /** Whether another directory has taken this one's place. The node's id then stands for that one (R38). */
  get isSuperseded(): boolean {
    const { loader, identity } = this.#node;
    return isSuperseded(loader.image, identity.nodeId, identity.directoryId);
  }

  /** Serves the `Operations` service on the peer port. Its callers have a node's credentials, so no ACL applies (W9). */
  peerServices(): [path: string, acceptor: StreamAcceptor][] {
    const principal = `Node:${this.#node.identity.nodeId}`;
    return this.#relay.methods.map((called) => [
      called.method.path,
      serveUnary(called.method, (request, { address: clientHost }, reply) =>
        this.#relay.relay(called, request, { principal, roles: [], clientHost, isClustersOwn: true }, reply),
      ),
    ]);
  }

  /**
   * Waits for at most `controlled.shutdown.safe.wait.ms` until this node may stop, and resolves to whether it may. The
   * node keeps serving meanwhile.
   */
  async waitUntilSafeToStop(): Promise<boolean> {
    if (this.isDecommissioned || this.isSuperseded) return true;
    return this.#safeWaitMs > 0 && this.#restart.wait(this.#safeWaitMs);
  }

  /** Ends `waitUntilSafeToStop` now. */
  endWait(): void {
    this.#restart.endWait();
  }

  async readinessForRestart(): Promise<Readiness> {
    if (this.isDecommissioned || this.isSuperseded) return { isReady: true, notes: [] };
    const { mayStop, blockers, warnings } = await this.#restart.check();
    return { isReady: mayStop, notes: [...blockers, ...warnings.map((warning) => `warning: ${warning}`)] };
  }

  readinessForRollout(): Readiness {
    if (this.isDecommissioned) return { isReady: false, notes: ['the node is decommissioned'] };
    if (this.isSuperseded) return { isReady: false, notes: ['the directory of this node is superseded'] };
    const obstacle = this.#rollout.obstacle(this.#isCurrent());
    return { isReady: obstacle === undefined, notes: obstacle === undefined ? [] : [obstacle] };
  }

  #warnWhenSuperseded(logger: Ports['logger']): void {
    const { loader, identity } = this.#node;
    const stop = loader.listen(() => {
      if (!this.isSuperseded) return;
      stop();
      logger.warn(
        `this directory was superseded by another one of node ${identity.nodeId}; ${supersededAdvice(identity.nodeId)}`,
      );
    });
  }

  #isCurrent(): boolean {
    const { broker, quorum, loader, identity } = this.#node;
    // Until the image shows this incarnation as unfenced, it may show the ISRs of the previous one.
    const registered = loader.image.brokers.get(identity.nodeId);
    if (broker !== undefined) return registered?.epoch === broker.lifecycle.brokerEpoch && !registered.fenced;
    const { leader, highWatermark } = quorum.status();
    return leader >= 0 && highWatermark > 0 && loader.loadedOffset >= highWatermark;
  }
}
