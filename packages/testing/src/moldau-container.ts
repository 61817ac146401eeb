import { setTimeout as sleep } from 'node:timers/promises';
import {
  AbstractStartedContainer,
  BoundPorts,
  GenericContainer,
  getContainerRuntimeClient,
  type InspectResult,
  type RestartOptions,
  type StartedTestContainer,
  Wait,
} from 'testcontainers';

/** The listener for other containers in the same network. It advertises this container's first network alias. */
const NETWORK_PORT = 9092;
/** The listener for the test. It advertises the mapped port on the host. */
const HOST_PORT = 9093;
const HTTP_PORT = 9094;
const SCHEMA_REGISTRY_PORT = 8081;
const STARTUP_MS = 60_000;
const POLL_MS = 20;

/** The mapped port is known only once the container runs, and changes at each start. So the node waits for this file. */
const ADVERTISED = '/tmp/advertised';
const SCRIPT = `until [ -s ${ADVERTISED} ]; do sleep 0.05; done
[ -z "$KAFKA_ADVERTISED_LISTENERS" ] ||
  echo 'warning: KAFKA_ADVERTISED_LISTENERS is replaced by the mapped ports; MOLDAU_ADVERTISED_LISTENERS overrides them' >&2
KAFKA_ADVERTISED_LISTENERS=$(cat ${ADVERTISED})
export KAFKA_ADVERTISED_LISTENERS
rm ${ADVERTISED}
exec moldau "$@"`;

/**
 * A single-node cluster in a container, for testcontainers. It uses the ports of `KafkaContainer`: 9093 for the test, and
 * 9092 for other containers. Pass node settings to `withEnvironment`, as in `{ KAFKA_NUM_PARTITIONS: '6' }`.
 */
export class MoldauContainer extends GenericContainer {
  #id = '';

  /** Defines a container without starting it. The image defaults to `moldau/moldau:dev`. */
  constructor(image = 'moldau/moldau:dev') {
    super(image);
    this.withExposedPorts(HOST_PORT, HTTP_PORT)
      .withEntrypoint(['sh', '-c', SCRIPT, 'moldau'])
      .withCommand(['server'])
      .withEnvironment({
        KAFKA_LISTENERS: `NETWORK://:${NETWORK_PORT},HOST://:${HOST_PORT}`,
        KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: '0',
        MOLDAU_HTTP_LISTENER: `:${HTTP_PORT}`,
      })
      .withWaitStrategy(Wait.forHttp('/readyz', HTTP_PORT))
      .withStartupTimeout(STARTUP_MS);
  }

  /** Makes the node serve the schema registry. Other containers of its network reach it on port 8081. */
  withSchemaRegistry(): this {
    return this.withExposedPorts(SCHEMA_REGISTRY_PORT).withEnvironment({
      MOLDAU_SCHEMA_REGISTRY_LISTENER: `:${SCHEMA_REGISTRY_PORT}`,
    });
  }

  /** Starts the container, and resolves when the node is ready for requests. */
  override async start(): Promise<StartedMoldauContainer> {
    return new StartedMoldauContainer(await super.start(), this.networkAliases[0]);
  }

  protected override async containerCreated(id: string): Promise<void> {
    this.#id = id;
  }

  protected override async containerStarting({ ports }: InspectResult, reused: boolean): Promise<void> {
    if (!reused) await advertise(this.#id, this.networkAliases[0], ports);
  }
}

/** A running {@link MoldauContainer}. Call `stop` at the end of the test, or declare it with `await using`. */
export class StartedMoldauContainer extends AbstractStartedContainer {
  readonly #alias: string | undefined;

  /** @internal Applications call {@link MoldauContainer.start} instead. */
  constructor(container: StartedTestContainer, alias: string | undefined) {
    super(container);
    this.#alias = alias;
  }

  /** Returns the `host:port` for the SDK and for Kafka clients in the test. It changes after a `restart`. */
  getBootstrapServers(): string {
    return `${this.getHost()}:${this.getMappedPort(HOST_PORT)}`;
  }

  /**
   * Returns the URL of the schema registry for the test. It changes after a `restart`.
   * @throws An error if the container was defined without {@link MoldauContainer.withSchemaRegistry}.
   */
  getSchemaRegistryUrl(): string {
    try {
      return `http://${this.getHost()}:${this.getMappedPort(SCHEMA_REGISTRY_PORT)}`;
    } catch (cause) {
      throw new Error('this container has no schema registry; call withSchemaRegistry() before start()', { cause });
    }
  }

  /** Restarts the node with its data. The node is killed, unless `timeout` allows time for a graceful shutdown. */
  override async restart(options?: Partial<RestartOptions>): Promise<void> {
    const { State } = await this.#inspect();
    const end = new AbortController();
    const restarted = super.restart(options).finally(() => end.abort());
    await Promise.all([restarted, this.#advertiseAfter(State.StartedAt, end.signal)]);
  }

  async #advertiseAfter(previousStart: string, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const { State, NetworkSettings } = await this.#inspect();
      const ports = Object.entries(NetworkSettings.Ports).flatMap(([port, hosts]) =>
        hosts ? [[port, hosts.map(({ HostIp, HostPort }) => ({ hostIp: HostIp, hostPort: Number(HostPort) }))]] : [],
      );
      if (State.StartedAt !== previousStart && ports.length > 0)
        return await advertise(this.getId(), this.#alias, Object.fromEntries(ports));
      await sleep(POLL_MS);
    }
  }

  async #inspect() {
    const { container } = await getContainerRuntimeClient();
    return await container.getById(this.getId()).inspect();
  }
}

async function advertise(id: string, alias: string | undefined, ports: InspectResult['ports']): Promise<void> {
  const { container, info } = await getContainerRuntimeClient();
  const { host, hostIps } = info.containerRuntime;
  const port = BoundPorts.fromInspectResult(hostIps, { ports } as InspectResult).getBinding(HOST_PORT);
  const listeners = `NETWORK://${alias ?? '$(hostname)'}:${NETWORK_PORT},HOST://${host}:${port}`;
  await container.exec(container.getById(id), ['sh', '-c', `echo "${listeners}" > ${ADVERTISED}`]);
}
