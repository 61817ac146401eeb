import type { StoreFailure } from '@moldau/core';
import { ProxyFailure } from './s3-agents.ts';

/** An error of the AWS SDK, or of a connection. */
export interface S3Error extends StoreFailure {
  readonly code?: string;
  readonly $metadata?: { readonly httpStatusCode?: number };
  /** The body of a response that the SDK cannot parse. */
  readonly $responseBodyText?: string;
}

/** What the remedies depend on. */
export interface FailureContext {
  readonly endpoint: string | undefined;
  /** The remedy if the endpoint seems to contain the bucket. */
  readonly bucketInEndpoint: string | undefined;
  readonly hasProxy: boolean;
  readonly isEncrypted: boolean;
  /** Whether the credentials come from the chain of the AWS SDK instead of the settings. */
  readonly usesAwsChain: boolean;
}

/** Below 500, only these can pass by themselves. From 500 on, all can, except "not implemented" and "storage full". */
const TRANSIENT_STATUSES = [408, 409, 429];
const TRANSIENT_NAMES = ['RequestTimeout', 'IncompleteBody', 'BadDigest', 'ExpiredToken', 'SlowDown'];
const PERMANENT_STATUSES = [501, 507];
const PROXY_AUTHENTICATION_REQUIRED = 407;
/** Tinyproxy responds to a wrong password with this status. */
const UNAUTHORIZED = 401;

const S3 = 'remote.log.storage.s3';
const WRONG_KEY = `check ${S3}.access.key.id and ${S3}.secret.access.key`;
const WRONG_CHAIN = `with ${S3}.credentials=aws, check the broker's AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN, its AWS credentials file and AWS_PROFILE, or its role; restart the broker after you correct a variable or a file`;
const WRONG_VARIANT = `check ${S3}.endpoint; if it is set, remove AWS_USE_DUALSTACK_ENDPOINT and AWS_USE_FIPS_ENDPOINT from the broker's environment, and their equivalents from its AWS config file`;
/** The SDK has found no credentials, or the server rejects them. */
const CREDENTIAL_ERRORS =
  /ProviderError$|^(?:InvalidAccessKeyId|SignatureDoesNotMatch|InvalidToken(?:Id)?|InvalidClientTokenId|ExpiredToken|TokenRefreshRequired)$/;
const WRONG_REGION = `check ${S3}.region`;
const WRONG_PROXY_USER = `check ${S3}.proxy.username and ${S3}.proxy.password`;
const KMS_PERMISSIONS = 'kms:GenerateDataKey and kms:Decrypt';
const remedies: Readonly<Record<string, string>> = {
  NoSuchBucket: 'create the bucket, or correct remote.log.storage.url',
  // A read or a deletion of a missing object is no failure, so the server has taken the bucket's name for a key.
  NoSuchKey: `${S3}.endpoint must not contain the bucket; give only the address of the server`,
  InvalidAccessKeyId: WRONG_KEY,
  SignatureDoesNotMatch: WRONG_KEY,
  PermanentRedirect: WRONG_REGION,
  AuthorizationHeaderMalformed: WRONG_REGION,
};

export function permanent(message: string): StoreFailure {
  return Object.assign(new Error(message), { isPermanent: true });
}

/** An error without a status is one of the connection, and one with the status 200 that of a body which broke off. */
export function isPermanent(error: S3Error): boolean {
  const status = (error instanceof ProxyFailure ? error.status : error.$metadata?.httpStatusCode) ?? 0;
  if (status < 300) return error.isPermanent ?? false;
  if (status >= 500) return PERMANENT_STATUSES.includes(status);
  return !TRANSIENT_STATUSES.includes(status) && !TRANSIENT_NAMES.includes(error.name);
}

/** Returns a failure whose message has the cause and, if one is known, the remedy. */
export function explained(error: S3Error, context: FailureContext): StoreFailure {
  const [cause, remedy] = error instanceof ProxyFailure ? ofProxy(error) : ofServer(error, context);
  return Object.assign(new Error(remedy ? `${cause}; ${remedy}` : cause), { isPermanent: isPermanent(error) });
}

type Explanation = readonly [cause: string, remedy: string | undefined];

function ofProxy({ proxy, status, cause }: ProxyFailure): Explanation {
  const error = cause as S3Error;
  const unreachable = status === undefined ? `check ${S3}.proxy.url` : 'check that the proxy may reach the store';
  const [what, remedy] = ofTls(error, proxy.origin) ?? [
    firstLine(error),
    status === PROXY_AUTHENTICATION_REQUIRED || status === UNAUTHORIZED ? WRONG_PROXY_USER : unreachable,
  ];
  return [`cannot use the proxy ${proxy.origin}: ${what}`, remedy];
}

