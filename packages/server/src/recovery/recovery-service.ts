import { type PartitionFate, survivingPartitions } from '@moldau/controller';
import { byTopic, type NodeId, type Ports, type StreamAcceptor, type Uuid } from '@moldau/core';
import { type ClusterImage, isBanned, isDrill, OPERATIONS_SETTING } from '@moldau/metadata';
import type { QuorumReplica, RaftLogView } from '@moldau/raft';
import { type Method, messages, methods, type Sendable, serveUnary } from '@moldau/rpc';
import type { Log } from '@moldau/storage';
import { identityChange, storedIdentity } from '../node-identity.ts';
import type { DrillIsolation } from './drill-isolation.ts';
import { knownNodes, type LogEndImage, metadataPosition, topicCopies } from './log-contents.ts';
import { type Progress, type Step, takeStep } from './recovery-steps.ts';
import { planRow, type Row, recoveryRow, storedRecovery } from './stored-recovery.ts';

type StepResult = messages.peer.RecoveryStepResult;

export interface RecoveringNode {
  /** The node's response to Discover. */
  readonly describe: () => messages.peer.DiscoverResponse;
  readonly quorum: Pick<QuorumReplica, 'own' | 'status'>;
  readonly image: ClusterImage;
  readonly log: RaftLogView;
  readonly logEndImage: LogEndImage;
  /** The logs of partitions, without the metadata log. */
  readonly partitionLogs: () => Iterable<Log>;
  /** The paths of the log directories that have offline replicas. */
  readonly offlineDirectories: () => string[];
  readonly isStopped: boolean;
  readonly drill?: DrillIsolation | undefined;
  readonly restart: (() => void) | undefined;
}

/**
 * The service `moldau.peer.v1.Recovery` of a node. A step only changes the stored state and then restarts the node, so
 * that nothing in memory outlasts it, and a crash at any moment has the same effect as the restart.
 */
export class RecoveryService {
  readonly #node: RecoveringNode;
  readonly #ports: Pick<Ports, 'state' | 'clock' | 'logger' | 'halt'>;
  /** Other operators see a step only once it is durable. */
  #durable: Progress;
  /** Set while a step is being flushed, and for good once the restart is due. */
  #isBusy = false;

  constructor(node: RecoveringNode, ports: Pick<Ports, 'state' | 'clock' | 'logger' | 'halt'>) {
    this.#node = node;
    this.#ports = ports;
    this.#durable = storedRecovery(ports.state).progress;
  }

