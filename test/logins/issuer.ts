import { generateKeyPairSync, type KeyObject, sign } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

type Claims = Readonly<Record<string, unknown>>;

const ISSUER = 'https://issuer.example';
const AUDIENCE = 'moldau';

/** Signs tokens, and serves on this machine its keys at `/keys` and tokens at `/token`. */
export class Issuer implements AsyncDisposable {
  /** The claims that `/token` gives to each client id. */
  readonly clients = new Map<string, () => Claims>();
  /** How often `/token` has answered each client id. */
  readonly given = new Map<string, number>();
  keysAsked = 0;
  /** What `/keys` answers in place of the keys. */
  broken: { readonly status: number; readonly body: string } | undefined;
  readonly #server: Server;
  readonly #keys: { readonly kid: string; readonly publicKey: KeyObject; readonly privateKey: KeyObject }[] = [];

  private constructor() {
    this.rotate();
    this.#server = createServer(async (request, response) => {
      const { status, body } = await this.#answer(request);
      response.writeHead(status, { 'content-type': 'application/json', location: '/keys' }).end(body);
    });
  }

  static async start(): Promise<Issuer> {
    const issuer = new Issuer();
    await once(issuer.#server.listen(0, '127.0.0.1'), 'listening');
    return issuer;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** With which a node believes it. */
  get settings() {
    return {
      'sasl.oauthbearer.jwks.endpoint.url': `${this.url}/keys`,
      'sasl.oauthbearer.expected.issuer': ISSUER,
      'sasl.oauthbearer.expected.audience': AUDIENCE,
    };
  }

  get keySet(): string {
    return JSON.stringify({
      keys: this.#keys.map(({ kid, publicKey }) => ({ ...publicKey.export({ format: 'jwk' }), kid })),
    });
  }

  /** Signs with a new key from now on. */
  rotate(): void {
    this.#keys.unshift({ kid: `key-${this.#keys.length}`, ...generateKeyPairSync('ec', { namedCurve: 'P-256' }) });
  }

  /** Of carol and for an hour, unless said otherwise. `signature` stands in for the true one. */
  token(claims: Claims = {}, header: Claims = {}, signature?: (signed: string) => Buffer): string {
    const { kid, privateKey: key } = this.#keys[0]!;
    const now = Math.floor(Date.now() / 1000);
    const parts = [
      { alg: 'ES256', kid, ...header },
      { iss: ISSUER, aud: AUDIENCE, sub: 'carol', iat: now, exp: now + 3600, ...claims },
    ];
    const signed = parts.map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
    const bytes = signature?.(signed) ?? sign('sha256', Buffer.from(signed), { key, dsaEncoding: 'ieee-p1363' });
    return `${signed}.${bytes.toString('base64url')}`;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#server.closeAllConnections();
    await once(this.#server.close(), 'close');
  }

  async #answer(request: IncomingMessage): Promise<{ status: number; body: string }> {
    if (request.url === '/keys') {
      this.keysAsked++;
      return this.broken ?? { status: 200, body: this.keySet };
    }
    await text(request);
    const [client = ''] = atob(request.headers.authorization?.replace('Basic ', '') ?? '').split(':');
    const claims = this.clients.get(client)?.();
    if (claims === undefined) return { status: 401, body: '{"error":"invalid_client"}' };
    this.given.set(client, (this.given.get(client) ?? 0) + 1);
    return { status: 200, body: JSON.stringify({ access_token: this.token(claims), token_type: 'Bearer' }) };
  }
}

/** The claim of a token that ends in so many seconds, or up to one later. */
export function endingIn(seconds: number): Claims {
  return { exp: Math.ceil(Date.now() / 1000) + seconds };
}
