import { type Configuration, joinAddress, type Logger, noMetrics, StartRefused, type Transport } from '@moldau/core';
import { NetworkTransport } from '@moldau/rpc/grpc';
import { nodeListeners, wildcards } from '../../listeners.ts';
import { isSecured } from '../../port-security.ts';
import { openPortSecurity } from '../authentication/open-port-security.ts';
import { nodeDirectories } from '../disk/node-directories.ts';
import { storeRoute } from '../object-store/open-object-store.ts';
import { systemClock } from '../process/clock.ts';
import { systemRandom } from '../process/random.ts';
import { SystemTimers } from '../process/timers.ts';

/** Lets a process other than the node, such as a command, call peer ports with the node's certificate or password. */
export class PeerAccess {
  readonly clock = systemClock;
  readonly timers = new SystemTimers(systemClock);
  readonly random = systemRandom;
  readonly configuration: Configuration;
  /** The peer address of the node itself. */
  readonly address: string;
  readonly transport: Transport;
  readonly close: () => void;

  private constructor(configuration: Configuration, security: Awaited<ReturnType<typeof openPortSecurity>>) {
    const { peer, advertisedPeer } = nodeListeners(configuration);
    // A certificate names the advertised host. Without one the bound address is safer, because it is always routable.
    const { host, port } = security.hasCertificates ? advertisedPeer : peer;
    const local = wildcards.has(host) ? '127.0.0.1' : host;
    const transport = new NetworkTransport({ clock: this.clock, timers: this.timers, secure: security.secure });
    this.configuration = configuration;
    this.address = joinAddress(local, port);
    this.transport = transport;
    this.close = () => {
      transport.close();
      security.close();
    };
  }

  /** Throws StartRefused if the listeners or the security settings are invalid. It opens no port and writes nothing. */
  static async open(configuration: Configuration, logger: Logger): Promise<PeerAccess> {
    const listeners = nodeListeners(configuration);
    // Such a node authenticates to itself with a secret that only its process knows.
    if (isSecured(listeners) && listeners.peerSecurity.protocol === 'PLAINTEXT')
      throw new StartRefused(
        'the peer port of this secured node has no credentials, so it accepts only the node itself',
        'set security.inter.broker.protocol to SSL, SASL_SSL or SASL_PLAINTEXT, and restart the node',
      );
    // A command needs no object store, so this is a warning. The Job of the Helm chart fails an upgrade on its words.
    await storeRoute(configuration).catch((error: Error) =>
      logger.warn(`a node would not start with these settings: ${error.message}`),
    );
    // The command may run where the node's directories are not mounted.
    const home = await nodeDirectories(configuration).catch(() => undefined);
    const security = await openPortSecurity({ configuration, logger }, listeners, noMetrics, home?.directory);
    return new PeerAccess(configuration, security);
  }

  /** The node's own peer address, then those of the other nodes that its settings name. */
  get knownAddresses(): string[] {
    const voters = this.configuration['controller.quorum.voters'].map((voter) => voter.replace(/^\d+@/, ''));
    return [...new Set([this.address, ...voters, ...this.configuration['controller.quorum.bootstrap.servers']])];
  }

  [Symbol.dispose](): void {
    this.close();
  }
}
