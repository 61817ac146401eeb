// A load that repeats one request as fast as the broker responds, and checks every response.
import { setTimeout as sleep } from 'node:timers/promises';
import { Errors, errorInfo } from '@moldau/core';
import { type ApiName, apis, type RequestInputOf, type ResponseOf } from '@moldau/kafka-protocol';
import { frameOf, responseOf } from '../../kit/protocol/frames.ts';
import { KafkaConversation } from '../../kit/protocol/kafka-conversation.ts';
import { within } from '../../kit/until.ts';

/** Each client waits for a response before it sends its next request. */
const CLIENTS = 4;
/** A closed connection occupies its port for a minute, so one run opens no more than this. */
const CONNECTIONS_MAX = 5000;
/** How long the last responses of a run may take. */
const GRACE_MS = 60_000;
const RETRY_MS = 20;
/** Both systems serve the latest version of every other API. */
const VERSIONS: Partial<Record<ApiName, number>> = { initProducerId: 5 };

/** Puts the broker at `port` under load, and resolves to the number of requests or connections that it has served. */
export type RequestLoad = (port: number, seconds: number) => Promise<number>;

/** A request that is encoded once. */
export class EncodedRequest<Name extends ApiName> {
  readonly #name: Name;
  readonly #version: number;
  readonly #frame: Buffer;
  readonly #isComplete: (response: ResponseOf<Name>) => boolean;
  #checked: { readonly frame: Buffer; readonly response: ResponseOf<Name> } | undefined;

  /** `isComplete` says whether a response without errors also has all that was requested. */
  constructor(name: Name, request: RequestInputOf<Name>, isComplete = (_response: ResponseOf<Name>) => true) {
    this.#name = name;
    this.#version = VERSIONS[name] ?? apis[name].versions.max;
    this.#frame = frameOf(name, request, this.#version, { clientId: 'bench' });
    this.#isComplete = isComplete;
  }

  /** Rejects if the response has an error or is incomplete. A response that equals the last one is not decoded again. */
  async send(connection: KafkaConversation): Promise<ResponseOf<Name>> {
    const { name } = apis[this.#name];
    connection.send(this.#frame);
    const frame = await connection.frame();
    if (frame === 'closed') throw new Error(`the broker closed the connection instead of responding to ${name}`);
    if (this.#checked?.frame.equals(frame)) return this.#checked.response;
    const response = responseOf(this.#name, this.#version, frame);
    const errorCode = firstError(response);
    // Kafka responds like this while it waits for its next block of producer ids.
    if (this.#name === 'initProducerId' && errorCode === Errors.COORDINATOR_LOAD_IN_PROGRESS)
      return await sleep(RETRY_MS).then(() => this.send(connection));
    if (errorCode !== Errors.NONE) throw new Error(`${name} failed with ${errorInfo(errorCode).name}`);
    if (!this.#isComplete(response)) throw new Error(`the response to ${name} is incomplete`);
    this.#checked = { frame, response };
    return response;
  }
}

/** Sends the request again and again on lasting connections. */
export function repeated<Name extends ApiName>(
  name: Name,
  request: RequestInputOf<Name>,
  isComplete?: (response: ResponseOf<Name>) => boolean,
): RequestLoad {
  return repeatedByEach(name, () => request, isComplete);
}

/** Gives each client its own request, as the members of groups have. Clients are numbered from 0. */
export function repeatedByEach<Name extends ApiName>(
  name: Name,
  requestOf: (client: number) => RequestInputOf<Name>,
  isComplete?: (response: ResponseOf<Name>) => boolean,
): RequestLoad {
  const requests = Array.from(
    { length: CLIENTS },
    (_, client) => new EncodedRequest(name, requestOf(client), isComplete),
  );
  return async (port, seconds) => {
    const connections = await Promise.all(Array.from({ length: CLIENTS }, () => KafkaConversation.open(port)));
    try {
      return await repeat((client) => requests[client]!.send(connections[client]!), seconds);
    } finally {
      for (const connection of connections) connection.close();
    }
  };
}

/** Runs `use` again and again, each time on a new connection. */
export function reconnecting(use: (connection: KafkaConversation) => Promise<unknown>): RequestLoad {
  return (port, seconds) => repeat(() => withConnection(port, use), seconds, CONNECTIONS_MAX);
}

/** Resolves when the broker has closed its side of the connection too. */
export async function withConnection<Result>(
  port: number,
  use: (connection: KafkaConversation) => Promise<Result>,
): Promise<Result> {
  using connection = await KafkaConversation.open(port);
  const result = await use(connection);
  await connection.end();
  return result;
}

async function repeat(work: (client: number) => Promise<unknown>, seconds: number, most = Infinity): Promise<number> {
  const end = performance.now() + 1000 * seconds;
  let begun = 0;
  const clients = Array.from({ length: CLIENTS }, async (_, client) => {
    do {
      begun++;
      await work(client);
    } while (begun < most && performance.now() < end);
  });
  await within('a run of requests', Promise.all(clients), 1000 * seconds + GRACE_MS);
  return begun;
}

/** Searches a response at every depth. */
function firstError(value: unknown): number {
  if (typeof value !== 'object' || value === null || Buffer.isBuffer(value)) return Errors.NONE;
  if ('errorCode' in value && value.errorCode !== Errors.NONE) return value.errorCode as number;
  for (const part of Object.values(value)) {
    const errorCode = firstError(part);
    if (errorCode !== Errors.NONE) return errorCode;
  }
  return Errors.NONE;
}
