import {
  ANONYMOUS,
  type Configuration,
  type DiskSpace,
  Errors,
  isLoopback,
  type StoppedParts,
  type StreamAcceptor,
} from '@moldau/core';
import { type ClusterImage, isSuperseded, peerAddress as peerAddressOf } from '@moldau/metadata';
import type { NodeDetails, NodeReport, ProcessDetails, Rival } from '@moldau/operations';
import type { QuorumReplica } from '@moldau/raft';
import { type messages, methods, serveUnary } from '@moldau/rpc';
import { type Access, AclResource, CLUSTER_NAME, Operation } from '@moldau/security';
import type { Log } from '@moldau/storage';
import { nodeListeners } from '../listeners.ts';
import type { NodeOptions } from '../node-options.ts';
import { type CallPorts, callPeer } from '../peer-call.ts';
import type { DrillIsolation } from '../recovery/drill-isolation.ts';
import { knownNodes, type LogEndImage } from '../recovery/log-contents.ts';
import type { NodeKeys } from '../settings-check.ts';
import { ignoredSettings } from './ignored-settings.ts';
import { securityDigests } from './security-digests.ts';
import { surveyNodes } from './survey-nodes.ts';
import { shownImage, shownSettings } from './without-secrets.ts';

export interface DiagnosedNode {
  readonly configuration: Configuration;
  /** The node's response to Discover. */
  readonly describe: () => messages.peer.DiscoverResponse;
  readonly quorum: Pick<QuorumReplica, 'own' | 'status'>;
  readonly image: ClusterImage;
  readonly logEndImage: LogEndImage;
  readonly access: Access;
  readonly drill: DrillIsolation | undefined;
  readonly partitionLogs: () => Iterable<Log>;
  readonly stoppedReason: string | undefined;
  readonly stoppedParts: Pick<StoppedParts, 'list'>;
  readonly keys: Pick<NodeKeys, 'certificates' | 'authorities'> | undefined;
  readonly authentication: NodeOptions['authentication'];
  readonly disk: () => Promise<DiskSpace | undefined>;
  readonly processDetails: (() => Promise<ProcessDetails>) | undefined;
}

const VOTER_TIMEOUT_MS = 2000;

/** Serves what `moldau doctor` needs: this node's report on the peer port, and those of all nodes on client ports. */
export class NodeDiagnostics {
  readonly #node: DiagnosedNode;
  readonly #ports: CallPorts;
  /** Clients that call at the same time share one survey, so that they cannot multiply the calls between nodes. */
  readonly #surveys = new Map<boolean, Promise<string>>();

  constructor(node: DiagnosedNode, ports: CallPorts) {
    this.#node = node;
    this.#ports = ports;
  }

  peerService(): [path: string, acceptor: StreamAcceptor] {
    const { Report } = methods.Diagnosis;
    const accept = serveUnary(Report, (request, _peer, reply) => {
      void this.#report(request).then((report) => reply({ json: JSON.stringify(report) }));
    });
    return [Report.path, accept];
  }

  clientService(): [path: string, acceptor: StreamAcceptor] {
    const { Survey } = methods.Diagnostics;
    const accept = serveUnary(Survey, ({ forBundle }, { identity = ANONYMOUS, address }, reply) => {
      const operation = forBundle ? Operation.ALTER : Operation.DESCRIBE;
      const subject = { identity, remoteAddress: address };
      const denial = this.#node.access.check(subject, 'Survey', operation, AclResource.CLUSTER, CLUSTER_NAME);
      if (denial !== undefined) return reply({ error: Errors.CLUSTER_AUTHORIZATION_FAILED, message: denial, json: '' });
      if (!this.#surveys.has(forBundle))
        this.#surveys.set(
          forBundle,
          this.#survey(forBundle).finally(() => this.#surveys.delete(forBundle)),
        );
      void this.#surveys.get(forBundle)!.then((json) => reply({ error: Errors.NONE, message: '', json }));
    });
    return [Survey.path, accept];
  }

