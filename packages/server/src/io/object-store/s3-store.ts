import { createHash } from 'node:crypto';
import { addAbortSignal, Readable } from 'node:stream';
import {
  DeleteObjectCommand,
  DeleteObjectsCommand,
  GetObjectCommand,
  type GetObjectCommandOutput,
  ListObjectsV2Command,
  PutObjectCommand,
  type PutObjectCommandInput,
  S3Client,
  type ServerSideEncryption,
} from '@aws-sdk/client-s3';
import {
  type ByteRange,
  type ListOptions,
  type ObjectListing,
  type ObjectStore,
  scatter,
  totalLength,
} from '@moldau/core';
import { inSteps } from './in-steps.ts';
import { Md5Thread } from './md5-thread.ts';
import { s3Agents } from './s3-agents.ts';
import { explained, type FailureContext, isPermanent, permanent, type S3Error } from './s3-failures.ts';
import type { S3Route } from './s3-route.ts';

export interface S3Options {
  readonly bucket: string;
  /** Empty, or ends with a slash. */
  readonly prefix: string;
  readonly endpoint: string | undefined;
  readonly region: string;
  readonly isPathStyle: boolean;
  /** `aws` selects the credential chain of the SDK. */
  readonly credentials: 'aws' | { readonly accessKeyId: string; readonly secretAccessKey: string };
  /** Without it, the client connects directly, and trusts the CAs of the process. */
  readonly route: S3Route | undefined;
  readonly timeoutMs: number;
  readonly encryption: ServerSideEncryption | undefined;
  readonly kmsKeyId: string | undefined;
  readonly bucketInEndpoint: FailureContext['bucketInEndpoint'];
}

/** Hashing this much, or encrypting and sending it, blocks the event loop for about a millisecond. */
const STEP_BYTES = 512 * 1024;
const PARTIAL_CONTENT = 206;
const RANGE_NOT_SATISFIABLE = 416;

/** Amazon S3, or a server with its API. It needs only requests and headers that the compatible servers understand. */
export class S3Store implements ObjectStore {
  readonly #client: S3Client;
  readonly #options: S3Options;
  readonly #closing = new AbortController();
  readonly #md5Thread = new Md5Thread();
  #rejectsBatches = false;
  #isVersioned = false;

