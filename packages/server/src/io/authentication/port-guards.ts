import type { Socket } from 'node:net';
import {
  type Configuration,
  hasSasl,
  hasTls,
  InvalidSecuritySetting,
  isLoopback,
  type Logger,
  type Metrics,
} from '@moldau/core';
import type { Secure } from '@moldau/rpc/grpc';
import { HANDSHAKE_MS, TlsFault } from '@moldau/security/tls';
import type { Listeners, PeerSecurity } from '../../listeners.ts';
import { oldNodeWarning } from '../../port-security.ts';
import type { Port } from '../net/port.ts';
import type { Changed } from './listener-keys.ts';
import { nodeLogin } from './node-login.ts';
import { loginOfProcess, PeerGuard } from './peer-guard.ts';
import type { SecurityTimeouts } from './security-timeouts.ts';
import { TlsListener, type TlsListenerOptions } from './tls-listener.ts';
import { isTlsHello, peek, TurnedAway, turnAway } from './turn-away.ts';

export interface PortGuardsOptions {
  readonly configuration: Configuration;
  readonly listeners: Listeners;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Whether all nodes of the cluster run in this process. */
  readonly isWholeCluster: boolean;
  readonly timeouts: SecurityTimeouts;
}

type Served = Pick<Port, 'serve' | 'close'>;

const LOOK_MS = 10_000;
/** A warning is logged once in this interval, because rejected clients keep retrying. */
const QUIET_MS = 60_000;
const LINES_MAX = 200;

/** Adds TLS and peer authentication to the ports of a node. A node without security never loads this module. */
export class PortGuards {
  /** Authenticates outgoing connections to other nodes. */
  readonly secure: Secure;
  readonly #options: PortGuardsOptions;
  /** Keyed by listener name. */
  readonly #tls = new Map<string, TlsListener>();
  readonly #peers: PeerGuard;
  readonly #said = new Set<string>();
  readonly #timers: NodeJS.Timeout[];
  #changed: Changed = () => undefined;

  /** Reads keys and certificates. Throws an InvalidSecuritySetting for whatever cannot be honoured (W12). */
  constructor(options: PortGuardsOptions) {
    const { clients, httpProtocol } = options.listeners;
    this.#options = options;
    const taken = clients.find(({ name }) => name === 'HTTP' || name === 'PEER');
    if (taken)
      throw new InvalidSecuritySetting(
        `listeners: ${taken.name} is the name of another port`,
        'give the listener another',
      );
    for (const listener of clients) this.#openTls(listener.name, listener, 'client');
    this.#openTls('HTTP', { name: 'HTTP', protocol: httpProtocol }, 'http');
    this.#peers = this.#peerGuard();
    this.secure = this.#peers.secure;
    this.#say(oldNodeWarning(process.versions.node));
    this.#remind();
    this.#timers = [
      setInterval(() => this.look(), options.timeouts.certificatePollMs ?? LOOK_MS).unref(),
      setInterval(() => this.#forget(), QUIET_MS).unref(),
    ];
  }

  get hasCertificates(): boolean {
    return this.#tls.size > 0;
  }

