import { counted, type StoppedPart } from '@moldau/core';
import type { ClusterLayout } from '../plan/cluster-layout.ts';
import type { Finding, FindingKind } from '../shapes/index.ts';
import { formatByteSize } from '../text/byte-size.ts';
import { formatDuration } from '../text/duration.ts';
import { shellWord } from '../text/shell-word.ts';
import type { AffectedPartitions, PartitionSurvey } from './partition-survey.ts';
import { certificateExpiry, RENEW_CERTIFICATE } from './security-findings.ts';
import { stoppedPartFindings } from './stopped-part-findings.ts';

interface Disk {
  readonly broker: number;
  readonly path: string;
  /** -1 if unknown. */
  readonly totalBytes: number;
  readonly usableBytes: number;
  /** Set if the directory is offline, or if the broker did not report it. In that case `path` is empty. */
  readonly error?: { readonly message: string } | undefined;
}

/** Problems that need node stats or observation over time to be detected. */
export interface Observations {
  readonly slow: readonly { readonly broker: number; readonly why: string }[];
  readonly filling: readonly { readonly broker: number; readonly fullInMs: number }[];
  readonly stuckGroups: readonly Readonly<Record<'group' | 'topic' | 'verdict', string> & { lag: number }>[];
  /** Too many partitions have had a non-preferred leader for too long. */
  readonly leadersElsewhere: boolean;
}

export interface ClusterHealth {
  readonly hasController: boolean;
  /** The voters that do not respond, if known. */
  readonly silentVoters?: readonly number[];
  readonly brokers: ClusterLayout['brokers'];
  /** The time at which each inactive broker stopped being active, if known. */
  readonly goneSince?: ReadonlyMap<number, number | undefined>;
  /** Brokers that are active but unreachable at their advertised address. */
  readonly lost: readonly { readonly id: number; readonly address: string; readonly reason: string }[];
  readonly survey: PartitionSurvey;
  readonly disks: readonly Disk[];
  /** The number of replicas that `survey` lacks, because the user may not describe their topics. */
  readonly hiddenReplicas?: number;
  /** Topics that have a reassignment throttle. */
  readonly throttled?: readonly string[];
  /** The directory of a local cluster, for the `--dir` of suggested commands. */
  readonly clusterDirectory?: string | undefined;
  readonly stoppedParts?: readonly { readonly nodeId: number; readonly parts: readonly StoppedPart[] }[];
  readonly watched?: Observations;
  /** When the first certificate of each broker expires, if the brokers report that. */
  readonly certificates?: {
    readonly now: Date;
    readonly ends: readonly { readonly broker: number; readonly end: Date }[];
  };
}

/**
 * A disk counts as full when its free space is below both limits. A broker reserves some space for metadata, so it
 * rejects records before the disk is completely full.
 */
const LOW_SPACE_BYTES = 1e9;
const LOW_SPACE_SHARE = 0.1;

/** Returns the problems of a cluster, the most severe first. */
export function findingsOf(health: ClusterHealth): Finding[] {
  const { watched, survey } = health;
  const all = [
    ...nodeFindings(health),
    ...partitionFindings(health),
    ...(health.stoppedParts ?? []).flatMap(({ nodeId, parts }) => stoppedPartFindings(nodeId, parts)),
    ...hiddenFindings(health),
    ...throttleFindings(health),
    ...certificateFindings(health),
    ...(watched ? observedFindings(watched, survey) : []),
  ];
  return [...all.filter(({ severity }) => severity === 'bad'), ...all.filter(({ severity }) => severity === 'warn')];
}

/** Formats a finding as `moldau doctor` prints it. */
export function findingLine(finding: Finding): string {
  return `${finding.what}: ${finding.do}`;
}

type FindingText = Pick<Finding, 'what' | 'do'> & Partial<Pick<Finding, 'why' | 'command' | 'link'>>;

function createFinding(severity: Finding['severity'], finding: FindingKind, words: FindingText): Finding {
  const { what, why = '', command = null, link = null } = words;
  return { severity, finding, what, why, do: words.do, command, link };
}

