import type { Cluster } from '@moldau/client';
import { pushAll } from '@moldau/core';
import { effectiveMinInsyncReplicas, ResourceType } from '@moldau/metadata';
import type { PlanRequest, ReassignmentResults, ReassignmentRow, Throttle } from '@moldau/operations';
import {
  type AppliedThrottle,
  clearThrottle,
  copyProgress,
  invalidRequest,
  MIN_THROTTLE_RATE,
  parseAssignments,
  plannedRows,
  type Reassignment,
  reassignmentProblem,
  reassignmentTo,
  rejectProblems,
  rowError,
  THROTTLE_RATE_SETTINGS,
  THROTTLE_REPLICA_SETTINGS,
  throttle,
  topicPartitionName,
} from '@moldau/operations';
import type { ConsoleNode } from '../console-node.ts';
import { connectAs } from '../forwarding.ts';
import { Rates } from '../memory/rates.ts';
import { brokersOf, seenCluster, topicNamed } from '../memory/seen-cluster.ts';
import { perNode } from '../per-node.ts';
import { takeSeat } from '../seats.ts';
import { pause, turnsOf, whenAborted } from '../turns.ts';
import type { Visitor } from '../visitor.ts';
import { longJson } from './long-json.ts';
import {
  list,
  longText,
  nullable,
  number,
  object,
  optional,
  place,
  type Reader,
  readBody,
  text,
  whole,
} from './read-json.ts';
import type { Asked, Looking, Route } from './route.ts';

const MOVES_AT_ONCE = 100;
const LOOK_MS = 500;
/** This node may hear of the begin of a move later than its controller has answered. */
const UNHEARD_MS = 10_000;

const ids = list(whole(0));
const bytesPerSecond = whole(MIN_THROTTLE_RATE, Number.MAX_SAFE_INTEGER);
const looks = ['describe', 'cluster'] as const;
const alters = ['alter', 'cluster'] as const;

export const moveRoutes: readonly Route[] = [
  { method: 'GET', path: 'reassignments', needs: looks, answer: listMoves },
  { method: 'POST', path: 'reassignments', needs: alters, answer: begin },
  { method: 'DELETE', path: 'reassignments', needs: alters, answer: cancel },
  { method: 'POST', path: 'reassignments/plan', needs: looks, changesNothing: true, answer: plan },
  { method: 'GET', path: 'reassignments/throttle', needs: looks, answer: ({ node }) => throttleOf(node) },
  { method: 'PUT', path: 'reassignments/throttle', needs: ['alterConfigs', 'cluster'], answer: limit },
];

const copyRatesOf = perNode((node: ConsoleNode) => new Rates(node.clock, 10_000));

export async function moveRows({ node, cluster }: Looking): Promise<ReassignmentRow[]> {
  const moves = (await cluster.admin.listPartitionReassignments()).toSorted((one, other) =>
    one.topic === other.topic ? one.partition - other.partition : one.topic < other.topic ? -1 : 1,
  );
  return await inParts(moves, async (part) => {
    const progress = await copyProgress(cluster, part);
    return part.map((move, index) => {
      const its = progress[index];
      const rate = its && copyRatesOf(node).of(topicPartitionName(move), { at: node.clock.now(), value: its.copied });
      return { ...move, bytesLeft: its?.left ?? null, rate: Math.round(rate ?? 0) };
    });
  });
}

async function listMoves(asked: Asked): Promise<unknown> {
  return longJson(asked.node, { reassignments: await moveRows(asked) });
}

/** One after the other, so that no answer is long. */
async function inParts<Item, Row>(items: readonly Item[], rowsOf: (part: Item[]) => Promise<Row[]>): Promise<Row[]> {
  const rows: Row[] = [];
  for (let at = 0; at < items.length; at += MOVES_AT_ONCE)
    pushAll(rows, await rowsOf(items.slice(at, at + MOVES_AT_ONCE)));
  return rows;
}

async function plan(asked: Asked): Promise<unknown> {
  const { node, cluster, signal } = asked;
  const wish = readWish(asked);
  takeSeat(node, 'plans', signal);
  const turns = turnsOf(node);
  const partitions: string[] = [];
  for (const { name: topic } of (await seenCluster(asked)).topics)
    await turns.each(
      node.image.topicNamed(topic)?.partitions ?? [],
      ({ partition, replicas, isr, adding, removing }) => {
        partitions.push(JSON.stringify({ topic, partition, replicas, isr, adding, removing }));
      },
    );
  await turns.next();
  const planned = await node.worker.run(
    'plan',
    { brokers: brokersOf(node), partitions: partitions.join(), wish },
    signal,
  );
  const moves: Reassignment[] = [];
  await turns.each(planned.moves, (move) => moves.push(JSON.parse(move)));
  await check(node, moves);
  const reassignments = await inParts(moves, (part) => plannedRows(cluster, part));
  return longJson(node, { reassignments, notes: planned.notes.length > 0 ? planned.notes : undefined });
}

