import type { ClusterLayout } from '../plan/cluster-layout.ts';
import type { Finding, FindingKind } from '../shapes/index.ts';
import { formatByteSize } from '../words/byte-size.ts';
import { formatDuration } from '../words/duration.ts';
import { shellWord } from '../words/shell-word.ts';
import type { AffectedPartitions, PartitionSurvey } from './partition-survey.ts';

interface Disk {
  readonly broker: number;
  readonly path: string;
  /** -1: unknown. */
  readonly totalBytes: number;
  readonly usableBytes: number;
}

/** What only nodes can tell, or shows over time. */
export interface Observations {
  readonly slow: readonly { readonly broker: number; readonly why: string }[];
  readonly filling: readonly { readonly broker: number; readonly fullInMs: number }[];
  readonly standing: readonly Readonly<Record<'group' | 'topic' | 'verdict', string> & { lag: number }>[];
  /** Too many are, for too long. */
  readonly leadersElsewhere: boolean;
}

export interface ClusterHealth {
  readonly hasController: boolean;
  /** Those that do not answer, where that is known. */
  readonly silentVoters?: readonly number[];
  readonly brokers: ClusterLayout['brokers'];
  /** By broker, since when it is not active, where that is known. */
  readonly goneSince?: ReadonlyMap<number, number | undefined>;
  /** Brokers that take part, but not where clients are told to connect. */
  readonly lost: readonly { readonly id: number; readonly address: string; readonly reason: string }[];
  readonly survey: PartitionSurvey;
  readonly disks: readonly Disk[];
  /** Topics that have a throttle of moves. */
  readonly throttled?: readonly string[];
  /** The `--dir` of `moldau up`. */
  readonly clusterDirectory?: string | undefined;
  readonly watched?: Observations;
}

/** A broker keeps the last of its disk for metadata, and takes no records any more while there is room left. */
const ROOM_BYTES = 1e9;
const ROOM_SHARE = 0.1;

/** What makes trouble in a cluster, the worst first. */
export function findingsOf(examined: ClusterHealth): Finding[] {
  const { watched, survey } = examined;
  const all = [
    ...ofNodes(examined),
    ...ofPartitions(survey),
    ...ofThrottle(examined),
    ...(watched ? ofWatched(watched, survey) : []),
  ];
  return [...all.filter(({ severity }) => severity === 'bad'), ...all.filter(({ severity }) => severity === 'warn')];
}

/** As `moldau doctor` prints it. */
export function findingLine(finding: Finding): string {
  return `${finding.what}: ${finding.do}`;
}

type Words = Pick<Finding, 'what' | 'do'> & Partial<Pick<Finding, 'why' | 'command' | 'link'>>;

function found(severity: Finding['severity'], finding: FindingKind, words: Words): Finding {
  const { what, why = '', command = null, link = null } = words;
  return { severity, finding, what, why, do: words.do, command, link };
}

function* ofNodes(examined: ClusterHealth): Generator<Finding> {
  const { hasController, silentVoters = [], brokers, goneSince, lost, disks, clusterDirectory } = examined;
  const start = (id: number) =>
    `moldau node start ${id}${clusterDirectory === undefined ? '' : ` --dir ${shellWord(clusterDirectory)}`}`;
  if (!hasController)
    yield found('bad', 'no-controller', {
      what: 'no active controller',
      why: silentVoters.length === 0 ? '' : `no answer from node ${silentVoters.join(', ')}`,
      do: 'start more of the controllers; until then other nodes may be down, too',
      command: silentVoters.length === 0 ? null : start(silentVoters[0]!),
      link: '#/brokers',
    });
  for (const { id, state } of brokers.filter(({ state }) => state !== 'active'))
    yield found(state === 'fenced' ? 'bad' : 'warn', 'broker-gone', {
      what: `broker ${id} is ${state}`,
      why: `${state === 'fenced' ? 'it has not taken part' : 'it has been leaving'}${since(goneSince?.get(id))}`,
      do: 'start it, or see its log',
      command: start(id),
      link: `#/brokers/${id}`,
    });
  for (const { id, address, reason } of lost)
    yield found('bad', 'broker-unreachable', {
      what: `broker ${id} tells clients to connect to ${address}, which fails from here (${reason})`,
      do: 'set its advertised.listeners to where they reach it',
      link: `#/brokers/${id}`,
    });
  for (const { broker, path, totalBytes, usableBytes } of disks.filter(isFull)) {
    const left = `${formatByteSize(usableBytes)} of ${formatByteSize(totalBytes)} left${path && ` for ${path}`}`;
    yield found('bad', 'disk-full', {
      what: `the disk of broker ${broker} is full, ${left}`,
      do: 'make room there, or lower retention.ms; without room it takes no records',
      link: `#/brokers/${broker}`,
    });
  }
}

