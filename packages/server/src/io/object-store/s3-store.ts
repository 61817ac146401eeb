import { createHash } from 'node:crypto';
import type { Readable } from 'node:stream';
import { setImmediate as nextIteration } from 'node:timers/promises';
import {
  DeleteObjectCommand,
  DeleteObjectsCommand,
  GetObjectCommand,
  ListObjectsV2Command,
  PutObjectCommand,
  S3Client,
} from '@aws-sdk/client-s3';
import type { ByteRange, ListOptions, ObjectListing, ObjectStore, StoreFailure } from '@moldau/core';

export interface S3Options {
  readonly bucket: string;
  /** Empty, or ends with a slash. */
  readonly prefix: string;
  readonly endpoint: string | undefined;
  readonly region: string;
  readonly isPathStyle: boolean;
  /** `aws` selects the credential chain of the SDK. */
  readonly credentials: 'aws' | { readonly accessKeyId: string; readonly secretAccessKey: string };
}

interface S3Error extends StoreFailure {
  readonly code?: string;
  readonly $metadata?: { readonly httpStatusCode?: number };
}

/** Hashing this much blocks the event loop for about a millisecond. */
const HASH_STEP_BYTES = 512 * 1024;
const PARTIAL_CONTENT = 206;
const RANGE_NOT_SATISFIABLE = 416;
/** Below 500, only these can pass by themselves. From 500 on, all can, except "not implemented" and "storage full". */
const TRANSIENT_STATUSES = [408, 409, 429];
const TRANSIENT_NAMES = ['RequestTimeout', 'IncompleteBody', 'BadDigest', 'ExpiredToken', 'SlowDown'];
const PERMANENT_STATUSES = [501, 507];

const WRONG_KEY = 'check remote.log.storage.s3.access.key.id and remote.log.storage.s3.secret.access.key';
const WRONG_REGION = 'check remote.log.storage.s3.region';
const remedies: Readonly<Record<string, string>> = {
  NoSuchBucket: 'create the bucket, or correct remote.log.storage.url',
  InvalidAccessKeyId: WRONG_KEY,
  SignatureDoesNotMatch: WRONG_KEY,
  AccessDenied: 'the key needs s3:GetObject, s3:PutObject, s3:DeleteObject and s3:ListBucket',
  PermanentRedirect: WRONG_REGION,
  AuthorizationHeaderMalformed: WRONG_REGION,
};

/** Amazon S3, or a server with its API. It needs only requests and headers that the compatible servers understand. */
export class S3Store implements ObjectStore {
  readonly #client: S3Client;
  readonly #options: S3Options;
  #rejectsBatches = false;