function readWish({ node, visitor, body }: Asked): PlanRequest {
  const balance: Reader<number[] | true> = (value, name) => value === true || ids(value, name);
  const topic: Reader<string[]> = (value, name) => list(text)(typeof value === 'string' ? [value] : value, name);
  const { replicasTo, replicationFactor, ...goals } = readBody(body, {
    drain: optional(ids),
    balance: optional(balance),
    topic: optional(topic),
    file: optional(longText),
    replicasTo: optional(ids),
    replicationFactor: optional(whole(1, 2 ** 15 - 1)),
  });
  if (Object.values(goals).filter((goal) => goal !== undefined).length !== 1)
    throw invalidRequest('what shall move?', 'give one of drain, balance, topic and file');
  if ((goals.topic === undefined) !== (replicasTo === undefined && replicationFactor === undefined))
    throw invalidRequest('what shall change?', 'give topic together with replicasTo or replicationFactor');
  if (goals.drain !== undefined) return { kind: 'drain', brokers: goals.drain };
  if (goals.file !== undefined)
    return { kind: 'assign', source: 'file', assignments: parseAssignments('file', goals.file) };
  if (goals.topic === undefined)
    return { kind: 'balance', brokers: goals.balance === true ? undefined : goals.balance };
  for (const name of goals.topic) {
    visitor.demand('describe', 'topic', name);
    topicNamed(node, name);
  }
  return { kind: 'topics', topics: goals.topic, brokers: replicasTo, replicationFactor };
}

/** Half a plan is no plan. */
async function check(
  node: ConsoleNode,
  moves: readonly Pick<Reassignment, 'topic' | 'partition' | 'target'>[],
): Promise<void> {
  const brokers = brokersOf(node).map(({ id }) => id);
  const faults: string[] = [];
  await turnsOf(node).each(moves, (move) => {
    const held = node.image.topicNamed(move.topic)?.partitions[move.partition];
    const minInSync = new Map(held && [[move.topic, effectiveMinInsyncReplicas(node.image, move.topic, held)]]);
    const fault = reassignmentProblem(move, held, { brokers, minInSync });
    if (fault !== undefined) faults.push(`${topicPartitionName(move)}: ${fault}`);
  });
  rejectProblems(faults);
}

const rowOfPlan = object({
  topic: text,
  partition: whole(0),
  replicas: ids,
  adding: optional(ids),
  removing: optional(ids),
  bytesLeft: optional(nullable(number)),
  rate: optional(number),
});

async function begin({ node, visitor, cluster, body }: Asked): Promise<ReassignmentResults> {
  const given = readBody(body, {
    reassignments: list(rowOfPlan),
    throttle: optional(bytesPerSecond),
    notes: optional(list(text)),
  });
  const wanted = given.reassignments.map(({ topic, partition, replicas, removing = [] }) => {
    return { topic, partition, target: replicas.filter((id) => !removing.includes(id)) };
  });
  if (new Set(wanted.map(topicPartitionName)).size < wanted.length) throw invalidRequest('a partition is there twice');
  const topics = new Set(wanted.map(({ topic }) => topic));
  for (const topic of topics) visitor.demand('describe', 'topic', topic);
  if (given.throttle !== undefined) demandThrottling(visitor, topics);
  await check(node, wanted);
  const moves = wanted.flatMap(
    ({ topic, partition, target }) =>
      reassignmentTo(target, { topic, ...topicNamed(node, topic).partitions[partition]! }) ?? [],
  );
  if (moves.length === 0) return { results: [] };
  let applied: AppliedThrottle | undefined;
  try {
    if (given.throttle !== undefined) applied = await applyThrottle(node, cluster, moves, given.throttle);
    const asked = moves.map(({ topic, partition, target: replicas }) => ({ topic, partition, replicas }));
    const results = await cluster.admin.alterPartitionReassignments(asked);
    return { results: results.map(({ topic, partition, error }) => ({ topic, partition, ...rowError(error) })) };
  } finally {
    void finishLater(node, visitor, moves, applied); // after a failure too: the throttle is set, and a move may have begun
  }
}

async function applyThrottle(
  node: ConsoleNode,
  cluster: Cluster,
  moves: readonly Reassignment[],
  rate: number,
): Promise<AppliedThrottle> {
  const applied = await throttle(cluster, moves, rate, await throttleScope(node));
  for (const warning of applied.warnings) node.logger.warn(warning);
  return applied;
}

