import { Errors, type Identity, type Timer } from '@moldau/core';
import {
  type Api,
  apiByKey,
  apis,
  decodeRequest,
  type RequestHeader,
  readRequestHeader,
  responseFrame,
} from '@moldau/kafka-protocol';
import {
  type ClientOrigin,
  type ListenerAuthenticator,
  REVOCATION_GRACE_MS,
  SaslSession,
  type SaslStep,
  type SessionEnd,
} from '@moldau/security';
import { failedResponse } from '../requests/api-handler.ts';
import type { RequestPipeline } from '../requests/request-pipeline.ts';

/** The operations that the authenticator needs from its connection. */
export interface SaslConnection {
  /** Reserves the next slot in the response order, and returns a function that fills it. */
  reserve(api: Api, header: RequestHeader): (frame: readonly Uint8Array[]) => void;
  authenticated(identity: Identity): void;
  /** Closes after flushing the responses that are already written. */
  end(): void;
  /** Closes at once, and logs what the client did wrong. */
  reject(what: string): void;
}

/**
 * `start`: nothing has succeeded yet. `named`: ApiVersions has succeeded. `tokens`: after SaslHandshake v1, tokens
 * arrive in SaslAuthenticate. `bare`: after v0, they arrive as raw frames. `done`: the client is authenticated.
 * `expired`: only re-authentication is allowed. `revoked`: nothing is allowed.
 */
type State = 'start' | 'named' | 'tokens' | 'bare' | 'done' | SessionEnd;

/**
 * The minimum time between re-authentications. It is capped at half the session lifetime, because librdkafka may
 * re-authenticate with a token that is about to expire.
 */
const REAUTHENTICATION_INTERVAL_MS = 1000;
/** The size limit for decoding an unexpected request during authentication. A larger one gets no error response. */
const UNEXPECTED_REQUEST_BYTES_MAX = 4096;
const NO_BYTES = Buffer.alloc(0);
const RAW_TOKEN_HEADER: RequestHeader = {
  apiKey: apis.saslAuthenticate.key,
  apiVersion: 0,
  correlationId: 0,
  clientId: null,
  bodyAt: 0,
};

/**
 * Authenticates a connection to a SASL listener. It sees each frame first, and lets only ApiVersions through until the
 * client is authenticated.
 */
export class SaslAuthenticator {
  /** True while a token is being validated. Later requests must wait. */
  isBusy = false;
  readonly #logins: ListenerAuthenticator;
  readonly #from: ClientOrigin;
  readonly #pipeline: RequestPipeline;
  readonly #connection: SaslConnection;
  readonly #login: SaslSession;
  #state: State = 'start';
  #deadline: Timer;
  #mayReauthenticateAt = Number.NEGATIVE_INFINITY;

