import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { shellWord } from '@moldau/operations/terminal';
import {
  type Cluster,
  type ClusterNode,
  findCluster,
  originalOf,
  readCluster,
  type Voters,
} from '../cluster/cluster-file.ts';
import { type Replication, writeCommonSettings } from '../cluster/common-settings.ts';
import { checkDirectoryName, directoryOption } from '../cluster/directory-option.ts';
import {
  addressesFrom,
  DEFAULT_PORT,
  freeAddresses,
  type NodeAddresses,
  takenAddresses,
} from '../cluster/free-ports.ts';
import { NodeOutput } from '../cluster/node-output.ts';
import { assignedSets, type CommonSettings, isRunning, logFileOf } from '../cluster/node-process.ts';
import { NodeRestarter } from '../cluster/node-restarter.ts';
import { foundersOf, type NodeRoles, nodeRoles } from '../cluster/node-roles.ts';
import { withSchemaRegistry } from '../cluster/schema-registry-addresses.ts';
import { requiresAuthentication, securityFiles, securityStage } from '../cluster/security-files.ts';
import { NodeFailedToStart, startCluster } from '../cluster/start-cluster.ts';
import { stopNodes } from '../cluster/stop-nodes.ts';
import { becomeSupervisor, showWarnings, superviseCluster } from '../cluster/supervise-cluster.ts';
import { checkVoterAddresses, parseVoters } from '../cluster/voters.ts';
import { type Arguments, type Help, INT32_MAX, repeatable } from '../command.ts';
import { CommandFailure, Exit } from '../command-failure.ts';
import { openConsolePort } from '../glass/console-port.ts';
import { formatTable } from '../terminal/format-table.ts';
import { printNotice } from '../terminal/print.ts';

export const options = {
  ...directoryOption,
  port: { type: 'number', default: DEFAULT_PORT, describe: 'The client port of the first node; 0 selects free ports' },
  host: { type: 'string', default: '127.0.0.1', describe: 'The address that the nodes listen on' },
  nodes: {
    type: 'number',
    describe:
      'The number of brokers; those that are voters are also controllers. A higher number adds nodes to an existing cluster',
    defaultDescription: '3',
  },
  voters: {
    type: 'string',
    describe: 'The number of nodes that are quorum voters, or the voters of all machines as 1@host:9093,…',
    defaultDescription: 'all nodes',
  },
  'first-id': {
    type: 'number',
    max: INT32_MAX,
    describe: 'The id of the first node; ids must be unique across machines',
    defaultDescription: '1',
  },
  'cluster-id': {
    type: 'string',
    describe: 'The id of the cluster to join',
    defaultDescription: 'derived from a list of --voters, or random',
  },
  restart: { type: 'boolean', default: false, describe: 'Restart nodes that crash' },
  brokers: { type: 'number', describe: 'The number of broker-only nodes; use with --controllers instead of --nodes' },
  controllers: {
    type: 'number',
    describe: 'The number of controller-only nodes; use with --brokers instead of --nodes',
  },
  'schema-registry': {
    type: 'boolean',
    describe: 'Serve the schema registry on every broker; the directory keeps it on until --no-schema-registry',
  },
  'schema-registry-port': {
    type: 'number',
    describe: 'The port of the schema registry on the first broker; implies --schema-registry',
    defaultDescription: '8081, or the client port plus 4 with another --port',
  },
  config: { type: 'string', describe: 'A Kafka .properties file with settings for all nodes' },
  set: { ...repeatable, describe: 'A setting for all nodes, as name=value; it overrides the file' },
  json: {
    type: 'boolean',
    default: false,
    describe: 'Print JSON: { readyMs, bootstrap, console, schemaRegistry, nodes }',
  },
} as const;

