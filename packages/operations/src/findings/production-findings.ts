// The items of docs/operations/production-checklist.md that a program can check, in the order of that page.
import { abridged, counted, isLoopback, splitAddress } from '@moldau/core';
import { ResourceType } from '@moldau/metadata';
import type { ShownImage, Survey } from './node-report.ts';
import { joinFindings, namedNodes, reloadFindings } from './quorum-findings.ts';
import { expiryFindings, securityFindings, strictSecurityFindings } from './security-findings.ts';

interface ExaminedNode {
  readonly id: number;
  readonly host: string;
  /** Its static settings, overridden by the dynamic ones. */
  readonly settings: ReadonlyMap<string, string>;
  /** The dynamic settings of this node alone. */
  readonly overrides: Readonly<Record<string, unknown>>;
  /** NaN if it is unknown. */
  readonly openFiles: number;
  readonly certificateEnds: readonly Date[] | undefined;
  readonly version: string | undefined;
  readonly directories: readonly string[] | undefined;
}

/** A setting that must meet a condition. `wanted` is the value that the remedy sets. */
interface Rule {
  readonly setting: string;
  readonly wanted: string;
  readonly isMet: (value: string, settings?: ExaminedNode['settings']) => boolean;
  readonly risk: string;
  readonly isDynamic?: true;
}

const REPLICAS_MIN = 3;
const OPEN_FILES_MIN = 65_536;
const NAMES_MAX = 10;
const TEMPORARY = /^(?:\/private)?\/(?:tmp|var\/tmp|dev\/shm|run)(?:\/|$)/;
const MIN_ISR = 'min.insync.replicas';

const replicationRule = (setting: string, created: string): Rule => ({
  setting,
  wanted: String(REPLICAS_MIN),
  isMet: (value) => Number(value) >= REPLICAS_MIN,
  risk: `${created} too few replicas`,
});

/** A topic can override these. */
const topicRules: readonly Rule[] = [
  {
    setting: MIN_ISR,
    wanted: '2',
    isMet: (value) => Number(value) >= 2,
    risk: 'an acknowledged record may be on one disk only',
    isDynamic: true,
  },
  {
    setting: 'log.durability',
    wanted: 'fsync',
    isMet: (value) => value === 'fsync',
    risk: 'a power failure can lose acknowledged records',
    isDynamic: true,
  },
  {
    setting: 'unclean.leader.election.enable',
    wanted: 'false',
    isMet: (value) => value === 'false',
    risk: 'an election can lose acknowledged records',
    isDynamic: true,
  },
];

const brokerRules: readonly Rule[] = [
  replicationRule('default.replication.factor', 'new topics get'),
  replicationRule('offsets.topic.replication.factor', '__consumer_offsets is created with'),
  replicationRule('transaction.state.log.replication.factor', '__transaction_state is created with'),
  {
    setting: 'transaction.state.log.min.isr',
    wanted: '2',
    isMet: (value) => Number(value) >= 2,
    risk: 'the outcome of a transaction may be on one disk only',
  },
  {
    setting: 'transaction.state.log.min.isr',
    wanted: '2',
    isMet: (value, settings) =>
      Number(value) < Math.max(REPLICAS_MIN, Number(settings?.get('transaction.state.log.replication.factor') ?? 0)),
    risk: 'every restart stops transactions',
  },
];

const nodeRules: readonly Rule[] = [
  ...topicRules,
  {
    setting: 'balancer.mode',
    wanted: 'heal',
    isMet: (value) => value !== 'off',
    risk: 'the controller does not replace lost replicas',
    isDynamic: true,
  },
  {
    setting: 'console.access',
    wanted: 'token',
    isMet: (value) => value !== 'open',
    risk: 'the console requires no token',
  },
];

const foundingRule: Rule = {
  setting: 'controller.quorum.founding',
  wanted: 'all',
  isMet: (value) => value !== 'majority',
  risk: 'voters that have lost their disks can found a second cluster',
};

/** `securityFindings` reports this for brokers. */
const migrationRule: Rule = {
  setting: 'peer.security.migration',
  wanted: 'false',
  isMet: (value) => value !== 'true',
  risk: 'unauthenticated clients can act as a node',
};