  constructor(
    logins: ListenerAuthenticator,
    from: ClientOrigin,
    pipeline: RequestPipeline,
    connection: SaslConnection,
  ) {
    this.#logins = logins;
    this.#from = from;
    this.#pipeline = pipeline;
    this.#connection = connection;
    this.#login = new SaslSession(logins, from, (why) => this.#ended(why));
    const { authenticationTimeoutMs } = logins;
    this.#deadline = logins.after(authenticationTimeoutMs, () =>
      connection.reject(`did not log in within ${authenticationTimeoutMs / 1000} s`),
    );
  }

  /** Returns false if the frame is an ordinary request for the connection to handle. Throws if it is malformed. */
  intercept(frame: Buffer): boolean {
    if (this.#state === 'done' && frame[1] !== apis.saslHandshake.key) return false;
    if (this.#state === 'bare') {
      this.#evaluateToken(frame, RAW_TOKEN_HEADER);
      return true;
    }
    const header = readRequestHeader(frame);
    const api = apiByKey(header.apiKey);
    const isKnown = api !== undefined && header.apiVersion >= api.versions.min && header.apiVersion <= api.versions.max;
    const name = api?.name ?? `API ${header.apiKey}`;
    if (this.#state === 'start' && api === apis.apiVersions) return false;
    if (this.#state === 'tokens' && isKnown) this.#expectToken(api, header, frame);
    else if (api === apis.saslHandshake && isKnown && this.#mayBegin(header)) this.#handshake(header, frame);
    else if (this.#state === 'done') return false;
    else if (this.#state === 'expired') this.#connection.reject(`sent ${name} after its SASL session expired`);
    else {
      if (this.#state !== 'revoked') this.#logins.auditUnauthenticated(this.#from, name);
      this.#connection.end();
    }
    return true;
  }

  /** Records a successful ApiVersions request. Before authentication, a client may repeat it only after an error. */
  onApiVersionsResponse({ errorCode }: { readonly errorCode: number }): void {
    if (this.#state === 'start' && errorCode === Errors.NONE) this.#state = 'named';
  }

  close(): void {
    this.#deadline.cancel();
    this.#login.close();
  }

  #mayBegin({ apiVersion }: RequestHeader): boolean {
    if (this.#state === 'start' || this.#state === 'named') return true;
    if (apiVersion === 0 || !this.#login.hasEnd) return false;
    return this.#state === 'expired' || (this.#state === 'done' && this.#pipeline.now() >= this.#mayReauthenticateAt);
  }

  #handshake(header: RequestHeader, frame: Buffer): void {
    const { saslHandshake: api } = apis;
    const { apiVersion, correlationId, bodyAt } = header;
    const isOffered = this.#login.begin(decodeRequest(api, apiVersion, frame, bodyAt).mechanism);
    this.#state = apiVersion === 0 ? 'bare' : 'tokens';
    const errorCode = isOffered ? Errors.NONE : Errors.UNSUPPORTED_SASL_MECHANISM;
    const response = { errorCode, mechanisms: this.#logins.mechanisms };
    this.#connection.reserve(api, header)(responseFrame(api, apiVersion, correlationId, response));
    if (!isOffered) this.#connection.end();
  }

  #expectToken(api: Api, header: RequestHeader, frame: Buffer): void {
    const { apiVersion, correlationId, bodyAt } = header;
    if (api === apis.saslAuthenticate)
      return this.#evaluateToken(decodeRequest(apis.saslAuthenticate, apiVersion, frame, bodyAt).authBytes, header);
    this.#logins.auditUnauthenticated(this.#from, api.name);
    const handler = frame.length <= UNEXPECTED_REQUEST_BYTES_MAX ? this.#pipeline.handler(api.key) : undefined;
    const error = { errorCode: Errors.ILLEGAL_SASL_STATE, errorMessage: 'SASL authentication is not complete' };
    const request = handler && decodeRequest(api, apiVersion, frame, bodyAt);
    const response = handler && failedResponse(handler, request as never, apiVersion, error);
    if (response)
      this.#connection.reserve(api, header)(responseFrame(api, apiVersion, correlationId, response as never));
    this.#connection.end();
  }

  #evaluateToken(token: Buffer, header: RequestHeader): void {
    const respond = this.#connection.reserve(apis.saslAuthenticate, header);
    const isReauthentication = this.#login.hasEnd;
    this.isBusy = true;
    this.#login.take(token, (step) => {
      this.isBusy = false;
      if (step.kind === 'rejected' && step.isRetriable) return this.#connection.end();
      if (step.kind === 'accepted') {
        if (isReauthentication)
          this.#mayReauthenticateAt =
            this.#pipeline.now() + Math.min(REAUTHENTICATION_INTERVAL_MS, step.lifetimeMs / 2);
        this.#state = 'done';
        this.#deadline.cancel();
        this.#connection.authenticated(step.identity);
      }
      if (header !== RAW_TOKEN_HEADER) respond(authenticateFrame(header, step));
      else if (step.kind !== 'rejected') respond(rawTokenFrame(step.token));
      if (step.kind === 'rejected') this.#connection.end();
    });
  }

  #ended(why: SessionEnd): void {
    if (why === 'expired') {
      if (this.#state === 'done') this.#state = why;
      return;
    }
    this.#state = why;
    this.close();
    this.#deadline = this.#logins.after(REVOCATION_GRACE_MS, () => this.#connection.end());
  }
}

function authenticateFrame({ apiVersion, correlationId }: RequestHeader, step: SaslStep): Buffer[] {
  const response =
    step.kind === 'rejected'
      ? {
          errorCode: Errors.SASL_AUTHENTICATION_FAILED,
          errorMessage: `Authentication failed: ${step.message}`,
          authBytes: NO_BYTES,
        }
      : { errorCode: Errors.NONE, errorMessage: '', authBytes: step.token };
  const sessionLifetimeMs = step.kind === 'accepted' ? step.lifetimeMs : 0;
  return responseFrame(apis.saslAuthenticate, apiVersion, correlationId, { ...response, sessionLifetimeMs });
}

function rawTokenFrame(token: Buffer): Buffer[] {
  const size = Buffer.alloc(4);
  size.writeInt32BE(token.length);
  return [Buffer.concat([size, token])];
}
