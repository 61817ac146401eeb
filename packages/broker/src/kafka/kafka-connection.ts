import {
  type ByteStream,
  Errors,
  errorInfo,
  type FileRegion,
  type FrameMemory,
  FrameReader,
  type FrameTaker,
  type Hold,
  handOver,
  type Instant,
  isRegion,
  type Logger,
  type MoldauError,
  type Part,
  RequestIntake,
  type Reservation,
  ResponseAccount,
} from '@moldau/core';
import {
  type Api,
  apiByKey,
  apis,
  decodeRequest,
  type RequestHeader,
  type RequestOf,
  type ResponseInputOf,
  readRequestHeader,
  responseFrame,
  responseFrameInSteps,
  responseParts,
} from '@moldau/kafka-protocol';
import type { ListenerAuthenticator } from '@moldau/security';
import { type ApiHandler, failedResponse } from '../requests/api-handler.ts';
import type { ConnectedClient } from '../requests/list-clients.ts';
import type { RequestMemory, RequestPipeline } from '../requests/request-pipeline.ts';
import { RequestQueue } from '../requests/request-queue.ts';
import type { Requester } from '../requests/requester.ts';
import { joinSteps, runInSteps } from '../requests/run-in-steps.ts';
import { ResponseOrder, type ResponseSlot } from './response-order.ts';
import { SaslAuthenticator } from './sasl-authenticator.ts';

export interface KafkaConnectionOptions {
  readonly stream: ByteStream;
  readonly requester: Requester;
  readonly pipeline: RequestPipeline;
  /** Set if the listener uses SASL. */
  readonly logins?: ListenerAuthenticator | undefined;
  /** The value of `socket.request.max.bytes`. */
  readonly maxRequestBytes: number;
  readonly memory: FrameMemory;
  readonly now: () => Instant;
  readonly logger: Logger;
  readonly onClosed: () => void;
}

type AnyRequest = RequestOf<'produce'>;
type AnyResponse = ResponseInputOf<'produce'>;

/**
 * The responses of these frequent APIs are encoded in one go. Others are encoded in steps that yield the event loop.
 */
const hotPathApis: ReadonlySet<Api> = new Set<Api>([apis.produce, apis.fetch, apis.shareFetch]);

/** One Kafka protocol connection. Decodes frames, passes requests to the pipeline, and writes responses in order. */
export class KafkaConnection {
  readonly #options: KafkaConnectionOptions;
  readonly #frames: FrameReader;
  readonly #order = new ResponseOrder();
  readonly #queue: RequestQueue;
  readonly #responses: ResponseAccount;
  readonly #authenticator: SaslAuthenticator | undefined;
  #requester: Requester;
  #usedAt: Instant;
  #closed = false;
  #isWritable = true;
  #software = '';

