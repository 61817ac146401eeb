import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { type Configuration, type Identity, InvalidSecuritySetting, Secret } from '@moldau/core';
import { distinguishedName, startTls, TlsFault } from '@moldau/security/tls';
import { identityOf } from '../net/socket-identity.ts';
import { LOGIN_PREFACE, PeerLogin } from './peer-login.ts';
import type { TlsListener } from './tls-listener.ts';
import { isTlsHello, peek, TurnedAway } from './turn-away.ts';

export interface PeerGuardOptions {
  readonly configuration: Configuration;
  readonly tls: TlsListener | undefined;
  readonly login: PeerLogin | undefined;
  /** Whether `login` uses the secret of this process, which no outside node can know. */
  readonly isAlone?: boolean;
  /** Called with the reason when authentication to another node fails. */
  readonly refused: (fault: TlsFault) => void;
}

const ALONE = 'this node takes no other until both have security.inter.broker.protocol and controller.quorum.voters';
const CLIENT_USE = '1.3.6.1.5.5.7.3.2';
const ANY_USE = '2.5.29.37.0';
let secretOfProcess: Secret | undefined;

/** For a cluster that runs entirely in this process. Its nodes share a random secret that no other process knows. */
export function loginOfProcess(): PeerLogin {
  secretOfProcess ??= new Secret(randomBytes(32).toString('base64url'));
  return new PeerLogin({ user: 'node', password: secretOfProcess }, new Map());
}

/** Authenticates nodes to each other by mTLS, SASL or both (W13). Authentication applies to the whole connection. */
export class PeerGuard {
  readonly isMigrating: boolean;
  readonly #options: PeerGuardOptions;
  readonly #principals: ReadonlySet<string>;

  /** Throws an InvalidSecuritySetting where this node would refuse itself. */
  constructor(options: PeerGuardOptions) {
    const { configuration, tls, login } = options;
    this.#options = options;
    this.isMigrating = configuration['peer.security.migration'];
    const own = login?.principal ?? principalOfCertificate(tls!);
    const named = configuration['peer.principals'] ?? `${configuration['super.users'] ?? ''}`;
    const principals = named.split(';').flatMap((principal) => principal.trim() || []);
    if (configuration['peer.principals'] !== null && !principals.includes(own))
      throw new InvalidSecuritySetting(
        `peer.principals lacks this node, which is ${own}`,
        'add it, behind a semicolon',
      );
    this.#principals = new Set([own, ...principals]);
  }

  /** Authenticates an incoming connection and returns the socket to serve. Rejects with a ConnectionRejected. */
  readonly accept = async (accepted: Socket): Promise<Socket> => {
    const { tls, login } = this.#options;
    const first = await peek(accepted);
    if (!(tls ? isTlsHello(first) : isLogin(first))) {
      if (this.isMigrating) return accepted;
      const unproven = `does not prove itself by ${tls ? 'TLS' : 'a login'}, as nodes have to on the peer port`;
      throw new TurnedAway(this.#options.isAlone ? `${unproven}; ${ALONE}` : unproven, accepted);
    }
    const socket = (await tls?.accept(accepted)) ?? accepted;
    if (login === undefined) {
      const why = this.#judge(identityOf(socket));
      if (why !== undefined) throw new TurnedAway(why, socket);
    } else if (isLogin(await peek(socket))) await login.accept(socket, (identity) => this.#judge(identity));
    else throw new TurnedAway('does not log in, as nodes have to on the peer port', socket);
    return socket;
  };

  /**
   * Authenticates an outgoing connection. With `peer.security.migration` it falls back to plaintext if the other node
   * is not secured yet.
   */
  readonly secure = async (dialed: Socket, address: string): Promise<Socket> => {
    const there = { host: dialed.remoteAddress!, port: dialed.remotePort!, noDelay: true };
    try {
      return await this.#prove(dialed, address);
    } catch (error) {
      if (!this.isMigrating || error instanceof TlsFault) throw error;
      const plain = connect(there).on('error', () => {});
      await once(plain, 'connect');
      dialed.destroy();
      return plain;
    }
  };

  async #prove(dialed: Socket, address: string): Promise<Socket> {
    const { tls, login, refused } = this.#options;
    const dialing = tls && { context: tls.keys.context, own: tls.keys.certificate.raw, onRejected: refused };
    const socket = dialing === undefined ? dialed : await startTls(dialed, address, dialing);
    await login?.logIn(socket, address).catch((error) => {
      if (error instanceof TlsFault) refused(error);
      throw error;
    });
    return socket;
  }

  /** Returns the reason if the principal is not a node. No ACL can make it one. */
  #judge(identity: Identity | undefined): string | undefined {
    if (identity !== undefined && this.#principals.has(identity.principal)) return undefined;
    return `is ${identity?.principal ?? 'nobody'}, not in peer.principals`;
  }
}

function isLogin(first: Buffer): boolean {
  return first.toString('latin1') === LOGIN_PREFACE;
}

function principalOfCertificate(tls: TlsListener): string {
  const { certificate, context } = tls.keys;
  const uses: readonly string[] | undefined = certificate.keyUsage;
  if (uses?.some((use) => use === CLIENT_USE || use === ANY_USE) === false)
    throw new InvalidSecuritySetting(
      `${context.keystore?.where} is for servers only, and nodes show it to each other as clients too`,
      'get one with the extended key usages serverAuth and clientAuth, or let nodes log in by SASL_SSL',
    );
  const identity = tls.identityOf(certificate);
  if (identity !== undefined) return identity.principal;
  if (distinguishedName(certificate.raw) === '')
    throw new InvalidSecuritySetting(
      `the certificate in ${context.keystore?.where} has an empty subject, and nodes identify each other by it`,
      'get one with a common name; in cert-manager, set commonName',
    );
  throw new InvalidSecuritySetting(
    "ssl.principal.mapping.rules makes no user of this node's certificate",
    'end the rules with DEFAULT',
  );
}
