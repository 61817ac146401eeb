import {
  type ByteStream,
  Errors,
  errorInfo,
  type FileRegion,
  type FrameMemory,
  FrameReader,
  type FrameTaker,
  type Hold,
  type Instant,
  isRegion,
  type Logger,
  type MoldauError,
  type Part,
  pushAll,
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
import type { ListenerLogins } from '@moldau/security';
import { type ApiHandler, failedResponse } from '../requests/api-handler.ts';
import type { ConnectedClient } from '../requests/client-roll.ts';
import { answerInSteps } from '../requests/long-answers.ts';
import type { RequestGate } from '../requests/request-gate.ts';
import { RequestLine } from '../requests/request-line.ts';
import type { Requester } from '../requests/requester.ts';
import { intruder } from './intruder.ts';
import { KafkaLogin } from './kafka-login.ts';
import { type Place, ResponseOrder } from './response-order.ts';

export interface KafkaConnectionOptions {
  readonly stream: ByteStream;
  readonly by: Requester;
  readonly gate: RequestGate;
  /** Of a listener with SASL. */
  readonly logins?: ListenerLogins | undefined;
  /** socket.request.max.bytes */
  readonly maxRequestBytes: number;
  readonly memory: FrameMemory;
  readonly now: () => Instant;
  readonly logger: Logger;
  readonly onClosed: () => void;
}

type AnyRequest = RequestOf<'produce'>;
type AnyResponse = ResponseInputOf<'produce'>;

/** Answered ten thousand times a second, so in one step. */
const frequent: ReadonlySet<Api> = new Set<Api>([apis.produce, apis.fetch]);

/** A client that speaks Kafka's protocol: frames in, requests to the gate, answers out in order. */
export class KafkaConnection {
  readonly #options: KafkaConnectionOptions;
  readonly #frames: FrameReader;
  readonly #order = new ResponseOrder();
  readonly #line: RequestLine;
  readonly #login: KafkaLogin | undefined;
  #by: Requester;
  #usedAt: Instant;
  #closed = false;
  #software = '';

  constructor(options: KafkaConnectionOptions) {
    const { stream, by, gate, logins, maxRequestBytes, memory, now } = options;
    this.#options = options;
    this.#by = by;
    this.#usedAt = now();
    this.#line = new RequestLine(gate.turns, stream, () =>
      this.#login?.isBusy ? Number.POSITIVE_INFINITY : this.#order.inFlight,
    );
    this.#login = logins && this.#loginAt(logins);
    const frames = logins
      ? new FrameReader(Math.min(logins.messageBytesMax, maxRequestBytes))
      : new FrameReader(maxRequestBytes, memory);
    this.#frames = frames;
    stream.receive({
      get room() {
        return frames.room;
      },
      arrived: (bytes) => this.#take(bytes),
      drained: () => this.#line.drained(),
      closed: () => this.#close(),
    });
  }

  /** Closes after what is answered by now. What still comes until then could not be answered, so it is not done either. */
  end(): void {
    this.#options.stream.end();
    this.#close();
  }

  /** For the list of who is connected. */
  get client(): ConnectedClient {
    return { by: this.#by, software: this.#software, requests: this.#line.requests };
  }

  /** When bytes last came or went; undefined while a request is in work. */
  get idleSince(): Instant | undefined {
    return this.#order.inFlight > 0 ? undefined : this.#usedAt;
  }

  #loginAt(logins: ListenerLogins): KafkaLogin {
    const { stream, gate, maxRequestBytes, memory } = this.#options;
    return new KafkaLogin(logins, { address: stream.remoteAddress, isEncrypted: stream.isEncrypted ?? false }, gate, {
      reserve: (api, header) => {
        const place = this.#order.take(api, header);
        return (frame) => this.#answer(place, frame);
      },
      loggedIn: (identity) => {
        this.#by = { ...this.#by, identity };
        this.#frames.widen(maxRequestBytes, memory);
      },
      end: () => this.end(),
      refuse: (what) => this.#refuse(what),
    });
  }

  #take(bytes: number): void {
    if (this.#closed) return;
    this.#usedAt = this.#options.now();
    const isAmidFrame = bytes < this.#frames.lackingBytes; // under TLS sixty times for each megabyte
    const error = this.#frames.arrived(bytes, this.#queue);
    if (isAmidFrame) return;
    if (error !== undefined)
      this.#line.add(() => this.#refuse(`sent ${intruder(error.start)} (read as ${error.size} bytes)`));
    this.#line.work();
  }

  readonly #queue: FrameTaker = (frame, hold) => this.#line.add(() => this.#request(frame, hold));

  #request(frame: Buffer, hold: Hold | undefined): void {
    let header: RequestHeader;
    try {
      if (this.#login?.takes(frame)) return;
      header = readRequestHeader(frame);
    } catch (error) {
      return this.#giveUp('reading the header of a request', error);
    }
    const { apiKey, apiVersion } = header;
    const api = apiByKey(apiKey);
    const handler = this.#options.gate.handler(apiKey);
    if (api === undefined || handler === undefined) return this.#refuse(`asked for unknown API ${apiKey}`);
    const { min, max } = handler.versions;
    if (apiVersion < min || apiVersion > max) return this.#unsupported(api, handler, header);
    let request: AnyRequest;
    try {
      request = decodeRequest(api, apiVersion, frame, header.bodyAt) as unknown as AnyRequest;
    } catch (error) {
      return this.#giveUp(`reading ${api.name} v${apiVersion}`, error);
    }
    this.#handle(handler, this.#order.take(api, header), request, hold);
  }

  #handle(handler: ApiHandler, place: Place, request: AnyRequest, frame: Hold | undefined): void {
    const { api, header } = place;
    if (api === apis.apiVersions) this.#software = softwareOf(request as unknown as RequestOf<'apiVersions'>);
    const asked = {
      name: handler.name as 'produce', // handler, request and response belong to the same API by the key they share
      version: header.apiVersion,
      request,
      by: this.#requester(header.clientId),
      line: this.#line,
      frame,
      takesRegions: this.#options.stream.takesRegions,
    };
    place.work = this.#options.gate.handle(asked, (error, response) => {
      try {
        if (error !== undefined) this.#fail(place, handler, request, error);
        else if (api === apis.produce && request.acks === 0) this.#keepSilent(place, response!);
        else this.#write(place, response!);
      } catch (thrown) {
        this.#giveUp(`answering ${api.name} v${header.apiVersion}`, thrown);
      }
    });
  }

  /** Clients that ask all the time would do so again at once. The end of a connection makes them pause. */
  #fail(place: Place, handler: ApiHandler, request: AnyRequest, { code, message }: MoldauError): void {
    const error = { errorCode: code, errorMessage: message };
    const answer = frequent.has(place.api)
      ? undefined
      : failedResponse(handler, request as never, place.header.apiVersion, error);
    if (answer === undefined) this.#destroy();
    else this.#write(place, answer as AnyResponse);
  }

  #write(place: Place, response: AnyResponse): void {
    const { turns } = this.#options.gate;
    if (place.api === apis.apiVersions)
      this.#login?.versionsAnswered(response as unknown as ResponseInputOf<'apiVersions'>);
    if (place.api === apis.fetch) this.#order.hold(place, regionsIn(response as unknown as ResponseInputOf<'fetch'>));
    if (turns.isOver()) turns.goOnLater({ work: () => this.#encode(place, response) });
    else this.#encode(place, response);
  }

  #encode(place: Place, response: AnyResponse): void {
    if (this.#closed) return;
    const { api, header } = place;
    const { apiVersion, correlationId } = header;
    const answer = (frame: readonly Part[]) => this.#answer(place, frame);
    const failed = (error: unknown) => this.#giveUp(`answering ${api.name} v${apiVersion}`, error);
    if (!frequent.has(api)) {
      const steps = responseFrameInSteps(api, apiVersion, correlationId, response as never);
      return answerInSteps(this.#options.gate.turns, steps, answer, failed);
    }
    let frame: readonly Part[];
    try {
      frame = responseParts(api, apiVersion, correlationId, response as never);
    } catch (error) {
      return failed(error);
    }
    answer(frame);
  }

  /** With acks=0 a closed connection is the only way to tell a producer that it should look for another leader. */
  #keepSilent(place: Place, { responses }: ResponseInputOf<'produce'>): void {
    const failed = responses.flatMap((topic) => topic.partitionResponses).find(({ errorCode }) => errorCode !== 0);
    if (failed === undefined) this.#answer(place, undefined);
    else this.#refuse(`produced with acks=0 and failed: ${errorInfo(failed.errorCode).name}`);
  }

  /** KIP-511: only ApiVersions has an answer every client can read, in version 0, saying what it may ask instead. */
  #unsupported(api: Api, { versions }: ApiHandler, header: RequestHeader): void {
    if (api !== apis.apiVersions) return this.#refuse(`sent ${api.name} in unsupported version ${header.apiVersion}`);
    const response = {
      errorCode: Errors.UNSUPPORTED_VERSION,
      apiKeys: [{ apiKey: api.key, minVersion: versions.min, maxVersion: versions.max }],
    };
    this.#answer(this.#order.take(api, header), responseFrame(api, 0, header.correlationId, response));
  }

  #answer(place: Place, response: readonly Part[] | undefined): void {
    if (this.#closed) return;
    this.#usedAt = this.#options.now();
    this.#line.answered(this.#order.fill(place, response, this.#options.stream));
  }

  /** Most clients keep one name for all their requests. */
  #requester(clientId: string | null): Requester {
    if (clientId !== this.#by.clientId) this.#by = { ...this.#by, clientId };
    return this.#by;
  }

  #refuse(what: string): void {
    if (this.#closed) return;
    this.#options.logger.warn(`client ${this.#by.remoteAddress} ${what}; connection closed`);
    this.#destroy();
  }

  #giveUp(during: string, error: unknown): void {
    this.#options.gate.explained(error, during, this.#by);
    this.#destroy();
  }

  #destroy(): void {
    this.#options.stream.destroy();
    this.#close();
  }

  #close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#login?.close();
    this.#frames.close();
    this.#line.close();
    this.#order.abandon();
    this.#options.onClosed();
  }
}

function regionsIn({ responses }: ResponseInputOf<'fetch'>): FileRegion[] {
  const regions: FileRegion[] = [];
  for (const { partitions } of responses) {
    for (const { records } of partitions) if (Array.isArray(records)) pushAll(regions, records.filter(isRegion));
  }
  return regions;
}

/** Empty before version 3. */
function softwareOf({ clientSoftwareName, clientSoftwareVersion }: RequestOf<'apiVersions'>): string {
  return `${clientSoftwareName} ${clientSoftwareVersion}`.trim();
}