export const help: Help = {
  positionals: { file: 'A Kafka .properties file with settings for all nodes; the same as --config' },
  notes: [
    'The first node serves clients on `--port`, its peers on the next port, and HTTP on the one after that. Each ' +
      'further node adds 100. The console is on `--port` plus 3, on loopback, and outlives every node.',
    'A `.properties` file, `KAFKA_*` and `MOLDAU_*` variables and `--set` apply in that order, and the later ' +
      'wins. Each `up` needs the settings again, and warns of missing ones. It keeps a missing setting whose ' +
      'default would delete more data. If a TLS or SASL listener would become PLAINTEXT, it exits with 2, unless ' +
      'you set `listeners`.',
    '`up` assigns ids, roles, directories and addresses itself, and warns of each setting that it replaces. A ' +
      'node has one client listener, so use `moldau server` for more. By default, topics have three replicas and ' +
      '`min.insync.replicas=2`, and nodes authenticate to each other as on a secured client listener. With ' +
      '`--voters`, `broker.rack` defaults to `--host`.',
    'The directory has `node-ID/` and `node-ID.log` for each node, and `cluster.json` with `{ clusterId, voters, ' +
      'nodes: [{ id, pid, roles, client, peer, http, dir, schemaRegistry, dismissed }] }`. `pid` is null while a ' +
      'node is down, and `dismissed` marks one that was stopped on purpose. Run `up` first in a directory that was ' +
      'copied or moved.',
    'The directory also holds secrets and the settings of the last `up`, which `moldau node start` uses. Other ' +
      'variables, such as `AWS_*` and `HTTPS_PROXY`, are not stored, so give them to `moldau node start` and ' +
      '`moldau secure` too.',
    'A crashed node stays down, unless `--restart` restarts it after 1 s to 1 min. SIGINT or SIGTERM shuts all ' +
      'nodes down cleanly, and kills one that has not responded for 14 s. SIGKILL leaves them running, for `moldau ' +
      'down`.',
  ],
  examples: [
    ['Start three nodes in ./data', 'moldau up'],
    ['Also serve a schema registry at http://127.0.0.1:8081', 'moldau up --schema-registry'],
    ['Start four brokers, three of them voters, on free ports', 'moldau up --nodes 4 --voters 3 --port 0'],
  ],
};

const ATTEMPTS = 5;
/** Startup is reported as slow after this time, which is longer than nodes normally need to elect a leader. */
const SLOW_START_MS = 5000;

type Up = Arguments<typeof options, { readonly file?: string }>;

type PortOptions = Pick<Up, 'host' | 'port' | 'schemaRegistry' | 'schemaRegistryPort'>;

interface Planned {
  readonly directory: string;
  readonly roles: readonly NodeRoles[];
  readonly clusterId: string;
  readonly voters: Voters | undefined;
  readonly founders: readonly number[] | undefined;
}

export async function run(args: Up): Promise<number> {
  const file = settingsFile(args);
  await checkDirectoryName(args.dir);
  const directory = resolve(args.dir);
  const stop = stopSignals();
  const existing = findCluster(directory);
  checkNotRunning(directory, existing);
  if (existing === undefined) checkNoForeignData(directory, args.firstId ?? 1);
  const wanted = args.voters === undefined ? undefined : parseVoters(args.voters);
  const roles = nodeRoles({ ...args, voters: wanted }, existing);
  const voters = wanted ?? existing?.voters;
  const clusterId = await clusterIdOf(args.clusterId, existing, voters);
  const founders = foundersOf(existing, roles);
  const schemaRegistry = wantsSchemaRegistry(args, existing);
  await checkAddresses({ ...args, schemaRegistry }, roles, voters);
  const machine = {
    brokers: typeof voters === 'object' ? Infinity : roles.filter((node) => node.roles.includes('broker')).length,
    rack: voters === undefined ? undefined : args.host,
    layout: { host: args.host, nodes: roles, voters },
    grownFrom: founders && existing?.nodes.length,
  };
  const common = await writeCommonSettings(directory, machine, { file, sets: args.set });
  for (const warning of common.warnings) printNotice(`warning: ${warning}`);
  becomeSupervisor(directory);
  const { cluster, outputs } = await startOnPorts(
    { ...args, schemaRegistry: schemaRegistry ?? common.plan?.hasSchemaRegistryListener },
    { directory, roles, clusterId, voters, founders },
    common,
    stop,
  );
  const port = await openConsolePort(directory, cluster);
  if (!stop.aborted) {
    const overridden = common.plan?.warnings(cluster.nodes.map((node) => assignedSets(cluster, node, common))) ?? [];
    for (const warning of overridden) printNotice(`warning: ${warning}`);
    const shown = new Set<string>();
    for (const node of cluster.nodes) showWarnings(node, outputs.get(node.id), shown);
    const scheme = requiresAuthentication(directory) || common.plan?.hasHttpTls ? 'https' : 'http';
    announce(cluster, common, port.url, scheme, args.json);
    if (requiresAuthentication(directory))
      printNotice(`secured: moldau secure --dir ${shellWord(directory)} prints how to connect`);
  }
  const restarter = args.restart ? new NodeRestarter(directory, common) : undefined;
  const end = await superviseCluster(directory, outputs, stop, restarter);
  await port.close();
  if (end === 'leave') return 0;
  const stuck = await stopNodes(directory, readCluster(directory).nodes);
  for (const { id } of stuck) printNotice(`node ${id} did not stop in time and was killed`);
  return stuck.length === 0 ? 0 : Exit.failed;
}

/**
 * A directory keeps its registry, because its records cannot be decoded without it. Returns undefined if the settings
 * decide.
 */