/** Returns one line for each unmet item, and for each that could not be checked. It needs the survey of a bundle. */
export function productionFindings(survey: Survey, now: Date): string[] {
  const image = survey.nodes.find(({ report }) => report?.image)?.report?.image;
  if (image === undefined) return ['the checklist was not checked, because no node reported the metadata'];
  const nodes = examinedNodes(survey, image);
  const hasRole = (role: string) => nodes.filter(({ settings }) => settings.get('process.roles')?.includes(role));
  const brokers = hasRole('broker');
  const voters = survey.nodes.find(({ discovered }) => discovered?.isMember)?.discovered?.voters ?? [];
  const founders = hasRole('controller').filter(({ settings }) => settings.get('controller.quorum.voters'));
  return [
    ...unexaminedNodes(survey, image, nodes),
    ...machineFindings(image, brokers, voters),
    ...brokerRules.flatMap((rule) => nodeSettingFindings(rule, brokers)),
    ...nodeRules.flatMap((rule) => nodeSettingFindings(rule, nodes)),
    ...topicFindings(image, brokers),
    ...nodeSettingFindings(foundingRule, founders),
    ...processFindings(nodes),
    ...securityFindings(
      brokers.map((broker) => ({ ...broker, certificateEnds: broker.certificateEnds ?? [] })),
      now,
    ),
    ...nodeSettingFindings(
      migrationRule,
      nodes.filter((node) => !brokers.includes(node)),
    ),
    ...Array.from(
      Map.groupBy(
        nodes.flatMap((node) =>
          [
            ...strictSecurityFindings(node.settings),
            ...(brokers.includes(node) ? [] : expiryFindings(node.certificateEnds ?? [], now)),
          ].map((text) => ({ id: node.id, text })),
        ),
        ({ text }) => text,
      ),
      ([text, its]) => `${namedNodes(its.map(({ id }) => id))}: ${text}`,
    ),
    ...reloadFindings(survey),
    ...joinFindings(survey),
  ];
}

function examinedNodes({ nodes }: Survey, image: ShownImage): ExaminedNode[] {
  const dynamic = (scope: string) =>
    image.settings.find(({ type, name }) => type === ResourceType.BROKER && name === scope)?.settings ?? {};
  const examined = nodes.flatMap(({ discovered, report }) => {
    if (!discovered?.isMember || !report?.details) return [];
    const { settings, limits, versions, directories } = report.details;
    const overrides = dynamic(String(discovered.nodeId));
    const effective = Object.entries({ ...settings, ...dynamic(''), ...overrides });
    return {
      id: discovered.nodeId,
      host: machineOf(discovered.peerAddress),
      settings: new Map(effective.flatMap(([name, value]) => (value === null ? [] : [[name, value] as const]))),
      overrides,
      openFiles: Number(limits?.openFiles),
      certificateEnds: report.certificates?.map(({ endMs }) => new Date(endMs)),
      version: versions?.build ?? versions?.moldau,
      directories,
    };
  });
  return examined.sort((one, other) => one.id - other.id);
}

/** A machine is known only by the host name in its peer address. All loopback addresses are one machine. */
function machineOf(peerAddress: string): string {
  const { host } = splitAddress(peerAddress);
  return isLoopback(host) ? 'localhost' : host.toLowerCase();
}

function unexaminedNodes(survey: Survey, image: ShownImage, examined: readonly ExaminedNode[]): string[] {
  const known = [...image.brokers, ...image.controllers, ...survey.silent].flatMap(({ id }) => id ?? []);
  const missing = [...new Set(known)].filter((id) => !examined.some((node) => node.id === id));
  if (missing.length === 0) return [];
  return [
    `the settings of ${namedNodes(missing)} were not checked, because they were not reported: start, upgrade or decommission what does not respond`,
  ];
}

function machineFindings(
  image: ShownImage,
  brokers: readonly ExaminedNode[],
  voters: readonly { readonly address: string }[],
): string[] {
  const findings: string[] = [];
  const machines = Map.groupBy(brokers, ({ host }) => host);
  // A broker that did not report may be on a machine of its own.
  if (machines.size + Math.max(0, image.brokers.length - brokers.length) < REPLICAS_MIN)
    findings.push(`the brokers run on ${counted(machines.size, 'machine')}: run them on at least ${REPLICAS_MIN}`);
  else
    for (const [host, its] of machines) {
      const racks = new Set(its.map(({ id, settings }) => settings.get('broker.rack') || id));
      if (racks.size > 1)
        findings.push(
          `${namedNodes(its.map(({ id }) => id))} share the machine ${host}, but no rack, so it can get all replicas of a partition: give them the same broker.rack`,
        );
    }
  const majority = Math.floor(voters.length / 2) + 1;
  const needed = [...Map.groupBy(voters, ({ address }) => machineOf(address))]
    .filter(([, its]) => voters.length - its.length < majority)
    .map(([host]) => host);
  if (needed.length > 0)
    findings.push(
      `the quorum has no majority without ${needed.join(' or ')}: run three voters on three machines, as docs/operations/voters.md describes`,
    );
  return findings;
}

function nodeSettingFindings({ setting, wanted, isMet, risk, isDynamic }: Rule, nodes: readonly ExaminedNode[]) {
  const unmet = nodes.flatMap(({ id, settings, overrides }) => {
    const value = settings.get(setting);
    if (value === undefined || isMet(value.trim().toLowerCase(), settings)) return [];
    const change = `run moldau configs alter broker ${setting in overrides ? `${id} ` : ''}--set ${setting}=${wanted}`;
    return { id, value, remedy: isDynamic ? change : `restart with ${setting}=${wanted}` };
  });
  return Array.from(
    Map.groupBy(unmet, ({ value, remedy }) => `${value} ${remedy}`).values(),
    (its) => `${setting} is ${its[0]!.value} on ${namedNodes(its.map(({ id }) => id))}, so ${risk}: ${its[0]!.remedy}`,
  );
}

