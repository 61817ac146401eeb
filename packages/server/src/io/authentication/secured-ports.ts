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
import type { CertificateReport } from '@moldau/operations';
import type { Secure } from '@moldau/rpc/grpc';
import { HANDSHAKE_MS, TlsFault } from '@moldau/security/tls';
import type { Listeners, PeerSecurity } from '../../listeners.ts';
import { oldNodeWarning } from '../../port-security.ts';
import type { DynamicSetting, NodeKeys } from '../../settings-check.ts';
import type { Port } from '../net/port.ts';
import { withTruststoreOf } from './listener-keys.ts';
import { PeerAuthenticator, processLocalSasl } from './peer-authenticator.ts';
import { peerSaslFromJaas } from './peer-sasl-configuration.ts';
import { ConnectionRejected, isTlsHello, peek, sendRejection } from './reject-connection.ts';
import type { SecurityTimeouts } from './security-timeouts.ts';
import { TlsListener, type TlsListenerOptions } from './tls-listener.ts';

export interface SecuredPortsOptions {
  readonly configuration: Configuration;
  readonly listeners: Listeners;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Whether all nodes of the cluster run in this process. */
  readonly isWholeCluster: boolean;
  readonly timeouts: SecurityTimeouts;
  /** The dynamic keystore and truststore settings that the node had applied when it stopped. */
  readonly applied: Readonly<Record<string, string>>;
}

type ServedPort = Pick<Port, 'serve' | 'close'>;

const POLL_MS = 10_000;
/** A warning is logged once in this interval, because rejected clients keep retrying. */
const QUIET_MS = 60_000;
const WARNINGS_MAX = 200;

/** Adds TLS and peer authentication to the ports of a node. A node without security never loads this module. */
export class SecuredPorts implements NodeKeys {
  /** Authenticates outgoing connections to other nodes. */
  readonly secure: Secure;
  readonly keys: NodeKeys = this;
  readonly #options: SecuredPortsOptions;
  /** Why the last reload failed, by listener name. */
  readonly #failedReloads = new Map<string, string>();
  /** Keyed by listener name. */
  readonly #tls = new Map<string, TlsListener>();
  readonly #peers: PeerAuthenticator;
  readonly #warned = new Set<string>();
  readonly #timers: NodeJS.Timeout[];
  #dynamic: DynamicSetting = (name) => this.#options.applied[name];
  #onReloaded: ((applied: Record<string, string>) => void) | undefined;

  /** Loads the keys and certificates. Throws if a security setting cannot be honored (W12). */
  constructor(options: SecuredPortsOptions) {
    const { clients, httpProtocol } = options.listeners;
    this.#options = options;
    const taken = clients.find(({ name }) => name === 'HTTP' || name === 'PEER');
    if (taken)
      throw new InvalidSecuritySetting(`listeners: ${taken.name} is the name of another port`, 'rename the listener');
    for (const listener of clients) this.#openTls(listener.name, listener, 'client');
    this.#openTls('HTTP', { name: 'HTTP', protocol: httpProtocol }, 'http');
    this.#peers = this.#peerAuthenticator();
    this.secure = this.#peers.secure;
    this.#warnOnce(oldNodeWarning(process.versions.node));
    this.#warnIfMigrating();
    this.#timers = [
      setInterval(() => this.reload(), options.timeouts.certificatePollMs ?? POLL_MS).unref(),
      setInterval(() => this.#resetWarnings(), QUIET_MS).unref(),
    ];
  }

  get hasCertificates(): boolean {
    return this.#tls.size > 0;
  }