function* nodeFindings(health: ClusterHealth): Generator<Finding> {
  const { hasController, silentVoters = [], brokers, goneSince, lost, disks, clusterDirectory } = health;
  const start = (id: number) =>
    `moldau node start ${id}${clusterDirectory === undefined ? '' : ` --dir ${shellWord(clusterDirectory)}`}`;
  if (!hasController)
    yield createFinding('bad', 'no-controller', {
      what: 'no active controller',
      why: silentVoters.length === 0 ? '' : `no response from node ${silentVoters.join(', ')}`,
      do: 'start a majority of the controllers; until then, other nodes may be down without being reported',
      command: silentVoters.length === 0 ? null : start(silentVoters[0]!),
      link: '#/brokers',
    });
  for (const { id, state } of brokers.filter(({ state }) => state !== 'active'))
    yield createFinding(state === 'fenced' ? 'bad' : 'warn', 'broker-gone', {
      what: `broker ${id} is ${state}`,
      why: `${state === 'fenced' ? 'it has been inactive' : 'it has been shutting down'}${since(goneSince?.get(id))}`,
      do: 'start it, or check its log',
      command: start(id),
      link: `#/brokers/${id}`,
    });
  for (const { id, address, reason } of lost)
    yield createFinding('bad', 'broker-unreachable', {
      ...(address === ':0'
        ? {
            what: `broker ${id} lacks the listener to which this client connected`,
            do: 'give all brokers the same listeners',
          }
        : {
            what: `broker ${id} advertises ${address}, which is unreachable from here (${reason})`,
            do: 'set its advertised.listeners to an address that clients can reach',
          }),
      link: `#/brokers/${id}`,
    });
  for (const { broker, error } of disks.filter(({ path, error }) => path !== '' && error !== undefined))
    yield createFinding('bad', 'log-dir-offline', {
      what: `on broker ${broker}, the log directory ${error!.message}`,
      do: 'repair or replace its disk, and restart the broker; moldau logdirs --replicas lists the offline replicas',
      command: `moldau logdirs --broker ${broker} --replicas`,
      link: `#/brokers/${broker}`,
    });
  for (const { broker, path, totalBytes, usableBytes } of disks.filter(isFull)) {
    const left = `${formatByteSize(usableBytes)} of ${formatByteSize(totalBytes)} left${path && ` for ${path}`}`;
    yield createFinding('bad', 'disk-full', {
      what: `the disk of broker ${broker} is full, ${left}`,
      do: 'free disk space or lower retention.ms; the broker rejects records while its disk is full',
      link: `#/brokers/${broker}`,
    });
  }
}

function leaderlessAdvice({ hasController, brokers, survey: { leaderless } }: ClusterHealth): string {
  const active = new Set<number>(brokers.filter(({ state }) => state === 'active').map(({ id }) => id));
  if (!hasController || [...leaderless.brokers].some((id) => !active.has(id)))
    return 'start the brokers that host them; moldau topics describe lists the replicas';
  return `their brokers run, so bring back any disk that moldau logdirs shows as offline; if there is none and this lasts, run moldau elect-leaders ${leaderless.topic} --unclean, which may lose acknowledged records`;
}