  async #survey(forBundle: boolean): Promise<string> {
    const report = await this.#report({ withDetails: forBundle, withImage: forBundle });
    const discovered = this.#node.describe();
    const local = { address: discovered.peerAddress, discovered, report };
    const addresses = this.#node.configuration['controller.quorum.bootstrap.servers'];
    return JSON.stringify(await surveyNodes(this.#ports, { addresses, forBundle, local }));
  }

  async #report({ withDetails, withImage }: messages.peer.NodeReportRequest): Promise<NodeReport> {
    const { configuration, quorum, stoppedReason = null } = this.#node;
    const [image, unreachedVoters, details] = await Promise.all([
      this.#newestImage(),
      this.#unreachedVoters(),
      withDetails ? this.#details() : undefined,
    ]);
    const { peer, peerSecurity } = nodeListeners(configuration);
    const { nodeId, peerAddress } = this.#node.describe();
    const hasSeeds =
      configuration['controller.quorum.voters'].some((voter) => !voter.startsWith(`${nodeId}@`)) ||
      configuration['controller.quorum.bootstrap.servers'].some((seed) => !isOwn(seed, peerAddress));
    return {
      role: quorum.status().role,
      stoppedReason,
      hasSeeds,
      unreachedVoters,
      hasLiveLeader: quorum.own().hasLiveLeader,
      isPeerPortOpen: peerSecurity.protocol === 'PLAINTEXT' && !isLoopback(peer.host),
      knownNodes: this.#node.drill?.hide(knownNodes(image)) ?? knownNodes(image),
      stoppedParts: this.#node.stoppedParts.list(),
      certificates: this.#node.keys?.certificates() ?? [],
      rivals: this.#rivals(),
      recovery: image.recovery ?? null,
      ignoredSettings: ignoredSettings(image, configuration),
      securityDigests: securityDigests(image, configuration, (listener) => ({
        plainUsers: this.#node.authentication?.plainUsers(listener),
        authorities: this.#node.keys?.authorities(listener),
      })),
      withDeletedKeys: [...this.#node.partitionLogs()]
        .filter(({ cleaned }) => cleaned.mayHaveDeletedKeys)
        .map(({ topicName, partition }) => `${topicName}-${partition}`),
      corruptReplicas: [...this.#node.partitionLogs()].flatMap(({ topicName, partition, corruptOffset: offset }) =>
        offset === undefined ? [] : { name: `${topicName}-${partition}`, offset },
      ),
      ...(details && { details }),
      ...(withImage && { image: shownImage(image) }),
    };
  }

  #rivals(): Rival[] {
    const { quorum, image, configuration } = this.#node;
    const { voters, observers } = quorum.status();
    const recent = this.#ports.clock.now() - configuration['controller.quorum.fetch.timeout.ms'];
    return [...voters, ...observers].flatMap(({ id, directoryId, address, lastFetch }) => {
      const [broker, controller] = [image.brokers.get(id), image.controllers.get(id)];
      const isHolder = broker?.directoryIds.includes(directoryId) ?? controller?.directoryId === directoryId;
      const holderAddress = peerAddressOf(broker) ?? controller?.address;
      if (isHolder || !holderAddress || !address || lastFetch === undefined || lastFetch < recent) return [];
      const rival = { id, address, holderAddress, isSuperseded: isSuperseded(image, id, directoryId) };
      // A new disk at the same address is about to register.
      return rival.isSuperseded || address !== holderAddress ? rival : [];
    });
  }

  /** A node that has restarted without a quorum has applied little, but its log has more. */
  async #newestImage(): Promise<ClusterImage> {
    const { image, logEndImage, describe } = this.#node;
    const isBehind = !this.#node.quorum.own().hasLiveLeader && image.endOffset < describe().highWatermark;
    return isBehind ? await logEndImage.read().catch(() => image) : image;
  }

  /** Uses a method that older versions have too. */
  async #unreachedVoters(): Promise<NodeReport['unreachedVoters']> {
    const { nodeId, voters } = this.#node.describe();
    const others = voters.filter(({ id, address }) => id !== nodeId && address !== '');
    const calls = others.map(({ address }) =>
      callPeer(this.#ports, address, methods.Figures.Node, { topics: [] }, VOTER_TIMEOUT_MS),
    );
    const results = await Promise.all(calls);
    const isReached = (id: number, { error, response }: (typeof results)[number]) =>
      response?.nodeId === id || error?.kind === 'unimplemented';
    return others
      .filter(({ id }, index) => !isReached(id, results[index]!))
      .map(({ id, address }) => ({ id, address }));
  }

  async #details(): Promise<NodeDetails> {
    const { configuration, disk, processDetails } = this.#node;
    const [space, ofProcess] = await Promise.all([disk(), processDetails?.().catch(() => undefined)]);
    return { ...ofProcess, settings: shownSettings(configuration), disk: space ?? null };
  }
}

/** Kafka's sample file names the node itself as its seed, by a loopback name. */
function isOwn(seed: string, peerAddress: string): boolean {
  const [, host = '', port] = /^\[?(.*?)\]?(:\d+)$/.exec(seed) ?? [];
  return seed === peerAddress || (isLoopback(host) && peerAddress.endsWith(port!));
}
