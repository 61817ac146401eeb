import type { Logger, Ports, Services, StreamAcceptor, Transport, Uuid } from '@moldau/core';
import { type ClusterImage, SAFEGUARDS_VERSION, supportedLevel } from '@moldau/metadata';
import { quorumIdOrigin } from '@moldau/raft';
import { historyPath, methods } from '@moldau/rpc';
import { partitionMethods, pathsOf } from '../peer-methods.ts';

/**
 * The peer methods by which one node changes another's state. Raft's are not among them, because its messages carry the
 * quorum id (R24). Nor is AssignNodeId, whose caller has no history yet.
 */
const guarded: ReadonlySet<string> = new Set(
  [...pathsOf(methods.Controller), ...partitionMethods].filter((path) => path !== methods.Controller.AssignNodeId.path),
);

/** Version 0.1.0 calls and serves these under their plain paths. */
const shareMethods: ReadonlySet<string> = new Set(pathsOf(methods.Shares));

const WARNINGS_MAX = 16;

/**
 * Separates a recovered cluster from the machines that it has given up (R32). They have the same cluster id, know the
 * survivors' addresses, and may run a version that has no quorum id. So the recovered cluster calls and serves the
 * guarded methods under paths that contain its quorum id. This changes nothing in a cluster that was never recovered.
 */
export class HistoryGuard {
  readonly #quorumId: Uuid | undefined;
  readonly #image: Pick<ClusterImage, 'brokers'>;

  constructor(quorumId: Uuid | undefined, image: Pick<ClusterImage, 'brokers'>) {
    this.#image = image;
    this.#quorumId = quorumId !== undefined && quorumIdOrigin(quorumId) === 'recovery' ? quorumId : undefined;
  }

  /** The quorum id, if a recovery began this history. */
  get recoveryId(): Uuid | undefined {
    return this.#quorumId;
  }

  /** Whether a Raft message with this quorum id comes from outside this recovered cluster. */
  excludes(quorumId: string): boolean {
    return this.#quorumId !== undefined && quorumId !== this.#quorumId;
  }

  transport(transport: Transport): Transport {
    const quorumId = this.#quorumId;
    if (quorumId === undefined) return transport;
    return {
      open: (address, path, traffic) =>
        transport.open(address, this.#guards(path) ? historyPath(path, quorumId) : path, traffic),
    };
  }

  /** Returns the ports for the roles of a node. */
  ports(ports: Ports): Ports {
    return this.#quorumId === undefined ? ports : { ...ports, transport: this.transport(ports.transport) };
  }

  services(services: Services, logger: Logger): Services {
    const quorumId = this.#quorumId;
    if (quorumId === undefined) return services;
    const warned = new Set<string>();
    const reject: StreamAcceptor = (stream, { address }) => {
      stream.cancel();
      const host = address.replace(/:\d+$/, '');
      if (warned.has(host) || warned.size >= WARNINGS_MAX) return;
      warned.add(host);
      logger.warn(
        `a node at ${host} has data from before the recovery, so it is rejected; stop it and empty its directory`,
      );
    };
    const served = new Map(services);
    for (const [path, accept] of services) {
      // No warning here: at the end of an upgrade, a broker of this cluster may use the plain path a moment longer.
      const duringUpgrade: StreamAcceptor = (stream, peer) =>
        this.#guards(path) ? stream.cancel() : accept(stream, peer);
      if (guarded.has(path))
        served.set(path, shareMethods.has(path) ? duringUpgrade : reject).set(historyPath(path, quorumId), accept);
    }
    return served;
  }

  #guards(path: string): boolean {
    if (!shareMethods.has(path)) return guarded.has(path);
    const brokers = [...this.#image.brokers.values()];
    return brokers.every(({ fenced, features }) => fenced || supportedLevel(features, SAFEGUARDS_VERSION) > 0);
  }
}
