import { isDrill, supersededAdvice } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import type { NodeReport, Survey } from './node-report.ts';
import { stoppedPartFindings } from './stopped-part-findings.ts';

/** Problems make `doctor` fail. Warnings describe a cluster that works, and may be as its operator wants it. */
export interface Findings {
  readonly problems: readonly string[];
  readonly warnings: readonly string[];
}

/** A responding node that has data of the surveyed cluster. */
interface Member extends messages.peer.DiscoverResponse {
  readonly address: string;
  readonly report: NodeReport | null;
}

const RECOVERY_SHOWN_MS = 7 * 86_400_000;
/** These concern only a node's own HTTP port, peer port or log, so a difference may be intended. */
const MAY_DIFFER = new Set(['audit.log', 'console.access', 'console.read.only', 'http.open.pages', 'peer.principals']);
/** These may list a node's own user or certificate beside those of the clients. */
const MAY_NAME_NODE = /^the (?:list of PLAIN users|truststore) of /;

/** Compares the nodes' views of the metadata quorum. `stalled` is a leader that was seen to commit nothing. */
export function quorumFindings(survey: Survey, stalled: number | undefined, now: Date): Findings {
  const { members, own, older } = classifyNodes(survey);
  if (members.length === 0) return { problems: [], warnings: [] };
  const stopped = own.flatMap(({ nodeId, report }) =>
    report?.stoppedReason ? `node ${nodeId}: ${report.stoppedReason}` : [],
  );
  return {
    problems: [
      ...histories(members),
      ...stopped,
      ...(stalled === undefined
        ? []
        : [
            `the quorum does not commit: node ${stalled} leads, but no majority of the voters stores its records; check the logs and disks of the other voters`,
          ]),
      ...staleAddresses(own),
      ...rivals(own),
      ...deletedKeys(own),
      ...corruptReplicas(own),
      ...stoppedParts(own),
      ...differingSettings(own, (name) => !mayDiffer(name)),
    ],
    warnings: [
      ...spareVoters(own, older),
      ...joinFindings(survey),
      ...recoveries(own, now),
      ...ignoredSettings(own),
      ...differingSettings(own, mayDiffer),
      ...reloadFindings(survey),
    ],
  };
}

/** Finds the listeners that could not load their current keystore or truststore. */
export function reloadFindings(survey: Survey): string[] {
  return classifyNodes(survey).own.flatMap(({ nodeId, report }) =>
    (report?.certificates ?? []).flatMap(({ listener, reloadFault }) =>
      reloadFault ? `listener ${listener} of node ${nodeId} still uses its previous certificates: ${reloadFault}` : [],
    ),
  );
}

/** Finds the ways in which a second cluster could be founded, or a stranger could join this one. */
export function joinFindings(survey: Survey): string[] {
  const { own, older } = classifyNodes(survey);
  return [...loneFounders(own, older), ...openPeerPorts(own)];
}

/** `members` have the first node's cluster id, and `own` also its history. `older` are the addresses of older versions. */
function classifyNodes(survey: Survey): { members: Member[]; own: Member[]; older: string[] } {
  const all = survey.nodes.flatMap(({ address, discovered, report }) =>
    discovered?.isMember ? { ...discovered, address, report } : [],
  );
  const members = all.filter(({ clusterId }) => clusterId === all[0]!.clusterId);
  // Nodes of another history respond at the voters' addresses, but they are no help to this one.
  const own = members.filter((member) => historyOf(member) === historyOf(all[0]!));
  const older = survey.nodes.filter(({ discovered }) => discovered === null).map(({ address }) => address);
  return { members, own, older };
}

/** Whether any node of the first one's history has a leader. */
export function hasLeader({ nodes }: Survey): boolean {
  const members = nodes.flatMap(({ discovered, report }) => (discovered?.isMember ? { ...discovered, report } : []));
  return members.some((member) => member.report?.hasLiveLeader && historyOf(member) === historyOf(members[0]!));
}

/** A migration only gives a name to the history that had none (R24). */
function historyOf({ quorumId }: Pick<Member, 'quorumId'>): string {
  return quorumId.startsWith('migra-') ? '' : quorumId;
}

