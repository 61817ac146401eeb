import { signal } from '@preact/signals';

export { named } from '../src/shapes/path-names.ts';

export type Method = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';

/** The three parts of every error message: what failed, why, and what to do. */
export interface ErrorText {
  readonly code?: string;
  readonly what: string;
  readonly why?: string | null;
  readonly do?: string | null;
}

/** The status of a request that got no response. */
const NO_RESPONSE = 0;

/** A request that failed, or whose outcome is unknown. */
export class HttpError extends Error implements ErrorText {
  readonly status: number;
  readonly code: string;
  readonly what: string;
  readonly why: string;
  readonly do: string;
  /** With status 401, the kind of authentication that the console requires. */
  readonly access: string | undefined;

  constructor(status: number, details: ErrorText, access?: string) {
    super(details.what);
    this.status = status;
    this.code = details.code ?? '';
    this.what = details.what;
    this.why = details.why ?? '';
    this.do = details.do ?? '';
    this.access = access;
  }

  /** Whether a change that failed with this error may still have been applied. */
  get isUnsure(): boolean {
    return [NO_RESPONSE, 502, 504].includes(this.status);
  }

  /** Whether the same request can succeed later. */
  get mayPass(): boolean {
    return this.status === NO_RESPONSE || this.status === 429 || this.status >= 500;
  }
}

/** Counts the 401 responses. */
export const unauthorizedCount = signal(0);

/** The requests that early.ts started, by path. Each response is used once. */
const earlyRequests: Map<string, Promise<Response>> = Reflect.get(globalThis, 'earlyRequests') ?? new Map();
Reflect.set(globalThis, 'earlyRequests', earlyRequests);

/** Calls a route of `api/v1`. Throws an HttpError, or the abort reason of `signal`. */
export async function callApi<T>(method: Method, path: string, body?: unknown, signal?: AbortSignal): Promise<T> {
  const content = body === undefined && method === 'GET' ? undefined : JSON.stringify(body ?? {});
  return await parseResponse(await send(method, path, content, 'application/json', signal), signal);
}

/** Sends lines of NDJSON. */
export async function sendLines<T>(path: string, lines: string): Promise<T> {
  return await parseResponse(await send('POST', path, lines, 'application/x-ndjson'));
}

/** Reads an NDJSON response as it arrives, and passes on the complete lines of each chunk. */
export async function readLines<T>(response: Response, take: (lines: T[]) => void, signal: AbortSignal): Promise<void> {
  const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader();
  for (let rest = ''; ;) {
    const { done, value } = await reader.read().catch((error) => throwNoResponse(error, signal));
    if (done) return;
    const lines = value.split('\n');
    lines[0] = rest + lines[0];
    rest = lines.pop()!;
    take(lines.filter(Boolean).map((line) => JSON.parse(line)));
  }
}

export async function send(
  method: Method,
  path: string,
  body?: string,
  type = 'application/json',
  signal?: AbortSignal,
): Promise<Response> {
  const content = body === undefined ? {} : { body, headers: { 'content-type': type } };
  const early = method === 'GET' ? takeEarly(path) : undefined;
  const pending = early ?? fetch(`api/v1/${path}`, { method, signal: signal ?? null, ...content });
  const response = await pending.catch((error) => throwNoResponse(error, signal));
  if (response.ok) return response;
  if (response.status === 401 && path !== 'session') unauthorizedCount.value++;
  const errorBody = await response.json().catch(() => undefined);
  if (errorBody?.error?.what) throw new HttpError(response.status, errorBody.error, errorBody.access);
  throw new HttpError(response.status, {
    what: `Unexpected response with status ${response.status}`,
    why: "it did not come from a node's API",
    do: 'check the proxy in front of the console',
  });
}

/** Converts any thrown value to an HttpError. */
export function toHttpError(error: unknown): HttpError {
  if (error instanceof HttpError) return error;
  return new HttpError(400, { what: error instanceof Error ? error.message : String(error) });
}

function takeEarly(path: string): Promise<Response> | undefined {
  const response = earlyRequests.get(path);
  earlyRequests.delete(path);
  return response;
}

async function parseResponse<T>(response: Response, signal?: AbortSignal): Promise<T> {
  const text = await response.text().catch((error) => throwNoResponse(error, signal));
  return text === '' ? (undefined as T) : JSON.parse(text);
}

function throwNoResponse(error: unknown, signal: AbortSignal | undefined): never {
  if (signal?.aborted && signal.reason?.name !== 'TimeoutError') throw error;
  throw new HttpError(NO_RESPONSE, {
    code: 'NO_RESPONSE',
    what: 'The node that serves this page does not respond',
    why: 'it is down or unreachable',
    do: 'start it, or open the console of another node',
  });
}