function topicFindings(image: ShownImage, brokers: readonly ExaminedNode[]): string[] {
  const hosts = new Map(brokers.map(({ id, host }) => [id, host]));
  const hasMachines = new Set(hosts.values()).size >= REPLICAS_MIN;
  // Placement separates only racks.
  const racks = new Set(brokers.map(({ id, settings }) => settings.get('broker.rack') || id)).size;
  const sharesRacks = racks < new Set(hosts.values()).size && racks < REPLICAS_MIN;
  const overrides = new Map(
    image.settings.filter(({ type }) => type === ResourceType.TOPIC).map(({ name, settings }) => [name, settings]),
  );
  const found = image.topics.flatMap(({ name, partitions }) => {
    const own = overrides.get(name) ?? {};
    const placements = partitions.map(({ replicas, removing }) => replicas.filter((id) => !removing.includes(id)));
    const replicas = placements.reduce((fewest, { length }) => Math.min(fewest, length), Number.POSITIVE_INFINITY);
    const machines = (ids: readonly number[]) => new Set(ids.map((id) => hosts.get(id) ?? id)).size;
    const minIsr = Number(own[MIN_ISR] ?? brokers[0]?.settings.get(MIN_ISR));
    const unmet: (readonly [what: string, remedy: string])[] = [];
    if (replicas < REPLICAS_MIN)
      unmet.push([
        `fewer than ${REPLICAS_MIN} replicas`,
        `run moldau reassign topic NAME --replication-factor ${REPLICAS_MIN} --execute`,
      ]);
    else if (hasMachines && placements.some((ids) => machines(ids) < REPLICAS_MIN))
      unmet.push([
        `replicas on fewer than ${REPLICAS_MIN} machines`,
        `${sharesRacks ? `the brokers have only ${counted(racks, 'rack')}, so give each machine its own broker.rack, and then ` : ''}run moldau reassign balance --execute`,
      ]);
    if (replicas >= REPLICAS_MIN && minIsr >= replicas)
      unmet.push([
        `no more replicas than ${MIN_ISR}, so every restart stops their writes`,
        `run moldau configs alter topic NAME --set ${MIN_ISR}=2`,
      ]);
    for (const { setting, wanted, isMet, risk } of topicRules)
      if (own[setting] && !isMet(own[setting].trim().toLowerCase()))
        unmet.push([
          `${setting}=${own[setting]}, so ${risk}`,
          `run moldau configs alter topic NAME --set ${setting}=${wanted}`,
        ]);
    return unmet.map(([what, remedy]) => ({ name, what, remedy }));
  });
  return Array.from(
    Map.groupBy(found, ({ what }) => what),
    ([what, its]) =>
      `topics with ${what}: ${abridged(its.map(({ name }) => name).sort(), NAMES_MAX)}; ${its[0]!.remedy}`,
  );
}

function processFindings(nodes: readonly ExaminedNode[]): string[] {
  const where = (test: (node: ExaminedNode) => boolean, describe: (names: string) => string) => {
    const ids = nodes.filter(test).map(({ id }) => id);
    return ids.length === 0 ? [] : [describe(namedNodes(ids))];
  };
  const versions = Map.groupBy(
    nodes.filter(({ version }) => version !== undefined),
    ({ version }) => version,
  );
  const byVersion = Array.from(versions, ([version, its]) => `${version} on ${namedNodes(its.map(({ id }) => id))}`);
  return [
    ...where(
      ({ directories = [] }) => directories.some((path) => TEMPORARY.test(path)),
      (names) =>
        `the data of ${names} is in a temporary directory, which the system may empty: move it, and set log.dirs`,
    ),
    ...where(
      ({ openFiles }) => openFiles < OPEN_FILES_MIN,
      (names) => `the limit on open files is below ${OPEN_FILES_MIN} on ${names}: raise ulimit -n, and restart`,
    ),
    ...where(
      ({ openFiles }) => Number.isNaN(openFiles),
      (names) =>
        `the limit on open files of ${names} was not checked, because it is unknown: see that ulimit -n is at least ${OPEN_FILES_MIN}`,
    ),
    ...where(
      ({ certificateEnds }) => certificateEnds === undefined,
      (names) => `the certificates of ${names} were not checked, because older versions do not report them: upgrade`,
    ),
    ...where(
      ({ directories }) => directories === undefined,
      (names) => `the directories of ${names} were not checked, because older versions do not report them: upgrade`,
    ),
    ...(versions.size > 1 ? [`the nodes run different versions, ${byVersion.join(' and ')}: finish the upgrade`] : []),
  ];
}
