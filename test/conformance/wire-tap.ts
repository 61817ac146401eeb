import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';

/** A TCP proxy between clients and one broker that records what the clients send. */
export class WireTap {
  /** The broker's `host:port`. It is set later, because the broker starts with the proxy as its advertised address. */
  broker = '';
  readonly #server: Server;
  #captured: Buffer[][] = [];

  private constructor(server: Server) {
    this.#server = server.on('connection', (client) => this.#forward(client));
  }

  static async listen(): Promise<WireTap> {
    const server = createServer();
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return new WireTap(server);
  }

  get address(): string {
    const { address, port } = this.#server.address() as AddressInfo;
    return `${address}:${port}`;
  }

  /** Returns the bytes that clients have sent since the last call, with one buffer per connection. */
  take(): Buffer[] {
    const captured = this.#captured.map((chunks) => Buffer.concat(chunks));
    for (const chunks of this.#captured) chunks.length = 0;
    return captured;
  }

  close(): void {
    this.#server.close();
  }

  #forward(client: Socket): void {
    if (this.broker === '') return void client.destroy(); // `moldau up` checks that its advertised address accepts connections
    const [host, port] = this.broker.split(':');
    const broker = connect(Number(port), host);
    const chunks: Buffer[] = [];
    this.#captured.push(chunks);
    client.on('data', (chunk: Buffer) => chunks.push(chunk));
    client.pipe(broker).pipe(client);
    for (const [one, other] of [
      [client, broker],
      [broker, client],
    ] as const)
      one.on('error', () => other.destroy()); // as on a direct connection
  }
}
