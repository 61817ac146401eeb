import { generateKeyPairSync, type KeyObject, sign } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

type Claims = Readonly<Record<string, unknown>>;

const ISSUER = 'https://issuer.example';
const AUDIENCE = 'moldau';

/** An OAuth token issuer on loopback. It serves its JWKS at `/keys` and signed tokens at `/token`. */
export class Issuer implements AsyncDisposable {
  /** The claims of the tokens that `/token` issues, by client id. */
  readonly clients = new Map<string, () => Claims>();
  /** The number of tokens that `/token` has issued, by client id. */
  readonly given = new Map<string, number>();
  keyRequests = 0;
  /** If set, `/keys` returns this response instead of the JWKS. */
  broken: { readonly status: number; readonly body: string } | undefined;
  readonly #server: Server;
  readonly #keys: { readonly kid: string; readonly publicKey: KeyObject; readonly privateKey: KeyObject }[] = [];

  private constructor() {
    this.rotate();
    this.#server = createServer(async (request, response) => {
      const { status, body } = await this.#respond(request);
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

  /** The settings that make a node trust this issuer. */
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

  /** Returns a token, by default for carol and valid for an hour. `signature` replaces the correct signature. */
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

  async #respond(request: IncomingMessage): Promise<{ status: number; body: string }> {
    if (request.url === '/keys') {
      this.keyRequests++;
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

/** Returns the `exp` claim of a token that expires in `seconds`, rounded up to a whole second. */
export function endingIn(seconds: number): Claims {
  return { exp: Math.ceil(Date.now() / 1000) + seconds };
}