function histories(members: readonly Member[]): string[] {
  const groups = [...Map.groupBy(members, historyOf).values()];
  if (groups.length < 2) return [];
  const described = groups.map((group) => {
    const quorumId = group.find((member) => member.quorumId !== '')?.quorumId ?? 'without an id';
    const end = group.reduce((max, { logEndOffset }) => Math.max(max, logEndOffset), 0);
    return `quorum ${quorumId} on ${namedNodes(group.map(({ nodeId }) => nodeId))} (metadata up to offset ${end})`;
  });
  return [
    `the cluster id has ${groups.length} histories, which reject each other: ${described.join(' and ')}. Decide which one to keep, then stop the other nodes and empty their directories; if the one to keep has no majority, run moldau quorum recover on it`,
  ];
}

function ignoredSettings(members: readonly Member[]): string[] {
  const all = members.flatMap(({ nodeId, report }) =>
    (report?.ignoredSettings ?? []).map((text) => ({ nodeId, text })),
  );
  return Array.from(
    Map.groupBy(all, ({ text }) => text),
    ([text, its]) => `on ${namedNodes(its.map(({ nodeId }) => nodeId))}, ${text}`,
  );
}

function mayDiffer(name: string): boolean {
  return MAY_DIFFER.has(name) || MAY_NAME_NODE.test(name);
}

/** Finds the security settings that do not have the same value on all nodes that apply them. */
function differingSettings(members: readonly Member[], isWanted: (name: string) => boolean): string[] {
  const all = members
    .toSorted((one, other) => one.nodeId - other.nodeId)
    .flatMap(({ nodeId, report }) =>
      Object.entries(report?.securityDigests ?? {}).map(([name, digest]) => ({ nodeId, name, digest })),
    );
  return [...Map.groupBy(all, ({ name }) => name)].flatMap(([name, its]) => {
    const groups = [...Map.groupBy(its, ({ digest }) => digest).values()];
    if (groups.length < 2 || !isWanted(name)) return [];
    const nodes = groups.map((group) => namedNodes(group.map(({ nodeId }) => nodeId))).join(' and ');
    return `${name} differs between ${nodes}, so the result of a request may depend on the node that handles it: give them the same value, and restart those that you change`;
  });
}

function deletedKeys(members: readonly Member[]): string[] {
  return members.flatMap(({ nodeId, report }) =>
    (report?.withDeletedKeys ?? []).map(
      (replica) =>
        `the replica of ${replica} on broker ${nodeId} may have keys that were deleted, because an earlier release compacted it incompletely: let another replica lead, and reassign the partition off this broker and back; see "Deleted keys that came back" in the runbook`,
    ),
  );
}

function corruptReplicas(members: readonly Member[]): string[] {
  return members.flatMap(({ nodeId, report }) =>
    (report?.corruptReplicas ?? []).map(
      ({ name, offset }) =>
        `offset ${offset} of ${name} is corrupt on broker ${nodeId}, which found no other replica to repair it from, or waits for the controller to confirm one, so consumers stop there; see "Corrupt replica" in the runbook`,
    ),
  );
}

function stoppedParts(members: readonly Member[]): string[] {
  return members
    .flatMap(({ nodeId, report }) => stoppedPartFindings(nodeId, report?.stoppedParts ?? []))
    .map((finding) => `${finding.what} (${finding.why}): ${finding.do}`);
}

/** Finds voters that run, but not at the address that another node has for them. */
function staleAddresses(members: readonly Member[]): string[] {
  const stale = members.flatMap(({ nodeId: holder, report }) =>
    (report?.unreachedVoters ?? []).flatMap(({ id, address }) => {
      const voter = members.find(({ nodeId }) => nodeId === id);
      const hasMoved = voter !== undefined && voter.address !== address && voter.peerAddress !== address;
      return hasMoved ? { holder, text: `voter ${id} is at ${voter.peerAddress}, but its address is ${address}` } : [];
    }),
  );
  return Array.from(
    Map.groupBy(stale, ({ text }) => text),
    ([text, all]) =>
      `${text} on ${namedNodes(all.map(({ holder }) => holder))}, so the quorum may fail to elect a leader; with static voters, correct controller.quorum.voters there and restart`,
  );
}

