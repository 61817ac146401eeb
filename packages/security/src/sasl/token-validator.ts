// The entry point `@moldau/security/tokens`. It is separate so that only a node with OAUTHBEARER loads jose.
import {
  type Clock,
  exponentialBackoffMs,
  type Logger,
  runAfter,
  type Secret,
  type Timer,
  type Timers,
  type Timestamp,
} from '@moldau/core';
import {
  createLocalJWKSet,
  decodeProtectedHeader,
  errors,
  type JWTPayload,
  type JWTVerifyGetKey,
  jwtVerify,
} from 'jose';
import type { ValidateToken } from './bearer-server.ts';
import { type AuthenticationResult, NO_TOKEN, rejected, userIdentity } from './exchange.ts';

export interface TokenValidatorOptions {
  /** Reads the issuer's JWKS. Rejects with a message for the operator. */
  readonly readKeys: () => Promise<string>;
  readonly refreshMs: number;
  /** If undefined, any issuer is accepted. */
  readonly issuer: string | undefined;
  /** If empty, any `aud` claim is accepted. */
  readonly audiences: readonly string[];
  readonly skewSeconds: number;
  readonly userClaim: string;
  readonly rolesClaim: string | undefined;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
}

/**
 * Only asymmetric algorithms are allowed. With HS256 a token could be signed with the public key, and with `none` not
 * at all.
 */
const algorithms = [
  ...['RS', 'PS', 'ES'].flatMap((kind) => [256, 384, 512].map((bits) => kind + bits)),
  'EdDSA',
  'Ed25519',
];

/** The minimum interval between refreshes for an unknown key id, because any client can send one. */
const UNKNOWN_KEY_PAUSE_MS = 60_000;
/**
 * The delay after a failed refresh. While earlier keys are available, it doubles with each failure, up to
 * UNKNOWN_KEY_PAUSE_MS.
 */
const RETRY_MS = 1000;
const ABSENT_KEY_IDS_MAX = 16;

/** Validates JWTs (RFC 7519) against the issuer's keys. Without keys it rejects every token. */
export class TokenValidator {
  readonly #options: TokenValidatorOptions;
  #keys: JWTVerifyGetKey | undefined;
  #reading: Promise<string | undefined> | undefined;
  #nextUnknownKeyRefreshAt = Number.NEGATIVE_INFINITY;
  #next: Timer | undefined;
  /** The number of consecutive failed refreshes. */
  #failures = 0;
  /** Key ids that tokens were waiting for during the last read, and that the issuer did not have. */
  readonly #absentKeyIds = new Set<string | undefined>();
  #isClosed = false;

  constructor(options: TokenValidatorOptions) {
    this.#options = options;
  }