  constructor(options: S3Options) {
    const { endpoint, region, isPathStyle, credentials, route, timeoutMs } = options;
    this.#options = options;
    this.#client = new S3Client({
      region,
      ...(endpoint !== undefined && { endpoint }),
      ...(credentials !== 'aws' && { credentials }),
      ...(route && { requestHandler: s3Agents({ ...route, timeoutMs, closed: this.#closing.signal }) }),
      forcePathStyle: isPathStyle,
      maxAttempts: 1,
      // With `auto` from the environment, the SDK would look for the metadata service of an instance.
      defaultsMode: 'legacy',
      // Many compatible servers reject the SDK's default checksum headers, or ignore them. All verify Content-MD5.
      requestChecksumCalculation: 'WHEN_REQUIRED',
      responseChecksumValidation: 'WHEN_REQUIRED',
      expectContinueHeader: false,
    });
    // StoreRequests retries for all callers, where the simulator runs it too. Even with one attempt, the SDK's retries
    // would print a warning for each streamed body that fails.
    this.#client.middlewareStack.add((next) => next, {
      name: 'retryMiddleware',
      step: 'finalizeRequest',
      priority: 'high',
      override: true,
    });
    // The signature covers Content-MD5, so the body need not be hashed a second time.
    this.#client.middlewareStack.add(
      (next, { commandName }) =>
        (call) => {
          const { headers, body } = call.request as { headers: Record<string, string>; body: string };
          // Older servers accept a batch only with this checksum.
          if (commandName === 'DeleteObjectsCommand') headers['content-md5'] = md5(body);
          if (commandName === 'PutObjectCommand') headers['x-amz-content-sha256'] = 'UNSIGNED-PAYLOAD';
          return next(call);
        },
      { step: 'build' },
    );
  }

  async put(key: string, bytes: Buffer | readonly Buffer[], signal: AbortSignal): Promise<void> {
    const pieces = [bytes].flat();
    const ContentLength = totalLength(pieces);
    if (ContentLength <= STEP_BYTES) {
      const Body = Buffer.concat(pieces);
      return await this.#put(key, { Body, ContentMD5: md5(Body) }, signal);
    }
    const ContentMD5 = await this.#md5Thread.digest(pieces, signal);
    const Body = Readable.from(inSteps(pieces, STEP_BYTES), { objectMode: false });
    const unfinished = new AbortController();
    try {
      await this.#put(key, { Body, ContentLength, ContentMD5 }, AbortSignal.any([signal, unfinished.signal]));
    } finally {
      // After an early response, Node sends no more of the body, and the request would keep its connection.
      if (!Body.readableEnded) unfinished.abort();
    }
  }

  async #put(key: string, body: Partial<PutObjectCommandInput>, abortSignal: AbortSignal): Promise<void> {
    const { encryption, kmsKeyId } = this.#options;
    const command = new PutObjectCommand({
      ...this.#object(key),
      ...body,
      ServerSideEncryption: encryption,
      SSEKMSKeyId: kmsKeyId,
    });
    const response = await this.#client.send(command, { abortSignal }).catch(this.#explain);
    const applied = response.ServerSideEncryption;
    if (encryption === undefined || applied === encryption) return;
    const deviation =
      applied === undefined ? 'does not confirm the encryption' : `applies the encryption ${applied} instead of`;
    throw permanent(
      `the server ${deviation} ${encryption}; enable it there, or remove remote.log.storage.s3.server.side.encryption and remote.log.storage.s3.kms.key.id`,
    );
  }

  async get(key: string, range: ByteRange | undefined, signal: AbortSignal): Promise<Buffer | undefined> {
    const pieces: Buffer[] = [];
    const bytes = await this.#download(key, range, signal, (piece) => pieces.push(piece));
    return bytes === undefined ? undefined : Buffer.concat(pieces);
  }

  /** Copies each piece as it arrives. Pieces that waited for the rest would be freed only by a full garbage collection. */
  getInto(key: string, position: number, into: readonly Buffer[], signal: AbortSignal): Promise<number | undefined> {
    return this.#download(key, { position, length: totalLength(into) }, signal, (piece, at) =>
      scatter(piece, into, at),
    );
  }

  /** Resolves to the number of bytes, or to undefined if there is no such object. */
  async #download(
    key: string,
    range: ByteRange | undefined,
    abortSignal: AbortSignal,
    take: TakePiece,
  ): Promise<number | undefined> {
    const Range = range && `bytes=${range.position}-${range.position + range.length - 1}`;
    let bytes: number | undefined;
    try {
      const response = await this.#client.send(new GetObjectCommand({ ...this.#object(key), Range }), { abortSignal });
      bytes = await readBody(response, range, abortSignal, take);
    } catch (error) {
      const { name, $metadata } = error as S3Error;
      if (name === 'NoSuchKey') return undefined;
      if ($metadata?.httpStatusCode === RANGE_NOT_SATISFIABLE) return 0;
      return this.#explain(error);
    }
    if (bytes !== undefined) return bytes;
    throw permanent(
      'the server does not support requests for a range of an object, which consumers need; check that it, and any proxy before it, honors the header Range',
    );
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
    const response = await this.#client
      .send(new DeleteObjectCommand(this.#object(key)), { abortSignal })
      .catch((error: S3Error) => (error.name === 'NoSuchKey' ? undefined : this.#explain(error)));
    if (response?.DeleteMarker) this.#isVersioned = true;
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
      if (Deleted.some(({ DeleteMarker }) => DeleteMarker)) this.#isVersioned = true;
      const deleted = new Set(Deleted.map(({ Key }) => Key));
      return keys.filter((key) => !deleted.has(prefix + key));
    } catch (error) {
      if (!isPermanent(error as S3Error)) return this.#explain(error);
      this.#rejectsBatches = true;
      return keys;
    }
  }

  isVersioned(): boolean {
    return this.#isVersioned;
  }

  close(): void {
    this.#closing.abort();
    this.#md5Thread.close();
    this.#client.destroy();
  }

  #object(key: string): { Bucket: string; Key: string } {
    return { Bucket: this.#options.bucket, Key: this.#options.prefix + key };
  }

  readonly #explain = (thrown: unknown): never => {
    const { endpoint, bucketInEndpoint, route, encryption, credentials } = this.#options;
    const uses = { hasProxy: route?.proxyFor !== undefined, isEncrypted: encryption !== undefined };
    throw explained(thrown as S3Error, { endpoint, bucketInEndpoint, ...uses, usesAwsChain: credentials === 'aws' });
  };
}

/** Gets a piece of a response, and its position there. */
type TakePiece = (piece: Buffer, at: number) => void;

/**
 * Resolves to undefined if the body is not the range. A server may respond with the status 200 and the whole object
 * (RFC 9110, section 14.2), which is right if the range covers it.
 */
async function readBody(
  { Body, ContentRange, $metadata }: GetObjectCommandOutput,
  range: ByteRange | undefined,
  signal: AbortSignal,
  take: TakePiece,
): Promise<number | undefined> {
  const body = addAbortSignal(signal, Body as Readable);
  const { position, length } = range ?? { position: 0, length: Number.POSITIVE_INFINITY };
  const implied = $metadata.httpStatusCode === PARTIAL_CONTENT ? position : 0;
  const start = Number(/\d+/.exec(ContentRange ?? '')?.[0] ?? implied);
  let received = 0;
  // Leaving the loop destroys the body.
  for await (const piece of body) {
    if (start !== position || received + piece.length > length) return undefined;
    take(piece, received);
    received += piece.length;
  }
  return received;
}

function md5(bytes: Buffer | string): string {
  return createHash('md5').update(bytes).digest('base64');
}