function wantsSchemaRegistry(args: PortOptions, existing: Cluster | undefined): boolean | undefined {
  const hasPort = args.schemaRegistryPort !== undefined;
  if (hasPort && args.schemaRegistry === false)
    throw new CommandFailure('usage', '--schema-registry-port cannot be combined with --no-schema-registry');
  const hadRegistry = existing?.nodes.some((node) => node.schemaRegistry !== undefined);
  return args.schemaRegistry ?? (hasPort || hadRegistry ? true : undefined);
}

/** Like `moldau server`, uses the file on the command line, else `MOLDAU_PROPERTIES` if that file exists. */
function settingsFile({ config, file }: Pick<Up, 'config' | 'file'>): string | undefined {
  if (config !== undefined && file !== undefined && resolve(config) !== resolve(file))
    throw new CommandFailure('usage', `give one file of settings, not both ${file} and --config ${config}`);
  const usual = process.env.MOLDAU_PROPERTIES;
  return config ?? file ?? (usual && existsSync(usual) ? usual : undefined);
}

/**
 * Returns an AbortSignal for the first SIGINT, SIGTERM or SIGHUP. Later ones are ignored, because on Ctrl-C both the
 * terminal and npm send one.
 */
function stopSignals(): AbortSignal {
  const stop = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => stop.abort());
  return stop.signal;
}

function checkNotRunning(directory: string, existing: Cluster | undefined): void {
  const running = existing?.nodes.filter(isRunning) ?? [];
  if (running.length === 0) return;
  const original = originalOf(directory, existing!);
  const nodes = original ? `${directory} is a copy of ${original}, whose nodes` : `nodes of ${directory}`;
  const which = running.map(({ id, pid }) => `${id} (pid ${pid})`).join(', ');
  throw new CommandFailure(
    'rejected',
    `${nodes} are already running: ${which}; stop them with moldau down --dir ${shellWord(original ?? directory)}`,
  );
}

/** Rejects a directory that has no `cluster.json`, but contains data of Moldau or Apache Kafka. */
function checkNoForeignData(directory: string, firstId: number): void {
  if (existsSync(join(directory, `node-${firstId}`, '__cluster_metadata-0')))
    throw new CommandFailure(
      'rejected',
      `${directory} contains node data but no cluster.json; restore that file, or choose another --dir`,
    );
  if (existsSync(join(directory, 'meta.properties')))
    throw new CommandFailure('rejected', `${directory} is a log directory of Apache Kafka; choose another --dir`);
}

/** Throws, before anything is written, if the nodes could not listen or other machines could not reach them. */
async function checkAddresses(
  args: PortOptions,
  roles: readonly NodeRoles[],
  voters: Voters | undefined,
): Promise<void> {
  const { host, port } = args;
  if (typeof voters === 'object') {
    if (port === 0)
      throw new CommandFailure(
        'usage',
        '--port 0 cannot be combined with a list of --voters, because other machines need fixed ports',
      );
    checkVoterAddresses(
      addressesFrom(host, port, roles.length).map(({ peer }, index) => ({ id: roles[index]!.id, peer })),
      voters,
    );
  }
  const addresses = await addressesOf(args, roles);
  const isOfRegistry = (address: string) => addresses.some(({ schemaRegistry }) => schemaRegistry === address);
  const isFixed = (address: string) => port !== 0 || (args.schemaRegistryPort !== undefined && isOfRegistry(address));
  const taken = (await takenAddresses(addresses)).filter(isFixed);
  if (taken.length === 0) return;
  const remedy = taken.every(isOfRegistry)
    ? 'choose other ports for the schema registry with --schema-registry-port'
    : 'choose other ports with --port, or use --port 0 for free ones';
  const others = taken.length > 1 ? ` and ${taken.length - 1} more ports are` : ' is';
  throw new CommandFailure('rejected', `${taken[0]}${others} in use; ${remedy}`);
}

async function addressesOf(args: PortOptions, roles: readonly NodeRoles[]): Promise<NodeAddresses[]> {
  const { host, port } = args;
  const addresses = port === 0 ? await freeAddresses(host, roles.length) : addressesFrom(host, port, roles.length);
  return args.schemaRegistry ? withSchemaRegistry(addresses, roles, args.schemaRegistryPort) : addresses;
}

