import type { X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import { createServer, type Server, type TLSSocket } from 'node:tls';
import {
  type Configuration,
  type Identity,
  listenerSetting,
  listenerSettingName,
  type SecurityProtocol,
} from '@moldau/core';
import {
  distinguishedName,
  type PrincipalMapping,
  principalMapping,
  releaseAlpnOption,
  TlsFault,
} from '@moldau/security/tls';
import type { DynamicSetting } from '../../settings-check.ts';
import { setIdentity } from '../net/socket-identity.ts';
import { ListenerKeys } from './listener-keys.ts';
import { ConnectionRejected } from './reject-connection.ts';

export interface TlsListenerOptions {
  readonly configuration: Configuration;
  /** The listener whose settings apply. */
  readonly name: string;
  readonly protocol: SecurityProtocol;
  readonly port: 'client' | 'peer' | 'http';
  /** The dynamic settings with which it starts. */
  readonly dynamic: DynamicSetting;
}

type Handshake = PromiseWithResolvers<TLSSocket>;

/** The server side of TLS on one port. */
export class TlsListener {
  readonly keys: ListenerKeys;
  readonly #options: TlsListenerOptions;
  readonly #clientAuth: 'required' | 'requested' | 'none';
  readonly #mapping: PrincipalMapping;
  /** Keyed by the underlying TCP socket. */
  readonly #handshakes = new WeakMap<Socket, Handshake>();
  #server: Server;

  /** Throws a TlsFault if the settings or keys cannot be used. */
  constructor(options: TlsListenerOptions) {
    const { configuration, name } = options;
    this.#options = options;
    this.keys = new ListenerKeys(configuration, name, options.dynamic);
    this.#clientAuth = clientAuthOf(options);
    if (this.#clientAuth !== 'none' && this.keys.context.truststore === undefined)
      throw new TlsFault(
        `the ${options.port} port of ${name} requests client certificates but has no truststore, so it would trust every public CA`,
        'set ssl.truststore.location to a file with your CA certificates',
      );
    const mapping = principalMapping(listenerSetting(configuration, 'ssl.principal.mapping.rules', name));
    if ('error' in mapping)
      throw new TlsFault(
        `${listenerSettingName(configuration, 'ssl.principal.mapping.rules', name)}: ${mapping.error}`,
        'write rules such as RULE:^CN=(.*?),.*$/$1/L,DEFAULT',
      );
    this.#mapping = mapping;
    this.#server = this.#newServer();
  }

  /**
   * Returns undefined if no mapping rule matches the subject. A node needs a nonempty name, or it would share its
   * principal with clients.
   */
  identityOf({ raw }: X509Certificate): Identity | undefined {
    const name = this.#mapping(distinguishedName(raw));
    const isNameless = name === undefined || (name === '' && this.#options.port === 'peer');
    return isNameless ? undefined : { principal: `User:${name}`, roles: [] };
  }

  /**
   * Reloads the keys, and returns whether they changed. A new server then replaces the old one and resumes none of its
   * TLS sessions, so removing a CA takes effect at once.
   */
  reload(dynamic: DynamicSetting): boolean {
    const isNew = this.keys.reload(dynamic);
    if (isNew) this.#server = this.#newServer();
    return isNew;
  }

  /** Performs the handshake. Rejects with a ConnectionRejected. */
  async accept(socket: Socket): Promise<TLSSocket> {
    const handshake: Handshake = Promise.withResolvers();
    this.#handshakes.set(socket, handshake);
    this.#server.emit('connection', socket);
    const secure = await handshake.promise;
    // `authorized` alone is not enough: it is also true for a session that was resumed without a certificate.
    const certificate = secure.getPeerX509Certificate();
    if (certificate === undefined) {
      if (this.#clientAuth === 'required') throw new ConnectionRejected('presented no certificate');
      return secure;
    }
    if (!secure.authorized) throw new ConnectionRejected(untrusted(secure), secure);
    // TLS does not verify the certificate of a resumed session again, and a client can keep resuming. So check the
    // expiry here.
    if (certificate.validToDate.getTime() < Date.now())
      throw new ConnectionRejected(untrusted({ authorizationError: 'CERT_HAS_EXPIRED' }), secure);
    if (this.#options.protocol !== 'SSL') return secure; // SASL determines the principal
    const identity = this.identityOf(certificate);
    if (identity === undefined && this.#options.port === 'peer' && distinguishedName(certificate.raw) === '')
      throw new ConnectionRejected(
        'presented a certificate with an empty subject, and a node needs a common name',
        secure,
      );
    if (identity === undefined)
      throw new ConnectionRejected(
        `presented a certificate for ${distinguishedName(certificate.raw).slice(0, 200) || 'an empty subject'}, which no rule of ssl.principal.mapping.rules matches`,
        secure,
      );
    setIdentity(secure, identity);
    return secure;
  }

  /**
   * The server never listens: the port passes connections to it. It has no SNI callback, because Node's handling of
   * that callback has had bugs.
   */
  #newServer(): Server {
    const server = createServer({
      ...this.keys.context.options,
      ALPNProtocols: this.#options.port === 'http' ? ['http/1.1'] : ['h2'],
      requestCert: this.#clientAuth !== 'none',
      rejectUnauthorized: this.#clientAuth === 'required',
    });
    // A TLS server does not pass `allowPartialTrustChain` on to its context.
    (
      server as { _sharedCreds?: { context: { setAllowPartialTrustChain?(): void } } }
    )._sharedCreds?.context.setAllowPartialTrustChain?.();
    const handshakeOf = (secure: TLSSocket) =>
      this.#handshakes.get((secure as TLSSocket & { _parent: Socket })._parent);
    server.on('secureConnection', (secure) => {
      secure.on('error', () => secure.destroy());
      secure.disableRenegotiation();
      releaseAlpnOption(secure);
      handshakeOf(secure)?.resolve(secure);
    });
    server.on('tlsClientError', (error: Error & { reason?: string }, secure) => {
      const why =
        error.reason === undefined
          ? 'ended the TLS handshake: it may not trust the certificate of this node'
          : `failed the TLS handshake: ${error.reason}`;
      handshakeOf(secure)?.reject(new ConnectionRejected(secure.authorizationError ? untrusted(secure) : why));
    });
    return server;
  }
}

function untrusted({ authorizationError }: { readonly authorizationError: Error | string }): string {
  const remedy = String(authorizationError).startsWith('CERT_')
    ? 'the client needs a new certificate'
    : 'its CA is not in the truststore';
  return `presented a certificate that is not trusted (${authorizationError}): ${remedy}`;
}

/**
 * SASL clients and HTTP health checks have no certificate, so the node-wide `ssl.client.auth` does not apply to them.
 */
function clientAuthOf({ configuration, name, protocol, port }: TlsListenerOptions): 'required' | 'requested' | 'none' {
  if (port === 'peer' && protocol === 'SSL') return 'required';
  const setting = listenerSettingName(configuration, 'ssl.client.auth', name);
  if (setting === 'ssl.client.auth' && (protocol !== 'SSL' || port === 'http')) return 'none';
  const word = listenerSetting(configuration, 'ssl.client.auth', name).toLowerCase() || 'none';
  if (word === 'required' || word === 'requested' || word === 'none') return word;
  throw new TlsFault(`${setting} is ${word}`, 'write required, requested or none');
}
