import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { splitAddress } from '@moldau/core';
import { type ApiName, apis, decodeRequest, type RequestOf, readRequestHeader } from '@moldau/kafka-protocol';

const SIZE_BYTES = 4;

export interface SeenRequest<Name extends ApiName = ApiName> {
  readonly api: Name;
  readonly version: number;
  readonly clientId: string | null;
  body(): RequestOf<Name>;
}

/** A request that the broker has not received yet. The later requests of its connection wait behind it. */
export interface HeldRequest {
  /** Closes the client's side of the connection. The broker's side stays open. */
  disconnect(): void;
  /** Forwards the request, and resolves when the broker responds. */
  release(): Promise<void>;
}

/** A plaintext proxy on loopback for one broker, which must advertise the proxy's address. */
export class RequestProxy implements AsyncDisposable {
  /** The address of the broker. Connections are closed while it is unknown. */
  target: string | undefined;
  /** Called for each request before it is forwarded. */
  onRequest: ((request: SeenRequest) => void) | undefined;
  readonly #server = createServer({ noDelay: true }, (near) => void this.#forward(near).catch(() => near.destroy()));
  readonly #clientIds = new Map<Socket, string | null>();
  readonly #holds = new Map<string, (held: HeldRequest) => void>();

  static async start(): Promise<RequestProxy> {
    const proxy = new RequestProxy();
    await once(proxy.#server.listen(0, '127.0.0.1'), 'listening');
    return proxy;
  }

  get address(): string {
    return `127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  connectionsOf(clientId: string): Socket[] {
    return [...this.#clientIds].flatMap(([socket, id]) => (id === clientId ? [socket] : []));
  }

  /** Holds back the next request of this client and API. */
  hold(clientId: string, api: ApiName): Promise<HeldRequest> {
    return new Promise((resolve) => this.#holds.set(`${api} ${clientId}`, resolve));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const socket of this.#clientIds.keys()) socket.destroy();
    await once(this.#server.close(), 'close');
  }

  async #forward(near: Socket): Promise<void> {
    this.#clientIds.set(near, null);
    near.on('error', () => {}).once('close', () => this.#clientIds.delete(near));
    const far = connect({ ...splitAddress(this.target!), noDelay: true }).on('error', () => {});
    far.on('data', (bytes) => near.write(bytes)).once('close', () => near.destroySoon());
    try {
      for await (const frame of framesOf(near)) {
        const request = describeRequest(frame);
        if (!near.destroyed) this.#clientIds.set(near, request.clientId);
        this.onRequest?.(request);
        await this.#holdBack(request, near, far);
        far.write(frame);
        // Kafka does not respond on a connection that has ended.
        if (near.destroyed) await once(far, 'data');
      }
    } finally {
      far.end();
    }
  }

  async #holdBack({ api, clientId }: SeenRequest, near: Socket, far: Socket): Promise<void> {
    const onHeld = this.#holds.get(`${api} ${clientId}`);
    if (onHeld === undefined) return;
    this.#holds.delete(`${api} ${clientId}`);
    const released = Promise.withResolvers<void>();
    const release = async () => {
      released.resolve();
      await once(far, 'data');
    };
    onHeld({ disconnect: () => near.destroy(), release });
    await released.promise;
  }
}

async function* framesOf(socket: Socket): AsyncGenerator<Buffer> {
  let bytes = Buffer.alloc(0);
  for await (const chunk of socket) {
    bytes = Buffer.concat([bytes, chunk]);
    while (bytes.length >= SIZE_BYTES && bytes.length >= SIZE_BYTES + bytes.readUInt32BE()) {
      const end = SIZE_BYTES + bytes.readUInt32BE();
      yield bytes.subarray(0, end);
      bytes = bytes.subarray(end);
    }
  }
}

function describeRequest(frame: Buffer): SeenRequest {
  const { apiKey, apiVersion: version, clientId, bodyAt } = readRequestHeader(frame, SIZE_BYTES);
  const api = (Object.keys(apis) as ApiName[]).find((name) => apis[name].key === apiKey)!;
  return { api, version, clientId, body: () => decodeRequest(apis[api] as never, version, frame, bodyAt) as never };
}