/** With `--port 0`, retries on other ports if another process takes a port before the node binds it. */
async function startOnPorts(
  args: PortOptions,
  { directory, roles, clusterId, voters, founders }: Planned,
  common: CommonSettings,
  stop: AbortSignal,
) {
  for (let attempt = 1; ; attempt++) {
    const addresses = await addressesOf(args, roles);
    const nodes = roles.map(({ id, roles }, index) => ({
      id,
      pid: null,
      roles,
      ...addresses[index]!,
      dir: join(directory, `node-${id}`),
    }));
    await certifyAddedNodes(directory, nodes, founders);
    const outputs = new Map(nodes.map((node) => [node.id, new NodeOutput(logFileOf(node))]));
    const stopped = { clusterId, ...(voters !== undefined && { voters }), ...(founders && { founders }), nodes };
    const reportTimer = reportSlowStart(nodes, outputs, voters);
    try {
      return { cluster: await startCluster(directory, stopped, common, outputs, stop), outputs };
    } catch (error) {
      const isPortTaken = error instanceof NodeFailedToStart && (await takenAddresses([error.node])).length > 0;
      if (args.port !== 0 || !isPortTaken || attempt === ATTEMPTS) throw error;
    } finally {
      clearInterval(reportTimer);
    }
  }
}

/** The nodes that join a secured cluster get certificates from its CA. */
async function certifyAddedNodes(
  directory: string,
  nodes: readonly ClusterNode[],
  founders: Planned['founders'],
): Promise<void> {
  if (founders === undefined || securityStage(directory) === 'open') return;
  const added = nodes.filter(({ id }) => !existsSync(securityFiles(directory).keystore(id)));
  if (added.length === 0) return;
  const { authorityKey } = securityFiles(directory);
  if (!existsSync(authorityKey))
    throw new CommandFailure(
      'rejected',
      `${authorityKey} is missing, so the new nodes get no certificates; restore it`,
    );
  await (await import('../secure/write-secrets.ts')).writeCertificates(directory, added, nodes);
}

/** Reports why startup is slow: other machines may not be running, or nodes may reject each other's credentials. */
function reportSlowStart(
  nodes: readonly ClusterNode[],
  outputs: ReadonlyMap<number, NodeOutput>,
  voters: Voters | undefined,
): NodeJS.Timeout {
  const shown = new Set<string>();
  let isReported = false;
  return setInterval(() => {
    if (!isReported && typeof voters === 'object')
      printNotice(`waiting for a quorum: more than half of ${voters.join(',')} must be running`);
    isReported = true;
    for (const node of nodes) showWarnings(node, outputs.get(node.id), shown);
  }, SLOW_START_MS);
}

function announce(
  { clusterId, nodes }: Cluster,
  settings: Replication,
  url: string,
  scheme: 'http' | 'https',
  json: boolean,
): void {
  const readyMs = Math.round(performance.now());
  const bootstrap = nodes.flatMap(({ roles, client }) => (roles.includes('broker') ? client : [])).join(',');
  const registries = nodes.flatMap((node) => (node.schemaRegistry ? `${scheme}://${node.schemaRegistry}` : []));
  const schemaRegistry = registries.join(',') || undefined;
  if (json) {
    process.stdout.write(`${JSON.stringify({ readyMs, bootstrap, console: url, schemaRegistry, nodes })}\n`);
    return;
  }
  const rows = nodes.map(({ id, roles, client, peer, http, pid }) => [
    id,
    roles.join('+'),
    client,
    peer,
    http,
    pid ?? '-',
  ]);
  process.stdout.write(`cluster ${clusterId}
${formatTable([['node', 'roles', 'client', 'peers', 'http', 'pid'], ...rows])}\
default.replication.factor=${settings.replicas} min.insync.replicas=${settings.minInSync}
console ${url}
${schemaRegistry === undefined ? '' : `schema registry ${schemaRegistry}\n`}\
ready in ${readyMs} ms
`);
}

/** Returns the directory's cluster id, else `given`, else the id derived from a list of voters, else a random one. */
async function clusterIdOf(
  given: string | undefined,
  existing: Cluster | undefined,
  voters: Voters | undefined,
): Promise<string> {
  if (given !== undefined && !/^[\w-]{22}$/.test(given))
    throw new CommandFailure(
      'usage',
      `--cluster-id ${given}: expected a cluster id of 22 characters, as moldau doctor prints it`,
    );
  if (given !== undefined && existing !== undefined && given !== existing.clusterId)
    throw new CommandFailure(
      'rejected',
      `the directory belongs to cluster ${existing.clusterId}, not to ${given}; choose another --dir`,
    );
  const known = existing?.clusterId ?? given;
  if (known !== undefined) return known;
  return typeof voters === 'object' ? (await import('@moldau/metadata')).quorumClusterId(voters) : await newClusterId();
}

/** Returns 22 base64url characters, as in Kafka. A leading dash is avoided, because it would look like an option. */
async function newClusterId(): Promise<string> {
  const { randomBytes } = await import('node:crypto');
  const id = randomBytes(16).toString('base64url');
  return id.startsWith('-') ? newClusterId() : id;
}