function* partitionFindings(health: ClusterHealth): Generator<Finding> {
  const { leaderless, underMinIsr, underReplicated, sharingRack } = health.survey;
  const link = ({ topic }: AffectedPartitions) => `#/topics/${topic}/partitions`;
  const brokers = (affected: AffectedPartitions) =>
    `broker ${[...affected.brokers].sort((one, other) => one - other).join(', ')}`;
  if (leaderless.count > 0)
    yield createFinding('bad', 'no-leader', {
      what: `partitions without a leader: ${leaderless.names}`,
      why: `their replicas are on ${brokers(leaderless)}`,
      do: leaderlessAdvice(health),
      command: `moldau topics describe ${leaderless.topic}`,
      link: link(leaderless),
    });
  if (underMinIsr.count > 0)
    yield createFinding('bad', 'writes-refused', {
      what: `writes with acks=all are rejected in ${underMinIsr.names}`,
      why: 'fewer replicas are in sync than min.insync.replicas',
      do: `bring back ${brokers(underMinIsr)}`,
      link: link(underMinIsr),
    });
  if (underReplicated.count > 0)
    yield createFinding('warn', 'replicas-behind', {
      what: `under-replicated partitions: ${underReplicated.names}`,
      why: `the replicas on ${brokers(underReplicated)} are out of sync; they catch up automatically while their broker runs`,
      do: 'moldau topics describe --replicas shows which replicas lag',
      command: `moldau topics describe ${underReplicated.topic} --replicas`,
      link: link(underReplicated),
    });
  if (sharingRack.count > 0)
    yield createFinding('warn', 'shared-rack', {
      what: `two replicas in one rack while another has none: ${sharingRack.names}`,
      do: 'run moldau reassign balance to spread them across racks',
      command: 'moldau reassign balance',
      link: '#/moves/new',
    });
}

function* hiddenFindings({ hiddenReplicas = 0 }: ClusterHealth): Generator<Finding> {
  if (hiddenReplicas === 0) return;
  yield createFinding('warn', 'security', {
    what: `topics that you may not describe, with ${counted(hiddenReplicas, 'replica')}, are not checked or counted`,
    do: 'to check them, authenticate as a user with Describe on all topics',
  });
}

/** Reports a leftover throttle. The process that starts a reassignment removes its throttle, unless it exits first. */
function* throttleFindings({ throttled = [], survey }: ClusterHealth): Generator<Finding> {
  if (throttled.length === 0 || survey.moving > 0) return;
  yield createFinding('warn', 'throttle-left', {
    what: `no reassignment is running, but a throttle remains on ${throttled[0]}${throttled.length > 1 ? ` and ${throttled.length - 1} more` : ''}`,
    why: 'lagging replicas of throttled topics catch up slowly',
    do: 'run moldau reassign wait to remove it',
    command: 'moldau reassign wait',
  });
}

function* certificateFindings({ certificates }: ClusterHealth): Generator<Finding> {
  if (certificates === undefined) return;
  for (const { broker, end } of certificates.ends) {
    const expiry = certificateExpiry(end, certificates.now);
    if (expiry !== undefined)
      yield createFinding(end < certificates.now ? 'bad' : 'warn', 'security', {
        what: `on broker ${broker}, ${expiry}`,
        do: RENEW_CERTIFICATE,
        link: `#/brokers/${broker}`,
      });
  }
}

function* observedFindings(watched: Observations, survey: PartitionSurvey): Generator<Finding> {
  for (const { broker, fullInMs } of watched.filling)
    yield createFinding('warn', 'disk-full', {
      what: `the disk of broker ${broker} will be full in ${formatDuration(fullInMs)} at the current rate`,
      do: 'free disk space, or lower retention.ms of its largest topics',
      link: `#/brokers/${broker}`,
    });
  for (const { broker, why } of watched.slow)
    yield createFinding('warn', 'node-slow', {
      what: `broker ${broker} is slow`,
      why,
      do: 'check its disk and CPU, or reassign partitions to other brokers',
      link: `#/brokers/${broker}`,
    });
  const [first, ...others] = watched.stuckGroups;
  if (first !== undefined)
    yield createFinding('warn', 'group-stands', {
      what: `group ${first.group} is not making progress${others.length > 0 ? ` (and ${others.length} more)` : ''}`,
      why: `it is ${first.verdict} in ${first.topic}, with a lag of ${first.lag}`,
      do: 'check its consumers',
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
  return createFinding('warn', 'leaders-elsewhere', {
    what: `${elsewhere} of ${partitions} partitions are not led by their preferred replica`,
    why: 'some brokers lead more than their share of partitions',
    do: 'run a preferred leader election',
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
  return usableBytes >= 0 && usableBytes < Math.min(LOW_SPACE_BYTES, totalBytes * LOW_SPACE_SHARE);
}