function demandThrottling(visitor: Visitor, topics: Iterable<string>): void {
  visitor.demand('alterConfigs', 'cluster');
  for (const topic of topics) visitor.demand('alterConfigs', 'topic', topic);
}

/** What `moldau reassign wait` does, for as long as this node runs: leaders go where the plan has them, and the throttle goes. */
async function finishLater(
  node: ConsoleNode,
  visitor: Visitor,
  moves: readonly Reassignment[],
  applied: AppliedThrottle | undefined,
): Promise<void> {
  const heardBy = node.clock.now() + UNHEARD_MS;
  const heldOf = ({ topic, partition }: Reassignment) => node.image.topicNamed(topic)?.partitions[partition];
  const isDone = (move: Reassignment) => String(heldOf(move)?.replicas) === String(move.target) && !isMoving(move);
  const isMoving = (move: Reassignment) =>
    (heldOf(move)?.adding.length ?? 0) + (heldOf(move)?.removing.length ?? 0) > 0;
  const isOpen = (move: Reassignment) => isMoving(move) || (node.clock.now() < heardBy && !isDone(move));
  for (const move of moves) {
    if (turnsOf(node).isOver) await turnsOf(node).next();
    while (isOpen(move) && !node.closing.aborted) await pause(node, LOOK_MS, node.closing);
  }
  if (node.closing.aborted) return;
  try {
    await using cluster = connectAs(node, visitor);
    whenAborted(node.closing, () => void cluster.close({ timeoutMs: 0 }));
    const partitions = moves.filter(isDone).map(({ topic, partition }) => ({ topic, partition }));
    if (partitions.length > 0) await cluster.admin.electLeaders({ partitions });
    await lift(node, cluster, applied);
  } catch (error) {
    if (!node.closing.aborted)
      node.logger.warn(
        `moves have ended, and a throttle may be left: ${(error as Error).message}; moldau reassign wait lifts it`,
      );
  }
}

/** Unless something is still being moved. */
async function lift(node: ConsoleNode, cluster: Cluster, applied?: AppliedThrottle): Promise<void> {
  const { topics } = await throttleScope(node);
  if (topics.length === 0 && applied === undefined) return;
  const { removed, restored } = await clearThrottle(cluster, { topics, applied });
  for (const setting of restored) node.logger.info(`restored ${setting} for all brokers`);
  for (const { topic, names } of removed)
    node.logger.info(`removed ${names.join(' and ')} from ${topic === undefined ? 'all brokers' : `topic ${topic}`}`);
}

/** The node's image has the throttled topics, so the others need not be described. */
async function throttleScope(node: ConsoleNode): Promise<{ readonly topics: readonly string[] }> {
  const topics: string[] = [];
  await turnsOf(node).each(node.image.topics.values(), ({ name }) => {
    const settings = node.image.configs.of(ResourceType.TOPIC, name);
    if (THROTTLE_REPLICA_SETTINGS.some((setting) => settings.has(setting))) topics.push(name);
  });
  return { topics };
}

async function cancel({ node, cluster, body }: Asked): Promise<ReassignmentResults> {
  const { partitions } = readBody(body, { partitions: optional(list(place)) });
  const called = partitions ?? (await cluster.admin.listPartitionReassignments());
  const asked = called.map(({ topic, partition }) => ({ topic, partition, replicas: null }));
  const results = asked.length === 0 ? [] : await cluster.admin.alterPartitionReassignments(asked);
  const left = await lift(node, cluster).then(() => ({}), rowError);
  return { results: results.map(({ topic, partition, error }) => ({ topic, partition, ...rowError(error) })), ...left };
}

function throttleOf({ image }: ConsoleNode): Throttle {
  const rate = image.configs.of(ResourceType.BROKER, '').get(THROTTLE_RATE_SETTINGS[0]!);
  return { throttle: rate === undefined ? null : Number(rate) };
}

async function limit({ node, visitor, cluster, body }: Asked): Promise<Throttle> {
  const given = readBody(body, { throttle: nullable(bytesPerSecond) });
  const listed = await cluster.admin.listPartitionReassignments();
  const moves = listed.map((move) => ({ ...move, target: move.replicas.filter((id) => !move.removing.includes(id)) }));
  if (given.throttle === null) {
    await cluster.admin.alterConfigs({ type: 'broker', name: '' }, { remove: THROTTLE_RATE_SETTINGS });
    await lift(node, cluster);
    return given;
  }
  if (moves.length === 0) throw invalidRequest('nothing is being moved', 'give the throttle with the moves');
  demandThrottling(visitor, new Set(moves.map(({ topic }) => topic)));
  let applied: AppliedThrottle | undefined;
  try {
    applied = await applyThrottle(node, cluster, moves, given.throttle);
    return given;
  } finally {
    void finishLater(node, visitor, moves, applied);
  }
}
