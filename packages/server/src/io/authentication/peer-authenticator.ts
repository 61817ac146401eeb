import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { type Configuration, type Identity, InvalidSecuritySetting, Secret } from '@moldau/core';
import { distinguishedName, startTls, TlsFault } from '@moldau/security/tls';
import { identityOf } from '../net/socket-identity.ts';
import { PeerSasl, SASL_PREFACE } from './peer-sasl.ts';
import { ConnectionRejected, isTlsHello, peek } from './reject-connection.ts';
import type { TlsListener } from './tls-listener.ts';

export interface PeerAuthenticatorOptions {
  readonly configuration: Configuration;
  readonly tls: TlsListener | undefined;
  readonly sasl: PeerSasl | undefined;
  /** True if the whole cluster runs in this process. `sasl` then uses a random secret that no outside node can know. */
  readonly isAlone?: boolean;
  /** Called with the reason when authentication to another node fails. */
  readonly onFailure: (fault: TlsFault) => void;
}

const ALONE =
  'this node accepts no other node until both have security.inter.broker.protocol and controller.quorum.voters';
const CLIENT_USE = '1.3.6.1.5.5.7.3.2';
const ANY_USE = '2.5.29.37.0';
let processSecret: Secret | undefined;

/** For a cluster that runs entirely in this process. Its nodes share a random secret that no other process knows. */
export function processLocalSasl(): PeerSasl {
  processSecret ??= new Secret(randomBytes(32).toString('base64url'));
  return new PeerSasl({ user: 'node', password: processSecret }, new Map());
}

/** Authenticates nodes to each other by mTLS, SASL or both (W13). Authentication applies to the whole connection. */
export class PeerAuthenticator {
  readonly isMigrating: boolean;
  readonly #options: PeerAuthenticatorOptions;
  readonly #principals: ReadonlySet<string>;

  /** Throws if this node would not accept its own principal. */
  constructor(options: PeerAuthenticatorOptions) {
    const { configuration, tls, sasl } = options;
    this.#options = options;
    this.isMigrating = configuration['peer.security.migration'];
    const own = sasl?.principal ?? principalOfCertificate(tls!);
    const named = configuration['peer.principals'] ?? `${configuration['super.users'] ?? ''}`;
    const principals = named.split(';').flatMap((principal) => principal.trim() || []);
    if (configuration['peer.principals'] !== null && !principals.includes(own))
      throw new InvalidSecuritySetting(
        `peer.principals does not include this node's principal, ${own}`,
        'add it to the list, which is separated by semicolons',
      );
    this.#principals = new Set([own, ...principals]);
  }

  /** Authenticates an incoming connection and returns the socket to serve. Rejects with a ConnectionRejected. */
  readonly accept = async (accepted: Socket): Promise<Socket> => {
    const { tls, sasl } = this.#options;
    const first = await peek(accepted);
    if (!(tls ? isTlsHello(first) : isSaslPreface(first))) {
      if (this.isMigrating) return accepted;
      // The TLS wording is released, and test/released matches it.
      const failure = tls ? 'does not prove itself by TLS' : 'did not authenticate with SASL';
      const reason = `${failure}, which the peer port requires`;
      throw new ConnectionRejected(this.#options.isAlone ? `${reason}; ${ALONE}` : reason, accepted);
    }
    const socket = (await tls?.accept(accepted)) ?? accepted;
    if (sasl === undefined) {
      const why = this.#checkPrincipal(identityOf(socket));
      if (why !== undefined) throw new ConnectionRejected(why, socket);
    } else if (isSaslPreface(await peek(socket)))
      await sasl.accept(socket, (identity) => this.#checkPrincipal(identity));
    else throw new ConnectionRejected('did not authenticate with SASL, which the peer port requires', socket);
    return socket;
  };

  /**
   * Authenticates an outgoing connection. With `peer.security.migration` it falls back to plaintext if the other node
   * is not secured yet.
   */
  readonly secure = async (dialed: Socket, address: string): Promise<Socket> => {
    const there = { host: dialed.remoteAddress!, port: dialed.remotePort!, noDelay: true };
    try {
      return await this.#authenticate(dialed, address);
    } catch (error) {
      if (!this.isMigrating || error instanceof TlsFault) throw error;
      const plain = connect(there).on('error', () => {});
      await once(plain, 'connect');
      dialed.destroy();
      return plain;
    }
  };

  async #authenticate(dialed: Socket, address: string): Promise<Socket> {
    const { tls, sasl, onFailure } = this.#options;
    const dialing = tls && { context: tls.keys.context, own: tls.keys.certificate.raw, onRejected: onFailure };
    const socket = dialing === undefined ? dialed : await startTls(dialed, address, dialing);
    await sasl?.authenticate(socket, address).catch((error) => {
      if (error instanceof TlsFault) onFailure(error);
      throw error;
    });
    return socket;
  }

  /** Returns the reason if the principal is not a node. ACLs have no influence on this check. */
  #checkPrincipal(identity: Identity | undefined): string | undefined {
    if (identity !== undefined && this.#principals.has(identity.principal)) return undefined;
    return `is ${identity?.principal ?? 'unauthenticated'}, not in peer.principals`;
  }
}

function isSaslPreface(first: Buffer): boolean {
  return first.toString('latin1') === SASL_PREFACE;
}

function principalOfCertificate(tls: TlsListener): string {
  const { certificate, context } = tls.keys;
  const uses: readonly string[] | undefined = certificate.keyUsage;
  if (uses?.some((use) => use === CLIENT_USE || use === ANY_USE) === false)
    throw new InvalidSecuritySetting(
      `${context.keystore?.where} holds a certificate for servers only, but nodes also present it to each other as clients`,
      'get one with the extended key usages serverAuth and clientAuth, or use SASL_SSL between nodes',
    );
  const identity = tls.identityOf(certificate);
  if (identity !== undefined) return identity.principal;
  if (distinguishedName(certificate.raw) === '')
    throw new InvalidSecuritySetting(
      `the certificate in ${context.keystore?.where} has an empty subject, and nodes identify each other by it`,
      'get one with a common name; in cert-manager, set commonName',
    );
  throw new InvalidSecuritySetting(
    "ssl.principal.mapping.rules has no rule that matches this node's certificate",
    'end the rules with DEFAULT',
  );
}