function ofServer(error: S3Error, context: FailureContext): Explanation {
  const { endpoint, bucketInEndpoint, hasProxy } = context;
  const { name, code, $metadata, $responseBodyText = '' } = error;
  const status = $metadata?.httpStatusCode;
  if (status === PROXY_AUTHENTICATION_REQUIRED)
    return ['the proxy requires authentication (HTTP 407)', WRONG_PROXY_USER];
  if (name === 'EndpointError') return [firstLine(error), WRONG_VARIANT];
  const ofChain = context.usesAwsChain && CREDENTIAL_ERRORS.test(name) ? WRONG_CHAIN : undefined;
  if (ofChain !== undefined && status === undefined) return [firstLine(error), ofChain];
  if (status !== undefined && name !== 'Error' && name !== 'Unknown') {
    const cause = `${name} (HTTP ${status}): ${firstLine(error)}`;
    if (bucketInEndpoint !== undefined && name === 'NoSuchKey') return [cause, bucketInEndpoint];
    if (bucketInEndpoint !== undefined && name === 'NoSuchBucket')
      return [cause, `${remedies[name]}; ${bucketInEndpoint}`];
    return [cause, ofChain ?? remedies[name] ?? ofAccess(error, context)];
  }
  if (status !== undefined && status >= 500) {
    const proxyCheck = hasProxy ? ', and check that the proxy may reach the store' : '';
    return [`the store or a gateway before it has failed (HTTP ${status})`, `see its log${proxyCheck}`];
  }
  const secure = endpoint?.startsWith('http:') ? endpoint.replace('http:', 'https:') : undefined;
  if (secure !== undefined && status === 400 && /https|ssl|tls/i.test($responseBodyText))
    return [`${endpoint} expects TLS`, `the scheme is probably wrong, so write ${secure}`];
  const tls = status === undefined ? ofTls(error, endpoint ?? 'the store') : undefined;
  if (tls !== undefined) return tls;
  const cause = status === undefined ? firstLine(error) : `the response (HTTP ${status}) is not one of an S3 server`;
  const mayNeedTls = secure !== undefined && (/^(?:ECONNRESET|HPE_)/.test(code ?? '') || /^30|^400/.test(`${status}`));
  const checks = [
    endpoint && `check that ${endpoint} is an S3 server and runs`,
    hasProxy && (status === UNAUTHORIZED ? WRONG_PROXY_USER : 'check that the proxy may reach the store'),
    mayNeedTls && `if the server uses TLS, write ${secure}`,
    code !== 'ECONNREFUSED' && bucketInEndpoint,
  ];
  return [cause, checks.filter(Boolean).join('; ')];
}

/** The remedy for a lacking permission, or for an encryption that the server cannot apply. */
function ofAccess({ name, message }: S3Error, { isEncrypted }: FailureContext): string | undefined {
  if (/kms/i.test(name + message))
    return `check that the server has the KMS key of ${S3}.kms.key.id or of the bucket, and that the broker has ${KMS_PERMISSIONS} on it`;
  if (name !== 'AccessDenied')
    return /encrypt/i.test(name + message) ? `check ${S3}.server.side.encryption` : undefined;
  const policy = `if the bucket's policy requires an encryption, ${isEncrypted ? 'compare it with' : 'set'} ${S3}.server.side.encryption`;
  return `the key needs s3:GetObject, s3:PutObject, s3:DeleteObject and s3:ListBucket, and with SSE-KMS also ${KMS_PERMISSIONS}; ${policy}`;
}

function ofTls({ code = '', message }: S3Error, url: string): Explanation | undefined {
  if (/wrong version number|packet length too long/.test(message) && url.startsWith('https:'))
    return [`${url} does not use TLS`, `the scheme is probably wrong, so write ${url.replace('https:', 'http:')}`];
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return [
      `the certificate of ${url} is for other hosts (${message.replace(/^.*?(?:altnames|list): /, '')})`,
      'use one of those names, or give the server a certificate for this one',
    ];
  if (code === 'CERT_HAS_EXPIRED' || code === 'CERT_NOT_YET_VALID')
    return [`${url}: ${message}`, 'renew that certificate, or correct the clock of this machine'];
  if (!/SELF_SIGNED|^UNABLE_TO_(?:GET_ISSUER|VERIFY)|^CERT_/.test(code)) return undefined;
  return [
    `the certificate of ${url} is not trusted (${message.replace(/;.*/s, '')})`,
    `name a file with its CA in ${S3}.ssl.truststore.location`,
  ];
}

function firstLine({ message, code = '' }: S3Error): string {
  return message.split('\n')[0]!.replace(/\.$/, '') || code;
}