  constructor(options: KafkaConnectionOptions) {
    const { stream, requester, pipeline, logins, maxRequestBytes, memory, now } = options;
    this.#options = options;
    this.#requester = requester;
    this.#usedAt = now();
    const evict = (reason: string) => this.#reject(reason);
    const intake = new RequestIntake(pipeline.memory, {
      pause: () => stream.pause(),
      resume: () => stream.resume(),
      limitReceiveWindow: (bytes) => stream.limitReceiveWindow?.(bytes),
      evict,
    });
    this.#responses = new ResponseAccount(pipeline.memory.responses, evict);
    this.#queue = new RequestQueue(pipeline.requestScheduler, intake, () =>
      this.#authenticator?.isBusy ? Number.POSITIVE_INFINITY : this.#order.inFlight,
    );
    this.#authenticator = logins && this.#createAuthenticator(logins);
    const admission = { intake, isProduce: startsProduceRequest };
    const frames = logins
      ? new FrameReader(Math.min(logins.messageBytesMax, maxRequestBytes), undefined, admission)
      : new FrameReader(maxRequestBytes, memory, admission);
    this.#frames = frames;
    stream.receive({
      get room() {
        return frames.room;
      },
      arrived: (bytes) => this.#onBytes(bytes),
      drained: () => {
        this.#isWritable = true;
        this.#settleResponses();
        this.#queue.drained();
      },
      closed: () => this.#close(),
    });
  }

  /** Closes after flushing the responses that are already written. Requests that arrive meanwhile are not executed. */
  end(): void {
    this.#options.stream.end();
    this.#close();
  }

  /** This connection's entry in the list of connected clients. */
  get client(): ConnectedClient {
    return { requester: this.#requester, software: this.#software, requests: this.#queue.requests };
  }

  /** When bytes were last received or sent; undefined while a request is in flight. */
  get idleSince(): Instant | undefined {
    return this.#order.inFlight > 0 ? undefined : this.#usedAt;
  }

  #createAuthenticator(logins: ListenerAuthenticator): SaslAuthenticator {
    const { stream, pipeline, maxRequestBytes, memory } = this.#options;
    return new SaslAuthenticator(
      logins,
      { address: stream.remoteAddress, isEncrypted: stream.isEncrypted ?? false },
      pipeline,
      {
        reserve: (api, header) => {
          const slot = this.#order.reserve(api, header);
          return (frame) => this.#respond(slot, frame);
        },
        authenticated: (identity) => {
          this.#requester = { ...this.#requester, identity };
          this.#frames.widen(maxRequestBytes, memory);
        },
        end: () => this.end(),
        reject: (what) => this.#reject(what),
      },
    );
  }

  #onBytes(bytes: number): void {
    if (this.#closed) return;
    this.#usedAt = this.#options.now();
    const isMidFrame = bytes < this.#frames.lackingBytes; // Common with TLS, which delivers 16 KiB at a time.
    const error = this.#frames.arrived(bytes, this.#enqueueFrame);
    if (isMidFrame) return;
    if (error !== undefined)
      this.#queue.add(() =>
        this.#reject(
          `sent ${describeInvalidFrame(error.start)} (read as ${error.size} bytes) instead of a Kafka request, which socket.request.max.bytes limits to ${this.#options.maxRequestBytes} bytes`,
        ),
      );
    this.#queue.work();
  }

  readonly #enqueueFrame: FrameTaker = (frame, hold, reservation) =>
    this.#queue.add(() => this.#onFrame(frame, hold, reservation));

  #onFrame(frame: Buffer, hold: Hold | undefined, given: Reservation | undefined): void {
    const reservation = given && handOver(given, frame.readInt16BE(0) === apis.produce.key);
    let header: RequestHeader;
    try {
      if (this.#authenticator?.intercept(frame)) return reservation?.release();
      header = readRequestHeader(frame);
    } catch (error) {
      return this.#closeOnError('reading the header of a request', error);
    }
    const { apiKey, apiVersion } = header;
    const api = apiByKey(apiKey);
    const handler = this.#options.pipeline.handler(apiKey);
    if (api === undefined || handler === undefined) return this.#reject(`sent a request for unknown API ${apiKey}`);
    const { min, max } = handler.versions;
    if (apiVersion < min || apiVersion > max) return this.#unsupported(api, handler, header);
    let request: AnyRequest;
    try {
      request = decodeRequest(api, apiVersion, frame, header.bodyAt) as unknown as AnyRequest;
    } catch (error) {
      return this.#closeOnError(`reading ${api.name} v${apiVersion}`, error);
    }
    if (api === apis.fetch) hold?.release(); // A decoded Fetch request has no field that points into its frame.
    this.#handle(handler, this.#order.reserve(api, header), request, { frame: hold, bytes: frame.length, reservation });
  }

  #handle(
    handler: ApiHandler,
    slot: ResponseSlot,
    request: AnyRequest,
    { frame, bytes, reservation }: RequestMemory,
  ): void {
    const { api, header } = slot;
    if (api === apis.apiVersions) this.#software = softwareOf(request as unknown as RequestOf<'apiVersions'>);
    const incoming = {
      name: handler.name as 'produce', // The API key ties the handler, request and response together.
      version: header.apiVersion,
      request,
      requester: this.#requesterFor(header.clientId),
      queue: this.#queue,
      frame,
      bytes,
      reservation,
      responses: this.#responses,
      outgoing: slot,
      takesRegions: this.#options.stream.takesRegions,
    };
    slot.work = this.#options.pipeline.handle(incoming, (error, response) => {
      try {
        if (error !== undefined) this.#fail(slot, handler, request, error);
        else if (api === apis.produce && request.acks === 0) this.#completeWithoutResponse(slot, response!);
        else this.#write(slot, response!);
      } catch (thrown) {
        this.#closeOnError(`responding to ${api.name} v${header.apiVersion}`, thrown);
      }
    });
  }

  /**
   * Responds with the error if the API allows it. Produce and Fetch clients would retry at once, so their connection is
   * closed instead, which makes them back off.
   */
  #fail(slot: ResponseSlot, handler: ApiHandler, request: AnyRequest, { code, message }: MoldauError): void {
    const error = { errorCode: code, errorMessage: message };
    const respond = hotPathApis.has(slot.api)
      ? undefined
      : failedResponse(handler as unknown as ApiHandler<'produce'>, request, slot.header.apiVersion, error);
    if (respond === undefined) this.#destroy();
    else this.#write(slot, respond);
  }

  #write(slot: ResponseSlot, response: AnyResponse): void {
    const { requestScheduler } = this.#options.pipeline;
    if (slot.api === apis.apiVersions)
      this.#authenticator?.onApiVersionsResponse(response as unknown as ResponseInputOf<'apiVersions'>);
    if (slot.api === apis.fetch) this.#order.hold(slot, regionsIn(response as unknown as ResponseInputOf<'fetch'>));
    if (requestScheduler.isSliceExhausted()) requestScheduler.schedule({ work: () => this.#encode(slot, response) });
    else this.#encode(slot, response);
  }

  #encode(slot: ResponseSlot, response: AnyResponse): void {
    if (this.#closed) return;
    const { api, header } = slot;
    const { apiVersion, correlationId } = header;
    const respond = (frame: readonly Part[]) => this.#respond(slot, frame);
    const failed = (error: unknown) => this.#closeOnError(`responding to ${api.name} v${apiVersion}`, error);
    if (!hotPathApis.has(api)) {
      const steps = responseFrameInSteps(api, apiVersion, correlationId, response as never);
      const { requestScheduler } = this.#options.pipeline;
      return runInSteps(requestScheduler, joinSteps(requestScheduler, steps), respond, failed);
    }
    let frame: readonly Part[];
    try {
      frame = responseParts(api, apiVersion, correlationId, response as never);
    } catch (error) {
      return failed(error);
    }
    respond(frame);
  }

  /**
   * With acks=0 there is no response, so closing the connection is the only way to make a producer refresh its
   * metadata.
   */
  #completeWithoutResponse(slot: ResponseSlot, { responses }: ResponseInputOf<'produce'>): void {
    const failed = responses.flatMap((topic) => topic.partitionResponses).find(({ errorCode }) => errorCode !== 0);
    if (failed === undefined) this.#respond(slot, undefined);
    else this.#reject(`sent a Produce request with acks=0 that failed: ${errorInfo(failed.errorCode).name}`);
  }

  /**
   * Handles a request in an unsupported version by closing the connection. Only ApiVersions gets a response instead,
   * which lists its supported versions and is encoded in version 0, so that every client can read it (KIP-511).
   */
  #unsupported(api: Api, { versions }: ApiHandler, header: RequestHeader): void {
    if (api !== apis.apiVersions) return this.#reject(`sent ${api.name} in unsupported version ${header.apiVersion}`);
    const response = {
      errorCode: Errors.UNSUPPORTED_VERSION,
      apiKeys: [{ apiKey: api.key, minVersion: versions.min, maxVersion: versions.max }],
    };
    this.#respond(this.#order.reserve(api, header), responseFrame(api, 0, header.correlationId, response));
  }

  #respond(slot: ResponseSlot, response: readonly Part[] | undefined): void {
    if (this.#closed) return;
    this.#usedAt = this.#options.now();
    if (response !== undefined && !hotPathApis.has(slot.api)) slot.chargedBytes = this.#responses.charge(response);
    const isWritable = this.#order.fill(slot, response, this.#options.stream);
    this.#isWritable &&= isWritable;
    this.#settleResponses();
    this.#queue.responseSent(isWritable);
  }

  #settleResponses(): void {
    if (this.#responses.chargedBytes === 0) return;
    if (this.#isWritable) this.#responses.sent(this.#order.unwrittenBytes);
    else this.#responses.written();
  }

  /** Reuses the `Requester`, because most clients send the same client id in every request. */
  #requesterFor(clientId: string | null): Requester {
    if (clientId !== this.#requester.clientId) this.#requester = { ...this.#requester, clientId };
    return this.#requester;
  }

  #reject(what: string): void {
    if (this.#closed) return;
    this.#options.logger.warn(`client ${this.#requester.remoteAddress} ${what}; connection closed`);
    this.#destroy();
  }

  #closeOnError(during: string, error: unknown): void {
    this.#options.pipeline.reportError(error, during, this.#requester);
    this.#destroy();
  }

  #destroy(): void {
    this.#options.stream.destroy();
    this.#close();
  }

  #close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#authenticator?.close();
    this.#frames.close();
    this.#responses.close();
    this.#queue.close();
    this.#order.abandon();
    this.#options.onClosed();
  }
}

/** The API key follows the size of the frame. */
function startsProduceRequest(start: Buffer): boolean {
  return start.length < 6 || start.readInt16BE(4) === apis.produce.key;
}

function regionsIn({ responses }: ResponseInputOf<'fetch'>): FileRegion[] {
  const regions: FileRegion[] = [];
  for (const { partitions } of responses) {
    for (const { records } of partitions) {
      if (Array.isArray(records)) for (const part of records) if (isRegion(part)) regions.push(part);
    }
  }
  return regions;
}

/** The name and version of the client library. Empty before ApiVersions v3, which added them. */
function softwareOf({ clientSoftwareName, clientSoftwareVersion }: RequestOf<'apiVersions'>): string {
  return `${clientSoftwareName} ${clientSoftwareVersion}`.trim();
}

/** Describes, for the log, what a client probably sent when the first bytes are not a valid Kafka frame. */
export function describeInvalidFrame(start: Buffer): string {
  if (/^(GET|HEAD|POST|PUT|DELE|OPTI|PATC|CONN|PRI )/.test(start.toString('latin1'))) return 'an HTTP request';
  if (start[0] === 0x16 && start[1] === 0x03) return 'a TLS hello';
  return 'a frame of impossible size';
}