  constructor(options: S3Options) {
    const { endpoint, region, isPathStyle, credentials } = options;
    this.#options = options;
    this.#client = new S3Client({
      region,
      ...(endpoint !== undefined && { endpoint }),
      ...(credentials !== 'aws' && { credentials }),
      forcePathStyle: isPathStyle,
      // StoreRequests retries for all callers, where the simulator runs it too.
      maxAttempts: 1,
      // With `auto` from the environment, the SDK would look for the metadata service of an instance.
      defaultsMode: 'legacy',
      // Many compatible servers reject the SDK's default checksum headers, or ignore them. All verify Content-MD5.
      requestChecksumCalculation: 'WHEN_REQUIRED',
      responseChecksumValidation: 'WHEN_REQUIRED',
      expectContinueHeader: false,
    });
    // The signature covers Content-MD5, so the body need not be hashed a second time.
    this.#client.middlewareStack.add(
      (next, { commandName }) =>
        (call) => {
          const { headers, body } = call.request as { headers: Record<string, string>; body: string };
          // Older servers accept a batch only with this checksum.
          if (commandName === 'DeleteObjectsCommand')
            headers['content-md5'] = createHash('md5').update(body).digest('base64');
          if (commandName === 'PutObjectCommand') headers['x-amz-content-sha256'] = 'UNSIGNED-PAYLOAD';
          return next(call);
        },
      { step: 'build' },
    );
  }

  async put(key: string, bytes: Buffer, abortSignal: AbortSignal): Promise<void> {
    const command = new PutObjectCommand({ ...this.#object(key), Body: bytes, ContentMD5: await md5(bytes) });
    await this.#client.send(command, { abortSignal }).catch(this.#explain);
  }

  async get(key: string, range: ByteRange | undefined, abortSignal: AbortSignal): Promise<Buffer | undefined> {
    const Range = range && `bytes=${range.position}-${range.position + range.length - 1}`;
    try {
      const response = await this.#client.send(new GetObjectCommand({ ...this.#object(key), Range }), { abortSignal });
      const body = response.Body as Readable;
      if (range !== undefined && response.$metadata.httpStatusCode !== PARTIAL_CONTENT) {
        body.destroy();
        throw permanent('the server does not support requests for a range of an object');
      }
      return Buffer.concat(await body.toArray({ signal: abortSignal }));
    } catch (error) {
      const { name, $metadata } = error as S3Error;
      if (name === 'NoSuchKey') return undefined;
      if ($metadata?.httpStatusCode === RANGE_NOT_SATISFIABLE) return Buffer.alloc(0);
      return this.#explain(error);
    }
  }

  async list(prefix: string, { isShallow, after }: ListOptions, abortSignal: AbortSignal): Promise<ObjectListing> {
    const { Bucket, Key: Prefix } = this.#object(prefix);
    const Delimiter = isShallow ? '/' : undefined;
    const command = new ListObjectsV2Command({ Bucket, Prefix, Delimiter, ContinuationToken: after });
    const page = await this.#client.send(command, { abortSignal }).catch(this.#explain);
    // The SDK takes any page with status 200 for an empty listing, even that of a web server.
    if (page.Name === undefined) return this.#explain(permanent('the response is not the listing of a bucket'));
    const relative = (key = '') => key.slice(this.#options.prefix.length);
    const objects = (page.Contents ?? []).map(({ Key, Size = 0 }) => ({ key: relative(Key), bytes: Size }));
    return {
      objects: objects.filter(({ key }) => !key.endsWith('/')),
      prefixes: (page.CommonPrefixes ?? []).map((common) => relative(common.Prefix)),
      next: page.IsTruncated ? page.NextContinuationToken : undefined,
    };
  }

  async delete(key: string, abortSignal: AbortSignal): Promise<void> {
    await this.#client
      .send(new DeleteObjectCommand(this.#object(key)), { abortSignal })
      .catch((error: S3Error) => error.name === 'NoSuchKey' || this.#explain(error));
  }

  /** Some compatible servers lack this request. Once one has rejected it, all keys are left to `delete`. */
  async deleteMany(keys: readonly string[], abortSignal: AbortSignal): Promise<readonly string[]> {
    if (this.#rejectsBatches) return keys;
    const { bucket: Bucket, prefix } = this.#options;
    const command = new DeleteObjectsCommand({
      Bucket,
      Delete: { Objects: keys.map((key) => ({ Key: prefix + key })) },
    });
    try {
      const { Deleted = [] } = await this.#client.send(command, { abortSignal });
      const deleted = new Set(Deleted.map(({ Key }) => Key));
      return keys.filter((key) => !deleted.has(prefix + key));
    } catch (error) {
      if (!isPermanent(error as S3Error)) return this.#explain(error);
      this.#rejectsBatches = true;
      return keys;
    }
  }

  close(): void {
    this.#client.destroy();
  }

  #object(key: string): { Bucket: string; Key: string } {
    return { Bucket: this.#options.bucket, Key: this.#options.prefix + key };
  }

  readonly #explain = (thrown: unknown): never => {
    const { name, code, message, $metadata } = thrown as S3Error;
    const status = $metadata?.httpStatusCode;
    const firstLine = message.split('\n')[0]!.replace(/\.$/, '');
    const cause = status === undefined ? firstLine || code : `${name} (HTTP ${status}): ${firstLine}`;
    const { endpoint } = this.#options;
    const isFromS3 = status !== undefined && name !== 'Error' && name !== 'Unknown';
    const remedy =
      remedies[name] ?? (isFromS3 ? undefined : endpoint && `check that ${endpoint} is an S3 server and runs`);
    const failure = new Error(remedy ? `${cause}; ${remedy}` : cause);
    throw Object.assign(failure, { isPermanent: isPermanent(thrown as S3Error) });
  };
}

function permanent(message: string): StoreFailure {
  return Object.assign(new Error(message), { isPermanent: true });
}

/** An error without a status is one of the connection, and one with the status 200 that of a body which broke off. */
function isPermanent({ name, $metadata, isPermanent = false }: S3Error): boolean {
  const status = $metadata?.httpStatusCode ?? 0;
  if (status < 300) return isPermanent;
  if (status >= 500) return PERMANENT_STATUSES.includes(status);
  return !TRANSIENT_STATUSES.includes(status) && !TRANSIENT_NAMES.includes(name);
}

async function md5(bytes: Buffer): Promise<string> {
  const hash = createHash('md5');
  for (let at = 0; at < bytes.length; at += HASH_STEP_BYTES) {
    if (at > 0) await nextIteration();
    hash.update(bytes.subarray(at, at + HASH_STEP_BYTES));
  }
  return hash.digest('base64');
}