  peerServices(): [path: string, acceptor: StreamAcceptor][] {
    const { Inspect, Preview, Advance } = methods.Recovery;
    return [
      this.#serve(Inspect, ({ withContents }) => this.#inspect(withContents)),
      this.#serve(Preview, ({ survivors }) => this.#preview(survivors)),
      [Advance.path, serveUnary(Advance, (step, { address }, reply) => this.#advance(step, address, reply))],
    ];
  }

  /** A failed read ends the stream, so that the caller treats the node as silent. */
  #serve<Request, Response>(
    method: Method<Request, Response>,
    respond: (request: Request) => Promise<Sendable<Response>>,
  ): [path: string, acceptor: StreamAcceptor] {
    const accept: StreamAcceptor = (stream, peer) =>
      serveUnary(method, (request, _peer, reply) => {
        respond(request).then(reply, (error: Error) => {
          this.#ports.logger.warn(`this node cannot report its state for a recovery: ${error.message}`);
          stream.cancel();
        });
      })(stream, peer);
    return [method.path, accept];
  }

  async #inspect(withContents: boolean): Promise<messages.peer.Survivor> {
    const { describe, quorum, image, log, partitionLogs, isStopped, drill } = this.#node;
    const atEnd = withContents ? await this.#node.logEndImage.read() : undefined;
    const { nodeId, directoryId, clusterId, quorumId, peerAddress, roles, supportsOperations, voters } = describe();
    const { epoch, highWatermark } = quorum.status();
    const known = knownNodes(atEnd ?? image);
    return {
      nodeId,
      directoryId,
      clusterId,
      quorumId,
      peerAddress,
      supportsOperations,
      voters,
      isController: roles.includes('controller'),
      hasLiveLeader: !isStopped && quorum.own().hasLiveLeader,
      isStopped,
      position: metadataPosition(log, highWatermark, Math.max(epoch, this.#durable.decided?.epoch ?? 0)),
      progress: this.#durable,
      appliedRecovery: image.recovery?.quorumId ?? '',
      knownNodes: drill?.hide(known) ?? known,
      topics: withContents ? topicCopies(partitionLogs()) : [],
      offlineDirectories: this.#node.offlineDirectories(),
    };
  }

  async #preview(survivors: readonly messages.peer.SurvivorCopies[]): Promise<messages.peer.PreviewResponse> {
    const image = await this.#node.logEndImage.read();
    const topics = byTopic(survivingPartitions(image, survivors)).map(([name, partitions]) => {
      const of = (wanted: PartitionFate) =>
        partitions.filter(({ fate }) => fate === wanted).map(({ partition }) => partition.partition);
      return {
        name,
        intact: of('intact'),
        suspect: of('suspect'),
        unclean: of('unclean'),
        withoutCopy: of('withoutCopy'),
      };
    });
    const banned = survivors.filter(({ id, directoryId }) => isBanned(image, id as NodeId, directoryId as Uuid));
    return { topics, decommissioned: banned.map(({ id }) => id) };
  }

  #advance(step: Step, caller: string, reply: (result: StepResult) => void): void {
    const { state, logger, halt } = this.#ports;
    const result = (fields: Partial<StepResult>) => messages.peer.RecoveryStepResult.create(fields);
    if (this.#isBusy) return reply(result({ isBusy: true }));
    const before = this.#durable;
    const hasLiveLeader = !this.#node.isStopped && this.#node.quorum.own().hasLiveLeader;
    const after = this.#rejection(step) ?? takeStep(before, step, hasLiveLeader);
    if (typeof after === 'string') return reply(result({ rejection: after }));
    if (after === before) return reply(result({}));
    this.#isBusy = true;
    state.write(this.#rows(step, before, after), (error) => {
      if (error) return halt(`a step of the recovery cannot be stored: ${error.message}; check the disk`);
      const { quorumId, lost } = (step.attempt ?? step.decision?.attempt)!;
      const message = `moldau quorum recover has taken the step '${step.action}' on this node`;
      (logger.audit ?? logger.info).call(logger, message, { quorumId, lost, caller });
      this.#durable = after;
      this.#isBusy = after.frozen !== before.frozen;
      reply(result({}));
      if (this.#isBusy) this.#node.restart!();
    });
  }

  #rejection(step: Step): string | undefined {
    const { nodeId, supportsOperations } = this.#node.describe();
    if (step.nodeId !== nodeId) return `node ${nodeId} responds at its address`;
    if (!supportsOperations) return `it runs with ${OPERATIONS_SETTING}=false`;
    return this.#node.restart === undefined ? 'it cannot restart itself' : undefined;
  }

  /** The rows of one step are written atomically. */
  #rows({ decision, copies, nodeId }: Step, before: Progress, progress: Progress): Row[] {
    const { state, clock } = this.#ports;
    const stored = storedRecovery(state);
    if (progress.decided !== before.decided) {
      const { quorumId, lost } = decision!.attempt!;
      const drill = isDrill(storedIdentity(state)!.clusterId) && { isDrill: true };
      const plan = { quorumId, time: clock.wall(), chosen: nodeId, lost, survivors: copies, ...drill };
      return [
        ...identityChange(state, { quorumId: quorumId as Uuid, operationsVersion: 1 }),
        recoveryRow({ progress }),
        planRow(decision!.chosen === nodeId ? plan : undefined),
      ];
    }
    if (progress.frozen === before.frozen) return [recoveryRow({ ...stored, progress })];
    // An older version would ignore the freeze, so it must not open the directory meanwhile, even at level 0 (R30).
    if (progress.frozen !== undefined) {
      const isMarkedByFreeze = storedIdentity(state)!.operationsVersion === undefined;
      return [
        ...identityChange(state, { operationsVersion: 1 }),
        recoveryRow({ ...stored, progress, isMarkedByFreeze }),
      ];
    }
    const unmarked = stored.isMarkedByFreeze ? identityChange(state, { operationsVersion: undefined }) : [];
    return [...unmarked, recoveryRow({ ...stored, progress, isMarkedByFreeze: false })];
  }
}