function rivals(members: readonly Member[]): string[] {
  return members
    .flatMap(({ report }) => report?.rivals ?? [])
    .map(({ id, address, holderAddress, isSuperseded }) =>
      isSuperseded
        ? `node ${id} ${address === holderAddress ? '' : `is registered at ${holderAddress}, but also `}runs at ${address} with a superseded directory, which is rejected; ${supersededAdvice(id, address === holderAddress)}`
        : `node ${id} is registered at ${holderAddress}, but also runs at ${address} with another directory, which takes the id when the first process stops; stop the one that you do not want to keep`,
    );
}

function spareVoters(members: readonly Member[], older: readonly string[]): string[] {
  const { voters, quorumId, operationsVersion } =
    members.find(({ report }) => report?.role === 'leader') ?? members[0]!;
  const silent = voters.filter(
    ({ id, directoryId, address }) =>
      !older.includes(address) &&
      !members.some((member) => member.nodeId === id && [member.directoryId, ''].includes(directoryId)),
  );
  const [responding, majority] = [voters.length - silent.length, Math.floor(voters.length / 2) + 1];
  const names = namedNodes(silent.map(({ id }) => id));
  const count = `${responding} of ${voters.length} voters ${responding === 1 ? 'responds' : 'respond'}`;
  const isFoundedByMajority = quorumId.startsWith('found-') && operationsVersion === 0 && silent.length > 0;
  const founders = isFoundedByMajority
    ? [
        `the cluster was founded by a majority, and ${names} of the founders has not joined or is down; the cluster does not heal until it has run, and if it has the data of an earlier cluster, this one is a second history`,
      ]
    : [];
  if (voters.length === 0 || responding > majority || members.length + older.length + silent.length === 1)
    return founders;
  if (responding < majority)
    return [
      ...founders,
      `only ${count}: start ${names}; if a majority is lost for good, see moldau quorum recover --help`,
    ];
  const remedy = silent.length > 0 ? `start or replace ${names}` : 'a quorum needs three voters to outlast a failure';
  return [
    ...founders,
    `the quorum has no spare voter: ${count}, so one more failure stops all metadata changes; ${remedy}`,
  ];
}

/** A controller without seeds founds a new cluster if it ever starts empty. Seeds need `operations.version`. */
function loneFounders(members: readonly Member[], older: readonly string[]): string[] {
  if (members.length + older.length < 2) return [];
  return members
    .filter(({ roles, supportsOperations }) => roles.includes('controller') && supportsOperations)
    .filter(({ report }) => report?.hasSeeds === false)
    .map(
      ({ nodeId }) =>
        `node ${nodeId} has no seeds, so with an empty disk it would found a second cluster: list the other nodes in its controller.quorum.bootstrap.servers`,
    );
}

function openPeerPorts(members: readonly Member[]): string[] {
  const open = members.filter(({ report }) => report?.isPeerPortOpen).map(({ nodeId }) => nodeId);
  if (open.length === 0) return [];
  return [
    `the peer port of ${namedNodes(open)} is open to the network without authentication, so any machine that reaches it can join the cluster and read its records: set security.inter.broker.protocol, or close the port with a firewall`,
  ];
}

function recoveries(members: readonly Member[], now: Date): string[] {
  const recovery = members.find(({ report, quorumId }) => report?.recovery?.quorumId === quorumId)?.report?.recovery;
  if (!recovery || now.getTime() - recovery.time > RECOVERY_SHOWN_MS) return [];
  const { time, chosen, lost, suspect, unclean, withoutCopy } = recovery;
  const when = `${new Date(time).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
  const keepOff =
    lost.length === 0 || isDrill(members[0]!.clusterId)
      ? ''
      : `; the former disks of ${namedNodes(lost)} must stay off`;
  return [
    `the quorum was recovered from node ${chosen} at ${when}: ${suspect + unclean} partitions may lack acknowledged records, and ${withoutCopy} had no copy left${keepOff}`,
  ];
}

export function namedNodes(ids: readonly number[]): string {
  return `${ids.length === 1 ? 'node' : 'nodes'} ${ids.toSorted((a, b) => a - b).join(', ')}`;
}
