import type { Configuration, Logger } from '@moldau/core';
import { type InProcessRegistry, Server } from '@moldau/server/io';

const READY_TIMEOUT_MS = 30_000;
const POLL_MS = 2;

/** A node of a test cluster, running or not; what it has on disk and where it listens stay the same. */
export class TestNode {
  readonly id: number;
  readonly #configuration: Configuration;
  readonly #logger: Logger;
  readonly #neighbours: InProcessRegistry | undefined;
  #server: Server | undefined;

  constructor(configuration: Configuration, logger: Logger, neighbours?: InProcessRegistry) {
    this.id = configuration['node.id'];
    this.#configuration = configuration;
    this.#neighbours = neighbours;
    this.#logger = logger.child({ node: this.id });
  }

  /** Throws a StartRefused when another process has taken one of its ports meanwhile. */
  async start(): Promise<void> {
    this.#server = await Server.start({
      configuration: this.#configuration,
      logger: this.#logger,
      neighbours: this.#neighbours,
      halt: (reason) => {
        throw new Error(`node ${this.id} halted: ${reason}`);
      },
    });
  }

  /** Resolves when it takes part: a produce right after it succeeds. */
  async ready(): Promise<void> {
    const patience = AbortSignal.timeout(READY_TIMEOUT_MS);
    while (this.#server?.isReady === false) {
      if (patience.aborted) throw new Error(`node ${this.id} is not ready after ${READY_TIMEOUT_MS} ms`);
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
  }

  /** `kill`: without a word to anybody. Does nothing when it is not running. */
  async end(how: 'stop' | 'kill'): Promise<void> {
    const server = this.#server;
    this.#server = undefined;
    await server?.[how]();
  }
}
