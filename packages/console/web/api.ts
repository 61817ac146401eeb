import { signal } from '@preact/signals';

export type Method = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';

/** The three texts of every error. */
export interface Told {
  readonly code?: string;
  readonly what: string;
  readonly why?: string | null;
  readonly do?: string | null;
}

/** The status of a request that got no answer at all. */
const NO_ANSWER = 0;

/** A request that was not carried out, or of which that is not known. */
export class HttpError extends Error implements Told {
  readonly status: number;
  readonly code: string;
  readonly what: string;
  readonly why: string;
  readonly do: string;
  /** Of status 401: how visitors get in. */
  readonly access: string | undefined;

  constructor(status: number, told: Told, access?: string) {
    super(told.what);
    this.status = status;
    this.code = told.code ?? '';
    this.what = told.what;
    this.why = told.why ?? '';
    this.do = told.do ?? '';
    this.access = access;
  }

  /** A change that ends so may have been made all the same. */
  get isUnsure(): boolean {
    return [NO_ANSWER, 502, 504].includes(this.status);
  }

  /** Whether the same request can succeed later. */
  get mayPass(): boolean {
    return this.status === NO_ANSWER || this.status === 429 || this.status >= 500;
  }
}

/** Counts the answers that ask for a login. */
export const loginsAsked = signal(0);

/** What early.ts has asked for, by path. Each answer is used once. */
const askedEarly: Map<string, Promise<Response>> = Reflect.get(globalThis, 'askedEarly') ?? new Map();
Reflect.set(globalThis, 'askedEarly', askedEarly);

/** A name as a part of a route. Browsers would take `..` for a step up, and `figures` is a route of its own. */
export function named(name: string): string {
  return encodeURIComponent((/^(?:\.\.?$|figures$|~)/.test(name) ? `~${name}` : name).toWellFormed());
}

/** Asks a route of `api/v1`. Throws an HttpError, or what `signal` was aborted with. */
export async function ask<T>(method: Method, path: string, body?: unknown, signal?: AbortSignal): Promise<T> {
  const content = body === undefined && method === 'GET' ? undefined : JSON.stringify(body ?? {});
  return await answerOf(await send(method, path, content, 'application/json', signal), signal);
}

/** Sends lines of NDJSON. */
export async function sendLines<T>(path: string, lines: string): Promise<T> {
  return await answerOf(await send('POST', path, lines, 'application/x-ndjson'));
}

/** Reads an answer in NDJSON while it comes: all whole lines of a chunk at once. */
export async function readLines<T>(response: Response, take: (lines: T[]) => void, signal: AbortSignal): Promise<void> {
  const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader();
  for (let rest = ''; ; ) {
    const { done, value } = await reader.read().catch((error) => unanswered(error, signal));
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
  const asked = early ?? fetch(`api/v1/${path}`, { method, signal: signal ?? null, ...content });
  const response = await asked.catch((error) => unanswered(error, signal));
  if (response.ok) return response;
  if (response.status === 401 && path !== 'session') loginsAsked.value++;
  const answer = await response.json().catch(() => undefined);
  if (answer?.error?.what) throw new HttpError(response.status, answer.error, answer.access);
  throw new HttpError(response.status, {
    what: `The answer has status ${response.status}`,
    why: 'it does not come from the API of a node',
    do: 'look at the proxy before the console',
  });
}

/** Whatever was thrown, with the three texts. */
export function toHttpError(error: unknown): HttpError {
  if (error instanceof HttpError) return error;
  return new HttpError(400, { what: error instanceof Error ? error.message : String(error) });
}

function takeEarly(path: string): Promise<Response> | undefined {
  const response = askedEarly.get(path);
  askedEarly.delete(path);
  return response;
}

async function answerOf<T>(response: Response, signal?: AbortSignal): Promise<T> {
  const text = await response.text().catch((error) => unanswered(error, signal));
  return text === '' ? (undefined as T) : JSON.parse(text);
}

function unanswered(error: unknown, signal: AbortSignal | undefined): never {
  if (signal?.aborted && signal.reason?.name !== 'TimeoutError') throw error;
  throw new HttpError(NO_ANSWER, {
    code: 'NO_ANSWER',
    what: 'The node that serves this page does not answer',
    why: 'it has ended, or the way to it is cut',
    do: 'start it, or open the console of another node',
  });
}
