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
import { distinguishedName, type PrincipalMapping, principalMapping, TlsFault } from '@moldau/security/tls';
import { noteIdentity } from '../net/socket-identity.ts';
import { type Changed, ListenerKeys } from './listener-keys.ts';
import { TurnedAway } from './turn-away.ts';

export interface TlsListenerOptions {
  readonly configuration: Configuration;
  /** Of the listener whose settings count. */
  readonly name: string;
  readonly protocol: SecurityProtocol;
  readonly port: 'client' | 'peer' | 'http';
}

type Handshake = PromiseWithResolvers<TLSSocket>;

/** The server's side of TLS on one port. */
export class TlsListener {
  readonly keys: ListenerKeys;
  readonly #options: TlsListenerOptions;
  readonly #clientAuth: 'required' | 'requested' | 'none';
  readonly #mapping: PrincipalMapping;
  /** By the connection under it. */
  readonly #handshakes = new WeakMap<Socket, Handshake>();
  #server: Server;

  /** Throws a TlsFault. */
  constructor(options: TlsListenerOptions) {
    const { configuration, name } = options;
    this.#options = options;
    this.keys = new ListenerKeys(configuration, name);
    this.#clientAuth = clientAuthOf(options);
    if (this.#clientAuth !== 'none' && this.keys.context.truststore === undefined)
      throw new TlsFault(
        `the ${options.port} port of ${name} asks for certificates, and any public authority could make them`,
        'set ssl.truststore.location to your own',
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

  /** Undefined: no rule matches its subject. A node needs a name, or it would share its principal with clients. */
  identityOf({ raw }: X509Certificate): Identity | undefined {
    const name = this.#mapping(distinguishedName(raw));
    const isNameless = name === undefined || (name === '' && this.#options.port === 'peer');
    return isNameless ? undefined : { principal: `User:${name}`, roles: [] };
  }

  /** See ListenerKeys. A new server resumes no session of the old one, so an authority that is gone counts at once. */
  reload(changed: Changed): boolean {
    const isNew = this.keys.reload(changed);
    if (isNew) this.#server = this.#newServer();
    return isNew;
  }

  /** Rejects with a TurnedAway. */
  async accept(socket: Socket): Promise<TLSSocket> {
    const handshake: Handshake = Promise.withResolvers();
    this.#handshakes.set(socket, handshake);
    this.#server.emit('connection', socket);
    const secure = await handshake.promise;
    // `authorized` alone proves nobody: a session that is resumed without a certificate has it too.
    const certificate = secure.getPeerX509Certificate();
    if (certificate === undefined) {
      if (this.#clientAuth === 'required') throw new TurnedAway('showed no certificate');
      return secure;
    }
    if (!secure.authorized) throw new TurnedAway(untrusted(secure), secure);
    // Nothing is verified for a session that is resumed, and each one brings the ticket for the next.
    if (certificate.validToDate.getTime() < Date.now())
      throw new TurnedAway(untrusted({ authorizationError: 'CERT_HAS_EXPIRED' }), secure);
    if (this.#options.protocol !== 'SSL') return secure; // the login says who it is
    const identity = this.identityOf(certificate);
    if (identity === undefined && this.#options.port === 'peer' && distinguishedName(certificate.raw) === '')
      throw new TurnedAway('showed a certificate with an empty subject, and a node needs a common name', secure);
    if (identity === undefined)
      throw new TurnedAway(
        `is ${distinguishedName(certificate.raw).slice(0, 200) || 'an empty subject'}, which ssl.principal.mapping.rules makes no user`,
        secure,
      );
    noteIdentity(secure, identity);
    return secure;
  }

  /** It is never bound: the port hands it connections. It has no callback for server names, in which Node has had faults. */
  #newServer(): Server {
    const server = createServer({
      ...this.keys.context.options,
      ALPNProtocols: this.#options.port === 'http' ? ['http/1.1'] : ['h2'],
      requestCert: this.#clientAuth !== 'none',
      rejectUnauthorized: this.#clientAuth === 'required',
    });
    // A server drops `allowPartialTrustChain` on the way to its context.
    (
      server as { _sharedCreds?: { context: { setAllowPartialTrustChain?(): void } } }
    )._sharedCreds?.context.setAllowPartialTrustChain?.();
    const handshakeOf = (secure: TLSSocket) =>
      this.#handshakes.get((secure as TLSSocket & { _parent: Socket })._parent);
    server.on('secureConnection', (secure) => {
      secure.on('error', () => secure.destroy());
      secure.disableRenegotiation();
      handshakeOf(secure)?.resolve(secure);
    });
    server.on('tlsClientError', (error: Error & { reason?: string }, secure) => {
      const why =
        error.reason === undefined
          ? 'ended the TLS handshake: it may not trust the certificate of this node'
          : `failed the TLS handshake: ${error.reason}`;
      handshakeOf(secure)?.reject(new TurnedAway(secure.authorizationError ? untrusted(secure) : why));
    });
    return server;
  }
}

function untrusted({ authorizationError }: { readonly authorizationError: Error | string }): string {
  const mend = String(authorizationError).startsWith('CERT_')
    ? 'it needs a new one'
    : 'its authority is not in the truststore';
  return `showed a certificate that is not trusted (${authorizationError}): ${mend}`;
}

/** Those who log in, and the probes of the http port, have no certificate: the node's setting is not meant for them. */
function clientAuthOf({ configuration, name, protocol, port }: TlsListenerOptions): 'required' | 'requested' | 'none' {
  if (port === 'peer' && protocol === 'SSL') return 'required';
  const setting = listenerSettingName(configuration, 'ssl.client.auth', name);
  if (setting === 'ssl.client.auth' && (protocol !== 'SSL' || port === 'http')) return 'none';
  const word = listenerSetting(configuration, 'ssl.client.auth', name).toLowerCase() || 'none';
  if (word === 'required' || word === 'requested' || word === 'none') return word;
  throw new TlsFault(`${setting} is ${word}`, 'write required, requested or none');
}