function* ofPartitions({ leaderless, refusing, behind, crowded }: PartitionSurvey): Generator<Finding> {
  const link = ({ topic }: AffectedPartitions) => `#/topics/${topic}/partitions`;
  const brokers = (troubled: AffectedPartitions) =>
    `broker ${[...troubled.brokers].sort((one, other) => one - other).join(', ')}`;
  if (leaderless.count > 0)
    yield found('bad', 'no-leader', {
      what: `without a leader: ${leaderless.names}`,
      why: `they are on ${brokers(leaderless)}`,
      do: 'start the brokers that hold them, which moldau topics describe names',
      command: `moldau topics describe ${leaderless.topic}`,
      link: link(leaderless),
    });
  if (refusing.count > 0)
    yield found('bad', 'writes-refused', {
      what: `writes with acks=all are refused in ${refusing.names}`,
      why: 'fewer replicas are in sync than min.insync.replicas',
      do: `bring back ${brokers(refusing)}`,
      link: link(refusing),
    });
  if (behind.count > 0)
    yield found('warn', 'replicas-behind', {
      what: `not all replicas in sync: ${behind.names}`,
      why: `those on ${brokers(behind)} are behind, and catch up by themselves while it runs`,
      do: 'moldau topics describe --replicas shows which',
      command: `moldau topics describe ${behind.topic} --replicas`,
      link: link(behind),
    });
  if (crowded.count > 0)
    yield found('warn', 'shared-rack', {
      what: `two replicas in one rack while another has none: ${crowded.names}`,
      do: 'moldau reassign balance brings them apart',
      command: 'moldau reassign balance',
      link: '#/moves/new',
    });
}

/** Who begins moves lifts their throttle, and may have ended before them. */
function* ofThrottle({ throttled = [], survey }: ClusterHealth): Generator<Finding> {
  if (throttled.length === 0 || survey.moving > 0) return;
  yield found('warn', 'throttle-left', {
    what: `nothing is being moved, and a throttle is left on ${throttled[0]}${throttled.length > 1 ? ` and ${throttled.length - 1} more` : ''}`,
    why: 'replicas that fall behind there catch up slowly',
    do: 'moldau reassign wait lifts it',
    command: 'moldau reassign wait',
  });
}

function* ofWatched(watched: Observations, survey: PartitionSurvey): Generator<Finding> {
  for (const { broker, fullInMs } of watched.filling)
    yield found('warn', 'disk-full', {
      what: `the disk of broker ${broker} is full in ${formatDuration(fullInMs)} at this rate`,
      do: 'make room there, or lower retention.ms of its largest topics',
      link: `#/brokers/${broker}`,
    });
  for (const { broker, why } of watched.slow)
    yield found('warn', 'node-slow', {
      what: `broker ${broker} is slow`,
      why,
      do: 'look at its disk and its processor, or move partitions away from it',
      link: `#/brokers/${broker}`,
    });
  const [first, ...others] = watched.standing;
  if (first !== undefined)
    yield found('warn', 'group-stands', {
      what: `group ${first.group} stands${others.length > 0 ? `, and ${others.length} more do` : ''}`,
      why: `it is ${first.verdict} in ${first.topic}, with a lag of ${first.lag}`,
      do: 'look at its consumers',
      link: others.length > 0 ? '#/groups' : `#/groups/${encodeURIComponent(first.group.toWellFormed())}`,
    });
  if (watched.leadersElsewhere) yield leaderImbalanceFinding(survey);
}

export function hasLeaderImbalance({
  elsewhere,
  partitions,
}: Pick<PartitionSurvey, 'elsewhere' | 'partitions'>): boolean {
  return elsewhere > partitions / 10;
}

export function leaderImbalanceFinding({ elsewhere, partitions }: PartitionSurvey): Finding {
  return found('warn', 'leaders-elsewhere', {
    what: `${elsewhere} of ${partitions} partitions are not led by their preferred replica`,
    why: 'some brokers do more than their share',
    do: 'elect those',
    command: 'moldau elect-leaders',
    link: '#/brokers',
  });
}

function since(time: number | undefined): string {
  return time === undefined
    ? ' for a while'
    : ` since ${new Date(time).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
}

function isFull({ totalBytes, usableBytes }: Disk): boolean {
  return usableBytes >= 0 && usableBytes < Math.min(ROOM_BYTES, totalBytes * ROOM_SHARE);
}