  /**
   * Refreshes the keys now and then periodically. Resolves to the cause of a failure, in which case the previous keys
   * stay in use.
   */
  refresh(): Promise<string | undefined> {
    this.#reading ??= this.#read().finally(() => {
      this.#reading = undefined;
    });
    return this.#reading;
  }

  readonly validate: ValidateToken = (token, done) => void this.#validate(token).then(done);

  close(): void {
    this.#isClosed = true;
    this.#next?.cancel();
  }

  async #read(): Promise<string | undefined> {
    const { readKeys, refreshMs, logger } = this.#options;
    this.#next?.cancel();
    let problem: string | undefined;
    try {
      this.#keys = keySet(await readKeys());
      this.#absentKeyIds.clear();
    } catch (error) {
      problem = (error as Error).message;
    }
    if (this.#isClosed) return problem;
    const outcome =
      this.#keys === undefined ? 'all tokens are rejected until it is read' : 'the previous keys stay in use';
    if (problem !== undefined && this.#failures === 0)
      logger.warn(`cannot read the JWKS of the token issuer: ${problem}; ${outcome}`);
    this.#failures = problem === undefined ? 0 : this.#failures + 1;
    const backoffMs = exponentialBackoffMs(RETRY_MS, Math.min(refreshMs, UNKNOWN_KEY_PAUSE_MS), this.#failures);
    const retryMs = this.#keys === undefined ? RETRY_MS : backoffMs;
    this.#next = runAfter(this.#options, this.#failures > 0 ? retryMs : refreshMs, () => void this.refresh());
    return problem;
  }

  async #validate(token: Secret): Promise<AuthenticationResult> {
    if (this.#keys === undefined) await this.#reading;
    if (this.#keys === undefined)
      return { ...rejected('the keys of the issuer could not be read yet'), isRetriable: true };
    try {
      return this.#authenticate(await this.#claims(token, this.#keys));
    } catch (error) {
      return error instanceof errors.JWKSNoMatchingKey ? this.#withUnknownKey(token) : rejected(reasonOf(error));
    }
  }

  /**
   * Handles a token with an unknown key id. The issuer may have rotated its keys, so the rejection is final only if a
   * freshly read key set lacks the key too.
   */
  async #withUnknownKey(token: Secret): Promise<AuthenticationResult> {
    const { clock } = this.#options;
    if (clock.now() >= this.#nextUnknownKeyRefreshAt) {
      this.#nextUnknownKeyRefreshAt = clock.now() + UNKNOWN_KEY_PAUSE_MS;
      void this.refresh();
    }
    const isFresh = this.#reading !== undefined && (await this.#reading) === undefined;
    try {
      return this.#authenticate(await this.#claims(token, this.#keys!));
    } catch (error) {
      if (!(error instanceof errors.JWKSNoMatchingKey)) return rejected(reasonOf(error));
      const { kid } = decodeProtectedHeader(token.reveal());
      if (isFresh && this.#absentKeyIds.size < ABSENT_KEY_IDS_MAX) this.#absentKeyIds.add(kid);
      if (isFresh || (this.#failures === 0 && this.#absentKeyIds.has(kid))) return rejected(reasonOf(error));
      const why = this.#failures > 0 ? 'could not be read' : 'are read at most once a minute';
      return { ...rejected(`the token names an unknown key, and the keys of the issuer ${why}`), isRetriable: true };
    }
  }

  async #claims(token: Secret, keys: JWTVerifyGetKey): Promise<JWTPayload> {
    const { issuer, audiences, skewSeconds, clock } = this.#options;
    const { payload } = await jwtVerify(token.reveal(), keys, {
      algorithms,
      requiredClaims: ['exp'],
      clockTolerance: skewSeconds,
      currentDate: new Date(clock.wall()),
      ...(issuer !== undefined && { issuer }),
      ...(audiences.length > 0 && { audience: [...audiences] }),
    });
    return payload;
  }

  #authenticate(claims: JWTPayload): AuthenticationResult {
    const { userClaim, rolesClaim, skewSeconds, clock } = this.#options;
    const user = claimIn(claims, userClaim);
    if (typeof user !== 'string' || user.trim() === '') return rejected(`the token names no user in '${userClaim}'`);
    const listed = rolesClaim === undefined ? [] : claimIn(claims, rolesClaim);
    const names = typeof listed === 'string' ? listed.split(' ') : Array.isArray(listed) ? listed : [];
    const roles = names.filter((name) => typeof name === 'string' && name !== '').map((name) => `Role:${name}`);
    // A token that is valid only because of the allowed clock skew lasts until the skew ends.
    const end = claims.exp! * 1000;
    const endsAt = (end > clock.wall() ? end : end + skewSeconds * 1000) as Timestamp;
    return { kind: 'accepted', token: NO_TOKEN, authentication: { identity: userIdentity(user, roles), endsAt } };
  }
}

function keySet(text: string): JWTVerifyGetKey {
  try {
    return createLocalJWKSet(JSON.parse(text));
  } catch {
    throw new Error('the content is not a JSON Web Key Set, {"keys": […]}'); // The parser's own error would quote the text.
  }
}

/** Looks up a claim by its full name, which may be a URL, and otherwise as a dotted path. */
function claimIn(claims: JWTPayload, name: string): unknown {
  const own = (holder: unknown, key: string) =>
    typeof holder === 'object' && holder !== null && Object.hasOwn(holder, key) ? (holder as never)[key] : undefined;
  return own(claims, name) ?? name.split('.').reduce<unknown>(own, claims);
}

/** Describes a validation error without the library's message, because no part of a token may reach a log. */
function reasonOf(error: unknown): string {
  if (error instanceof errors.JWTExpired) return 'the token has expired';
  if (error instanceof errors.JWTClaimValidationFailed) {
    const words: Readonly<Record<string, string>> = {
      iss: 'is from another issuer than sasl.oauthbearer.expected.issuer names',
      aud: 'is for another audience than sasl.oauthbearer.expected.audience names',
      nbf: 'is not valid yet',
    };
    return `the token ${words[error.claim] ?? `has no valid '${error.claim}'`}`;
  }
  if (error instanceof errors.JOSEAlgNotAllowed) return 'the token is not signed with a supported asymmetric algorithm';
  if (error instanceof errors.JWKSNoMatchingKey) return 'the token names a key that the issuer does not have';
  if (error instanceof errors.JWKSMultipleMatchingKeys) return 'the token does not say which key has signed it';
  if (error instanceof errors.JWSSignatureVerificationFailed) return 'the signature of the token is wrong';
  return 'the token is malformed, or its key too weak';
}