  /** Wraps a port so that it terminates TLS, if the listener uses TLS. The HTTP port has the name `HTTP`. */
  listener(name: string, port: Served): Served {
    const tls = this.#tls.get(name);
    if (tls === undefined) return port;
    const mend = name === 'HTTP' ? 'use https' : 'set security.protocol to SSL or SASL_SSL';
    return this.#guarded(port, name, async (socket) => {
      if (isTlsHello(await peek(socket))) return tls.accept(socket);
      throw new TurnedAway(`speaks plain text, and listener ${name} has TLS: ${mend}`, socket);
    });
  }

  /** Wraps the peer port so that it serves only authenticated nodes. */
  peers(port: Served): Served {
    return this.#guarded(port, 'PEER', this.#peers.accept);
  }

  /** Applies dynamic settings from now on. */
  follow(changed: Changed): void {
    this.#changed = changed;
    this.look();
  }

  /**
   * Reloads the certificates whose files or settings have changed, or all of them with `force`. Open connections are
   * not affected.
   */
  async look({ isAsked = false } = {}): Promise<void> {
    const { logger } = this.#options;
    for (const [listener, tls] of this.#tls) {
      if (!(await tls.keys.haveChanged(this.#changed)) && !isAsked) continue;
      try {
        if (tls.reload(this.#changed))
          logger.info('certificates loaded anew', { listener, expires: tls.keys.certificate.validTo });
      } catch (error) {
        logger.error(`listener ${listener} keeps its certificates: ${(error as Error).message}`);
      }
    }
  }

  close(): void {
    for (const timer of this.#timers) clearInterval(timer);
  }

  #openTls(
    listener: string,
    { name, protocol }: PeerSecurity,
    port: TlsListenerOptions['port'],
  ): TlsListener | undefined {
    if (!hasTls(protocol)) return undefined;
    const { configuration, metrics } = this.#options;
    try {
      const tls = new TlsListener({ configuration, name, protocol, port });
      const { keys } = tls;
      const { where, isReadByOthers } = keys.context.keystore!;
      const secondsLeft = () => Math.round((keys.certificate.validToDate.getTime() - Date.now()) / 1000);
      if (secondsLeft() < 0)
        throw new InvalidSecuritySetting(
          `the certificate in ${where} expired on ${keys.certificate.validTo}, so nobody would trust this node`,
          'put a new one there; in a cluster of moldau up, moldau secure --renew does that',
        );
      metrics.gauge('tls_certificate_expires_seconds', secondsLeft, { listener });
      if (isReadByOthers) this.#say(`every user of this machine can read ${where}; chmod o-r it`);
      if (port === 'peer' && !keys.context.checksHost)
        this.#say(
          'ssl.endpoint.identification.algorithm is empty: whoever has a trusted certificate can pose as a node',
        );
      this.#tls.set(listener, tls);
      return tls;
    } catch (error) {
      throw error instanceof TlsFault ? new InvalidSecuritySetting(error.what, error.hint) : error;
    }
  }

  #peerGuard(): PeerGuard {
    const { configuration, listeners, isWholeCluster } = this.#options;
    const { peerSecurity, peer } = listeners;
    const refused = ({ message }: TlsFault) => this.#say(`no connection to another node: ${message}`);
    if (peerSecurity.protocol !== 'PLAINTEXT') {
      const login = hasSasl(peerSecurity.protocol) ? nodeLogin(configuration, peerSecurity.name) : undefined;
      return new PeerGuard({ configuration, tls: this.#openTls('PEER', peerSecurity, 'peer'), login, refused });
    }
    if (isWholeCluster && isLoopback(peer.host))
      return new PeerGuard({ configuration, tls: undefined, login: loginOfProcess(), isAlone: true, refused });
    throw new InvalidSecuritySetting(
      'a listener has TLS or a login, and the peer port would let everybody read and change all',
      'set security.inter.broker.protocol to SSL, SASL_SSL or SASL_PLAINTEXT',
    );
  }

  #guarded(port: Served, listener: string, admit: (socket: Socket) => Promise<Socket>): Served {
    const guard = (socket: Socket, accept: (socket: Socket) => void) => {
      const who = `${listener === 'PEER' ? 'peer' : 'client'} ${socket.remoteAddress?.replace('::ffff:', '')}`;
      // The deadline also closes a rejected connection that stays open after it has received the reason.
      const deadline = setTimeout(() => socket.destroy(), this.#options.timeouts.handshakeMs ?? HANDSHAKE_MS);
      socket.once('close', () => clearTimeout(deadline));
      const admitted = (secured: Socket) => {
        clearTimeout(deadline);
        if (!secured.destroyed) accept(secured);
      };
      admit(socket).then(admitted, (error: Error) => {
        this.#options.metrics.count('handshakes_refused', 1, { listener });
        this.#say(`${who} ${error.message}; connection closed`);
        if (error instanceof TurnedAway && error.socket !== undefined)
          turnAway(error.socket, `${who} ${error.message}`);
        else socket.destroySoon();
      });
    };
    return { close: () => port.close(), serve: (accept) => port.serve((socket) => guard(socket, accept)) };
  }

  #say(line: string | undefined): void {
    if (line === undefined || this.#said.has(line) || this.#said.size >= LINES_MAX) return;
    this.#said.add(line);
    this.#options.logger.warn(line);
  }

  #forget(): void {
    this.#said.clear();
    this.#remind();
  }

  #remind(): void {
    if (this.#peers.isMigrating)
      this.#say(
        'peer.security.migration lets everybody use the peer port; take it out when all nodes prove themselves',
      );
  }
}