  /** Wraps a port so that it terminates TLS, if the listener uses TLS. The HTTP port has the name `HTTP`. */
  listener(name: string, port: ServedPort): ServedPort {
    const tls = this.#tls.get(name);
    if (tls === undefined) return port;
    const remedy = name === 'HTTP' ? 'use https' : 'set security.protocol to SSL or SASL_SSL';
    return this.#secured(port, name, async (socket) => {
      if (isTlsHello(await peek(socket))) return tls.accept(socket);
      throw new ConnectionRejected(`sent plaintext, but listener ${name} requires TLS: ${remedy}`, socket);
    });
  }

  /** Wraps the peer port so that it serves only authenticated nodes. */
  peers(port: ServedPort): ServedPort {
    return this.#secured(port, 'PEER', this.#peers.accept);
  }

  certificates(): CertificateReport[] {
    return Array.from(this.#tls, ([listener, { keys }]) => ({
      listener,
      endMs: keys.certificate.validToDate.getTime(),
      reloadFault: this.#failedReloads.get(listener) ?? null,
    }));
  }

  authorities(listener: string): string[] {
    const trusted = String(this.#tls.get(listener)?.keys.context.options.ca ?? '');
    return trusted.match(/-----BEGIN[^-]+-----[^-]+/g) ?? [];
  }

  uses(name: string): boolean {
    return this.#tls.values().some(({ keys }) => keys.uses(name));
  }

  faultOf(dynamic: DynamicSetting, changed: readonly string[]): string | undefined {
    try {
      for (const { keys } of this.#tls.values()) if (changed.some((name) => keys.uses(name))) keys.replacement(dynamic);
      return undefined;
    } catch (error) {
      return (error as Error).message;
    }
  }

  /** Applies dynamic settings from now on. After each reload, `onReloaded` gets those that are in use. */
  follow(dynamic: DynamicSetting, onReloaded: (applied: Record<string, string>) => void): void {
    this.#dynamic = dynamic;
    this.#onReloaded = onReloaded;
    this.reload();
  }

  /**
   * Reloads the certificates whose files or settings have changed, or all of them with `force`. Open connections are
   * not affected.
   */
  async reload({ force = false } = {}): Promise<void> {
    const { logger } = this.#options;
    for (const [listener, tls] of this.#tls) {
      const isNew = (await tls.keys.haveChanged(this.#dynamic)) || force;
      // A failed reload is repeated in silence, because its cause may pass, such as a lack of file descriptors.
      if (!this.#failedReloads.delete(listener) && !isNew) continue;
      const fault = this.#reloadListener(listener, tls, this.#dynamic);
      if (fault === undefined) continue;
      this.#failedReloads.set(listener, fault);
      if (isNew)
        logger.error(
          `listener ${listener}: reloading the TLS certificates failed, so the previous ones remain in use: ${fault}`,
        );
      // An unusable setting must not hold back a new truststore, or keep the files that are in use from being renewed.
      const { applied } = tls.keys;
      if (this.#reloadListener(listener, tls, withTruststoreOf(this.#dynamic, applied)) !== undefined)
        this.#reloadListener(listener, tls, (name) => applied[name]);
    }
    this.#onReloaded?.(Object.fromEntries(this.#tls.values().flatMap(({ keys }) => Object.entries(keys.applied))));
  }

  close(): void {
    this.#onReloaded = undefined;
    for (const timer of this.#timers) clearInterval(timer);
  }

  /** Returns why the reload failed, if it did. */
  #reloadListener(listener: string, tls: TlsListener, dynamic: DynamicSetting): string | undefined {
    try {
      if (tls.reload(dynamic))
        this.#options.logger.info('certificates reloaded', { listener, expires: tls.keys.certificate.validTo });
      return undefined;
    } catch (error) {
      return (error as Error).message;
    }
  }

  #openTls(
    listener: string,
    { name, protocol }: PeerSecurity,
    port: TlsListenerOptions['port'],
  ): TlsListener | undefined {
    if (!hasTls(protocol)) return undefined;
    const { configuration, metrics } = this.#options;
    try {
      const tls = new TlsListener({ configuration, name, protocol, port, dynamic: this.#dynamic });
      const { keys } = tls;
      const { where, isReadByOthers } = keys.context.keystore!;
      const secondsLeft = () => Math.round((keys.certificate.validToDate.getTime() - Date.now()) / 1000);
      if (secondsLeft() < 0)
        throw new InvalidSecuritySetting(
          `the certificate in ${where} expired on ${keys.certificate.validTo}, so clients and other nodes would reject it`,
          'replace it; in a cluster of moldau up, moldau secure --renew does that',
        );
      metrics.gauge('tls_certificate_expires_seconds', secondsLeft, { listener });
      if (isReadByOthers) this.#warnOnce(`every user of this machine can read ${where}; chmod o-r it`);
      if (port === 'peer' && !keys.context.checksHost)
        this.#warnOnce(
          'ssl.endpoint.identification.algorithm is empty: any holder of a trusted certificate can impersonate a node',
        );
      this.#tls.set(listener, tls);
      return tls;
    } catch (error) {
      throw error instanceof TlsFault ? new InvalidSecuritySetting(error.what, error.hint) : error;
    }
  }

  #peerAuthenticator(): PeerAuthenticator {
    const { configuration, listeners, isWholeCluster } = this.#options;
    const { peerSecurity, peer } = listeners;
    const onFailure = ({ message }: TlsFault) => this.#warnOnce(`cannot connect to another node: ${message}`);
    if (peerSecurity.protocol !== 'PLAINTEXT') {
      const sasl = hasSasl(peerSecurity.protocol) ? peerSaslFromJaas(configuration, peerSecurity.name) : undefined;
      return new PeerAuthenticator({
        configuration,
        tls: this.#openTls('PEER', peerSecurity, 'peer'),
        sasl,
        onFailure,
      });
    }
    if (isWholeCluster && isLoopback(peer.host))
      return new PeerAuthenticator({
        configuration,
        tls: undefined,
        sasl: processLocalSasl(),
        isAlone: true,
        onFailure,
      });
    throw new InvalidSecuritySetting(
      'a listener uses TLS or SASL, but the peer port is unauthenticated and would give full access to any client',
      'set security.inter.broker.protocol to SSL, SASL_SSL or SASL_PLAINTEXT',
    );
  }

  #secured(port: ServedPort, listener: string, admit: (socket: Socket) => Promise<Socket>): ServedPort {
    const authenticate = (socket: Socket, accept: (socket: Socket) => void) => {
      const remote = `${listener === 'PEER' ? 'peer' : 'client'} ${socket.remoteAddress?.replace('::ffff:', '')}`;
      // The deadline also closes a rejected connection that stays open after it has received the reason.
      const deadline = setTimeout(() => socket.destroy(), this.#options.timeouts.handshakeMs ?? HANDSHAKE_MS);
      socket.once('close', () => clearTimeout(deadline));
      const admitted = (secured: Socket) => {
        clearTimeout(deadline);
        if (!secured.destroyed) accept(secured);
      };
      admit(socket).then(admitted, (error: Error) => {
        this.#options.metrics.count('handshakes_refused', 1, { listener });
        this.#warnOnce(`${remote} ${error.message}; connection closed`);
        if (error instanceof ConnectionRejected && error.socket !== undefined)
          sendRejection(error.socket, `${remote} ${error.message}`);
        else socket.destroySoon();
      });
    };
    return { close: () => port.close(), serve: (accept) => port.serve((socket) => authenticate(socket, accept)) };
  }

  #warnOnce(line: string | undefined): void {
    if (line === undefined || this.#warned.has(line) || this.#warned.size >= WARNINGS_MAX) return;
    this.#warned.add(line);
    this.#options.logger.warn(line);
  }

  #resetWarnings(): void {
    this.#warned.clear();
    this.#warnIfMigrating();
  }

  #warnIfMigrating(): void {
    if (this.#peers.isMigrating)
      this.#warnOnce(
        'peer.security.migration allows unauthenticated connections to the peer port; remove it when all nodes authenticate',
      );
  }
}
