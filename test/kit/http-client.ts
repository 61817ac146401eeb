import { type IncomingHttpHeaders, type IncomingMessage, request } from 'node:http';
import { request as requestOverTls } from 'node:https';
import { createInterface } from 'node:readline';
import type { Failure, LiveEvent, Progress, RecordLine } from '@moldau/operations/shapes';

export interface HttpResult {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly bytes: Buffer;
  readonly text: string;
  // biome-ignore lint/suspicious/noExplicitAny: tests look at what they expect
  readonly json: any;
}

export interface Found {
  readonly records: RecordLine[];
  readonly progress: Progress | undefined;
  readonly next: string | undefined;
  readonly ended: string | undefined;
  readonly error: Failure | undefined;
}

type Headers = Readonly<Record<string, string>>;

/** An HTTP client for one node. Unlike `fetch`, it can set any header, including Host. */
export class HttpClient {
  readonly #address: string;
  readonly #headers: Headers;
  readonly #ca: Buffer | undefined;

  /** With the certificate of a CA, the client uses TLS. */
  constructor(address: string, headers: Headers = {}, ca?: Buffer) {
    this.#ca = ca;
    this.#address = address;
    this.#headers = headers;
  }

  with(headers: Headers): HttpClient {
    return new HttpClient(this.#address, { ...this.#headers, ...headers }, this.#ca);
  }

  /**
   * `line` is an API route such as `GET topics`, or an absolute path such as `GET /metrics`. An object body is sent as
   * JSON.
   */
  async send(line: string, body?: unknown): Promise<HttpResult> {
    const response = await this.#open(line, body);
    const bytes = Buffer.concat(await response.toArray());
    const isJson =
      /^application\/(?:.+\+)?json$/.test(response.headers['content-type'] ?? '') &&
      bytes.length > 0 &&
      !response.headers['content-encoding'];
    const text = bytes.length < 2 ** 25 ? bytes.toString() : '';
    return {
      status: response.statusCode!,
      headers: response.headers,
      bytes,
      text,
      json: isJson ? JSON.parse(text) : undefined,
    };
  }

  /** Throws unless the status is 200. */
  async json(line: string, body?: unknown): Promise<HttpResult['json']> {
    const { status, json, text } = await this.send(line, body);
    if (status !== 200) throw new Error(`${line}: ${status} ${text}`);
    return json;
  }

  async search(topic: string, search: object = {}): Promise<Found> {
    const { text } = await this.send(`POST topics/${topic}/search`, search);
    const lines = text
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line));
    const { next, ended, error } = lines.at(-1);
    const progress = lines.findLast((line) => 'progress' in line)?.progress;
    return { records: lines.filter((line) => 'offset' in line), progress, next, ended, error };
  }

  /** Collects the JSON lines of an event stream or a record stream. */
  async follow<Line = LiveEvent>(path: string) {
    const response = await this.#open(`GET ${path}`);
    const stream = {
      status: response.statusCode!,
      lines: [] as Line[],
      isOver: false,
      [Symbol.dispose]: () => void response.destroy(),
    };
    response.once('close', () => Object.assign(stream, { isOver: true }));
    createInterface(response)
      .on('error', () => {})
      .on('line', (line) => /^(?:data: )?\{"/.test(line) && stream.lines.push(JSON.parse(line.replace(/^data: /, ''))));
    return stream;
  }

  #open(line: string, body?: unknown): Promise<IncomingMessage> {
    const [method, path] = line.split(' ') as [string, string];
    const text = body === undefined || typeof body === 'string' || Buffer.isBuffer(body) ? body : JSON.stringify(body);
    const length =
      text === undefined || 'transfer-encoding' in this.#headers ? {} : { 'content-length': Buffer.byteLength(text) };
    const headers = { ...(text !== undefined && { 'content-type': 'application/json' }), ...length, ...this.#headers };
    const { hostname, port } = new URL(`http://${this.#address}`);
    const options = { hostname, port, method, headers, path: path.startsWith('/') ? path : `/api/v1/${path}` };
    const send = this.#ca === undefined ? request : requestOverTls;
    return new Promise((resolve, reject) =>
      send({ ...options, ca: this.#ca }, resolve)
        .on('error', reject)
        .end(text),
    );
  }
}
