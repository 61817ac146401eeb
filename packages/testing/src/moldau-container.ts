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

/** For containers of the same network, by the first alias of this one. */
const NETWORK_PORT = 9092;
/** For the test, by the port that it is given on the machine of the test. */
const HOST_PORT = 9093;
const HTTP_PORT = 9094;
const STARTUP_MS = 60_000;
const POLL_MS = 20;

/** What clients are told is known when the container runs already, and another port after each start. So the node waits for it. */
const ADVERTISED = '/tmp/advertised';
const SCRIPT = `until [ -s ${ADVERTISED} ]; do sleep 0.05; done
[ -z "$KAFKA_ADVERTISED_LISTENERS" ] ||
  echo 'warning: KAFKA_ADVERTISED_LISTENERS is replaced by the mapped ports; MOLDAU_ADVERTISED_LISTENERS overrides them' >&2
KAFKA_ADVERTISED_LISTENERS=$(cat ${ADVERTISED})
export KAFKA_ADVERTISED_LISTENERS
rm ${ADVERTISED}
exec moldau "$@"`;

/**
 * One node of Moldau in a container, for testcontainers. Ports are those of its `KafkaContainer`: 9093 for the test, 9092 for
 * other containers. `withEnvironment` takes all settings of a node.
 */
export class MoldauContainer extends GenericContainer {
  #id = '';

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

export class StartedMoldauContainer extends AbstractStartedContainer {
  readonly #alias: string | undefined;

  /** People call `MoldauContainer.start`. */
  constructor(container: StartedTestContainer, alias: string | undefined) {
    super(container);
    this.#alias = alias;
  }

  /** `host:port` for any client in the test; another one after `restart`. */
  getBootstrapServers(): string {
    return `${this.getHost()}:${this.getMappedPort(HOST_PORT)}`;
  }

  /** Ends the node as a crash would, unless there is a `timeout`, and starts it with the data it had. */
  override async restart(options?: Partial<RestartOptions>): Promise<void> {
    const { State } = await this.#inspect();
    const end = new AbortController();
    const restarted = super.restart(options).finally(() => end.abort());
    await Promise.all([restarted, this.#advertiseAfter(State.StartedAt, end.signal)]);
  }

  async #advertiseAfter(formerStart: string, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const { State, NetworkSettings } = await this.#inspect();
      const ports = Object.entries(NetworkSettings.Ports).flatMap(([port, hosts]) =>
        hosts ? [[port, hosts.map(({ HostIp, HostPort }) => ({ hostIp: HostIp, hostPort: Number(HostPort) }))]] : [],
      );
      if (State.StartedAt !== formerStart && ports.length > 0)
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
