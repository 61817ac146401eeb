import type { Cluster, MoldauError, ReplicaLogDir, TopicPartition } from '@moldau/client';
import { type NodeId, partitionName, pushAll } from '@moldau/core';
import { effectiveMinInsyncReplicas, mayReceiveReplicas, ResourceType } from '@moldau/metadata';
import type { ClusterLayout, PlanRequest, ReassignmentResults, ReassignmentRow, Throttle } from '@moldau/operations';
import {
  type AppliedThrottle,
  clearThrottle,
  copyProgress,
  HttpError,
  invalidRequest,
  LogDirLayout,
  MIN_THROTTLE_RATE,
  markDrainedBrokers,
  parseAssignments,
  parsePlan,
  pinInPlace,
  planLogDirMoves,
  plannedRows,
  type Reassignment,
  reassignmentProblem,
  reassignmentTo,
  rejectProblems,
  rowError,
  startLogDirMoves,
  THROTTLE_RATE_SETTINGS,
  THROTTLE_REPLICA_SETTINGS,
  throttle,
  unevenBalance,
  unfinishedDrains,
} from '@moldau/operations';
import { Rates } from '../cache/rates.ts';
import { brokersOf, topicNamed, visibleCluster } from '../cache/visible-cluster.ts';
import { acquireSlot } from '../concurrency-slots.ts';
import type { ConsoleNode } from '../console-node.ts';
import type { ConsoleUser } from '../console-user.ts';
import { connectAs } from '../forwarding.ts';
import { perNode } from '../per-node.ts';
import { sleepAtMost, slicerOf, whenAborted } from '../time-slicer.ts';
import { FAN_OUT_TIMEOUT_MS } from './cluster.ts';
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
import type { RequestContext, Route, UserContext } from './route.ts';

const BATCH_SIZE = 100;
const POLL_MS = 500;
/** How long to wait for a reassignment to appear in this node's metadata image, which can lag behind the controller. */
const IMAGE_LAG_MS = 10_000;

const ids = list(whole(0));
const balance: Reader<number[] | true> = (value, name) => value === true || ids(value, name);
const bytesPerSecond = whole(MIN_THROTTLE_RATE, Number.MAX_SAFE_INTEGER);
const needsDescribe = ['describe', 'cluster'] as const;
const needsAlter = ['alter', 'cluster'] as const;

export const reassignmentRoutes: readonly Route[] = [
  { method: 'GET', path: 'reassignments', needs: needsDescribe, handle: listReassignments },
  { method: 'POST', path: 'reassignments', needs: needsAlter, handle: startReassignments },
  { method: 'DELETE', path: 'reassignments', needs: needsAlter, handle: cancel },
  { method: 'POST', path: 'reassignments/plan', needs: needsDescribe, changesNothing: true, handle: plan },
  { method: 'GET', path: 'reassignments/throttle', needs: needsDescribe, handle: ({ node }) => throttleOf(node) },
  { method: 'PUT', path: 'reassignments/throttle', needs: ['alterConfigs', 'cluster'], handle: setThrottle },
];

const copyRatesOf = perNode((node: ConsoleNode) => new Rates(node.clock, 10_000));

export async function reassignmentRows({ node, cluster }: UserContext): Promise<ReassignmentRow[]> {
  const moves = (await cluster.admin.listPartitionReassignments()).toSorted((one, other) =>
    one.topic === other.topic ? one.partition - other.partition : one.topic < other.topic ? -1 : 1,
  );
  return await inBatches(moves, async (part) => {
    const progress = await copyProgress(cluster, part);
    return part.map((move, index) => {
      const its = progress[index];
      const rate = its && copyRatesOf(node).of(partitionName(move), { at: node.clock.now(), value: its.copied });
      return { ...move, bytesLeft: its?.left ?? null, rate: Math.round(rate ?? 0) };
    });
  });
}

async function listReassignments(context: RequestContext): Promise<unknown> {
  return longJson(context.node, { reassignments: await reassignmentRows(context) });
}

/** Processes the items in sequential batches, so that no broker response is large. */
async function inBatches<Item, Row>(items: readonly Item[], rowsOf: (part: Item[]) => Promise<Row[]>): Promise<Row[]> {
  const rows: Row[] = [];
  for (let at = 0; at < items.length; at += BATCH_SIZE) pushAll(rows, await rowsOf(items.slice(at, at + BATCH_SIZE)));
  return rows;
}

async function plan(context: RequestContext): Promise<unknown> {
  const { node, cluster, signal } = context;
  const { logDirs = [], ...request } = readPlanRequest(context);
  acquireSlot(node, 'plans', signal);
  const slicer = slicerOf(node);
  const partitions: string[] = [];
  for (const { name: topic } of (await visibleCluster(context)).topics)
    await slicer.each(
      node.image.topicNamed(topic)?.partitions ?? [],
      ({ partition, replicas, isr, adding, removing }) => {
        partitions.push(JSON.stringify({ topic, partition, replicas, isr, adding, removing }));
      },
    );
  await slicer.next();
  const brokers = brokersOf(node).map((broker) => ({
    ...broker,
    isCordoned: !mayReceiveReplicas(node.image, broker.id as NodeId),
  }));
  const input = { brokers, partitions: partitions.join(), tiering: tieringOf(node), request };
  const planned = await node.worker.run('plan', input, signal);
  const moves: Reassignment[] = [];
  await slicer.each(planned.moves, (move) => moves.push(JSON.parse(move)));
  await check(node, moves);
  const reassignments = await inBatches(moves, (part) => plannedRows(cluster, part));
  const logDirMoves = await planLogDirMoves(cluster, logDirs, moves);
  const hidden = await withHiddenReplicas(context);
  const notes = [...unfinishedDrains(hidden, request), ...unevenBalance(hidden, request), ...planned.notes];
  const hiddenReplicas = hidden.brokers.flatMap(({ id, hiddenReplicas: count }) =>
    count ? { broker: id, count } : [],
  );
  return longJson(node, {
    reassignments,
    logDirMoves: logDirMoves.length > 0 ? logDirMoves : undefined,
    notes: notes.length > 0 ? notes : undefined,
    hiddenReplicas: hiddenReplicas.length > 0 ? hiddenReplicas : undefined,
  });
}

async function withHiddenReplicas({ node, user }: UserContext): Promise<Pick<ClusterLayout, 'brokers'>> {
  const { hiddenReplicas } = await visibleCluster({ node, user });
  return {
    brokers: brokersOf(node).map((broker) => ({ ...broker, hiddenReplicas: hiddenReplicas.get(broker.id) ?? 0 })),
  };
}

function tieringOf({ image }: ConsoleNode): ClusterLayout['tiering'] {
  return {
    topics: new Set(image.remote.topics.keys().map((id) => image.topics.get(id)!.name)),
    storeless: [...image.brokers.values()].filter(({ hasObjectStore }) => !hasObjectStore).map(({ id }) => id),
  };
}

const topicNames: Reader<string[]> = (value, name) => list(text)(typeof value === 'string' ? [value] : value, name);

function readPlanRequest({ node, user, body }: RequestContext): PlanRequest & { logDirs?: ReplicaLogDir[] } {
  const { replicasTo, replicationFactor, ...goals } = readBody(body, {
    drain: optional(ids),
    balance: optional(balance),
    topic: optional(topicNames),
    file: optional(longText),
    replicasTo: optional(ids),
    replicationFactor: optional(whole(1, 2 ** 15 - 1)),
  });
  if (Object.values(goals).filter((goal) => goal !== undefined).length !== 1)
    throw invalidRequest(
      'the reassignment plan needs exactly one goal',
      'give one of the fields drain, balance, topic and file',
    );
  if ((goals.topic === undefined) !== (replicasTo === undefined && replicationFactor === undefined))
    throw invalidRequest('the topic change is incomplete', 'give topic together with replicasTo or replicationFactor');
  if (goals.drain !== undefined) return { kind: 'drain', brokers: goals.drain };
  if (goals.file !== undefined) return { kind: 'assign', source: 'file', ...parsePlan('file', goals.file) };
  if (goals.topic === undefined)
    return { kind: 'balance', brokers: goals.balance === true ? undefined : goals.balance };
  for (const name of goals.topic) {
    user.authorize('describe', 'topic', name);
    topicNamed(node, name);
  }
  return { kind: 'topics', topics: goals.topic, brokers: replicasTo, replicationFactor };
}

/** Validates all reassignments before any starts, so that a plan is never applied in part. */
async function check(
  node: ConsoleNode,
  moves: readonly Pick<Reassignment, 'topic' | 'partition' | 'target'>[],
): Promise<void> {
  const brokers = brokersOf(node).map(({ id }) => id);
  const cordoned = brokers.filter((id) => !mayReceiveReplicas(node.image, id as NodeId));
  const tiering = tieringOf(node);
  const problems: string[] = [];
  await slicerOf(node).each(moves, (move) => {
    const current = node.image.topicNamed(move.topic)?.partitions[move.partition];
    const minInSync = new Map(current && [[move.topic, effectiveMinInsyncReplicas(node.image, move.topic, current)]]);
    const problem = reassignmentProblem(move, current, { brokers, cordoned, tiering, minInSync });
    if (problem !== undefined) problems.push(`${partitionName(move)}: ${problem}`);
  });
  rejectProblems(problems);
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

/** It takes `state` and `error` too, so that the output of `moldau reassign apply --json` can be posted. */
const logDirMove = object({
  topic: text,
  partition: whole(0),
  broker: whole(0),
  path: text,
  state: optional(text),
  error: optional(nullable(text)),
});

async function startReassignments(context: RequestContext): Promise<ReassignmentResults> {
  const { node, user, cluster, body } = context;
  const given = readBody(body, {
    reassignments: list(rowOfPlan),
    logDirMoves: optional(list(logDirMove)),
    throttle: optional(bytesPerSecond),
    notes: optional(list(text)),
    hiddenReplicas: optional(list(object({ broker: whole(0), count: whole(0) }))),
    drain: optional(ids),
    balance: optional(balance),
    topic: optional(topicNames),
    file: optional(longText),
  });
  const wanted = given.reassignments.map(({ topic, partition, replicas, removing = [] }) => {
    return { topic, partition, target: replicas.filter((id) => !removing.includes(id)) };
  });
  if (new Set(wanted.map(partitionName)).size < wanted.length)
    throw invalidRequest('a partition is listed twice in the reassignments');
  const topics = new Set(wanted.map(({ topic }) => topic));
  for (const topic of topics) user.authorize('describe', 'topic', topic);
  if (given.throttle !== undefined) authorizeThrottle(user, topics);
  await check(node, wanted);
  const moves = wanted.flatMap(
    ({ topic, partition, target }) =>
      reassignmentTo(target, { topic, ...topicNamed(node, topic).partitions[partition]! }) ?? [],
  );
  const logDirs = given.logDirMoves ?? (given.file === undefined ? [] : parsePlan('file', given.file).logDirs);
  const dirMoves = await planLogDirMoves(cluster, logDirs, moves);
  const goal = brokerGoal(given);
  if (goal !== undefined) await markDrainedBrokers(cluster, { brokers: brokersOf(node) }, goal);
  else await pinInPlace(cluster, { partitions: [] }, namedInPlace({ node, user }, wanted, given), moves);
  const unfinished = goal === undefined ? [] : unfinishedDrains(await withHiddenReplicas(context), goal);
  const left = rowError(
    unfinished.length > 0 ? new HttpError(403, 'TOPIC_AUTHORIZATION_FAILED', unfinished.join('; ')) : undefined,
  );
  if (moves.length === 0) return { ...(await withLogDirMoves(node, cluster, [], dirMoves)), ...left };
  let applied: AppliedThrottle | undefined;
  try {
    if (given.throttle !== undefined) applied = await applyThrottle(node, cluster, moves, given.throttle);
    const targets = moves.map(({ topic, partition, target: replicas }) => ({ topic, partition, replicas }));
    const results = await cluster.admin.alterPartitionReassignments(targets, { pin: goal === undefined });
    return { ...(await withLogDirMoves(node, cluster, results, dirMoves)), ...left };
  } finally {
    void finishLater(node, user, moves, applied); // even on failure, a throttle may be left to remove
  }
}

/** Starts the moves of the partitions whose reassignment was not rejected, and returns one result for each partition. */
async function withLogDirMoves(
  node: ConsoleNode,
  cluster: Cluster,
  reassigned: readonly (TopicPartition & { readonly error: MoldauError | undefined })[],
  dirMoves: readonly ReplicaLogDir[],
): Promise<ReassignmentResults> {
  const results = new Map(reassigned.map((result) => [partitionName(result), result]));
  const isSound = (place: TopicPartition) => results.get(partitionName(place))?.error === undefined;
  const errors = await startLogDirMoves(cluster, dirMoves.filter(isSound), (ms) => sleepAtMost(node, ms, node.closing));
  for (const move of dirMoves)
    if (isSound(move)) results.set(partitionName(move), { ...move, error: errors.get(move) });
  return {
    results: [...results.values()].map(({ topic, partition, error }) => ({ topic, partition, ...rowError(error) })),
  };
}

/** The partitions that an explicit assignment names and that are at rest, with their present replicas. */
function namedInPlace(
  { node, user }: Pick<RequestContext, 'node' | 'user'>,
  rows: readonly Pick<Reassignment, 'topic' | 'partition'>[],
  { topic: topics = [], file }: { topic: string[] | undefined; file: string | undefined },
): PlanRequest {
  const listed = [...rows, ...(file === undefined ? [] : parseAssignments('file', file))];
  const indexes = new Set(listed.map(partitionName));
  const assignments = [...new Set([...topics, ...listed.map(({ topic }) => topic)])].flatMap((topic) => {
    user.authorize('describe', 'topic', topic);
    return topicNamed(node, topic)
      .partitions.filter(({ partition }) => topics.includes(topic) || indexes.has(partitionName({ topic, partition })))
      .filter(({ adding, removing }) => adding.length + removing.length === 0)
      .map(({ partition, replicas }) => ({ topic, partition, replicas }));
  });
  return { kind: 'assign', source: 'file', assignments };
}

function brokerGoal({
  drain,
  balance,
}: {
  drain: number[] | undefined;
  balance: number[] | true | undefined;
}): PlanRequest | undefined {
  if (drain !== undefined && balance !== undefined)
    throw invalidRequest('the reassignments have two goals', 'give only one of the fields drain and balance');
  if (drain !== undefined) return { kind: 'drain', brokers: drain };
  return balance && { kind: 'balance', brokers: balance === true ? undefined : balance };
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

function authorizeThrottle(user: ConsoleUser, topics: Iterable<string>): void {
  user.authorize('alterConfigs', 'cluster');
  for (const topic of topics) user.authorize('alterConfigs', 'topic', topic);
}

/**
 * Waits in the background for the reassignments, then elects the preferred leaders and removes the throttle, like
 * `moldau reassign wait`. It gives up if this node shuts down.
 */
async function finishLater(
  node: ConsoleNode,
  user: ConsoleUser,
  moves: readonly Reassignment[],
  applied: AppliedThrottle | undefined,
): Promise<void> {
  const deadline = node.clock.now() + IMAGE_LAG_MS;
  const currentOf = ({ topic, partition }: Reassignment) => node.image.topicNamed(topic)?.partitions[partition];
  const isDone = (move: Reassignment) => String(currentOf(move)?.replicas) === String(move.target) && !isMoving(move);
  const isMoving = (move: Reassignment) =>
    (currentOf(move)?.adding.length ?? 0) + (currentOf(move)?.removing.length ?? 0) > 0;
  const isOpen = (move: Reassignment) => isMoving(move) || (node.clock.now() < deadline && !isDone(move));
  for (const move of moves) {
    if (slicerOf(node).isOver) await slicerOf(node).next();
    while (isOpen(move) && !node.closing.aborted) await sleepAtMost(node, POLL_MS, node.closing);
  }
  if (node.closing.aborted) return;
  try {
    await using cluster = connectAs(node, user);
    whenAborted(node.closing, () => void cluster.close({ timeoutMs: 0 }));
    const partitions = moves.filter(isDone).map(({ topic, partition }) => ({ topic, partition }));
    const elections = partitions.length > 0 ? await cluster.admin.electLeaders({ partitions }) : [];
    const late = elections.filter(({ error }) => error?.error === 'REQUEST_TIMED_OUT').length;
    if (late > 0)
      node.logger.warn(`the reassignments ended, but ${late} leaders have not moved; run moldau elect-leaders`);
    await removeThrottle(node, cluster, applied);
  } catch (error) {
    if (!node.closing.aborted)
      node.logger.warn(
        `the reassignments ended, but their throttle may remain: ${(error as Error).message}; run moldau reassign wait to remove it`,
      );
  }
}

/** Removes the throttle unless a reassignment is still running. */
async function removeThrottle(node: ConsoleNode, cluster: Cluster, applied?: AppliedThrottle): Promise<void> {
  const { topics } = await throttleScope(node);
  if (topics.length === 0 && applied === undefined) return;
  const { removed, restored } = await clearThrottle(cluster, { topics, applied });
  for (const setting of restored) node.logger.info(`the reassignments ended: restored ${setting} for all brokers`);
  for (const { topic, names } of removed)
    node.logger.info(
      `the reassignments ended: removed ${names.join(' and ')} from ${topic === undefined ? 'all brokers' : `topic ${topic}`}`,
    );
}

/** Finds the throttled topics in this node's metadata image, which saves a DescribeConfigs request for every topic. */
async function throttleScope(node: ConsoleNode): Promise<{ readonly topics: readonly string[] }> {
  const topics: string[] = [];
  await slicerOf(node).each(node.image.topics.values(), ({ name }) => {
    const settings = node.image.configs.of(ResourceType.TOPIC, name);
    if (THROTTLE_REPLICA_SETTINGS.some((setting) => settings.has(setting))) topics.push(name);
  });
  return { topics };
}

async function cancel({ node, cluster, body }: RequestContext): Promise<ReassignmentResults> {
  const { partitions } = readBody(body, { partitions: optional(list(place)) });
  const selected = partitions ?? (await cluster.admin.listPartitionReassignments());
  const layout = await LogDirLayout.read(cluster, { timeoutMs: FAN_OUT_TIMEOUT_MS });
  const named = partitions && new Set(partitions.map(partitionName));
  const reversals = layout.reversals().filter((move) => named?.has(partitionName(move)) ?? true);
  // These come first, because a canceled reassignment takes its new replicas away.
  const reversed = await startLogDirMoves(cluster, reversals, (ms) => sleepAtMost(node, ms, node.closing));
  const targets = selected.map(({ topic, partition }) => ({ topic, partition, replicas: null }));
  const canceled = targets.length === 0 ? [] : await cluster.admin.alterPartitionReassignments(targets);
  const results = new Map(canceled.map((result) => [partitionName(result), result]));
  for (const move of reversals) {
    const error = results.get(partitionName(move))?.error;
    if (error === undefined || error.error === 'NO_REASSIGNMENT_IN_PROGRESS')
      results.set(partitionName(move), { ...move, error: reversed.get(move) });
  }
  const left = await removeThrottle(node, cluster).then(() => ({}), rowError);
  return {
    results: [...results.values()].map(({ topic, partition, error }) => ({ topic, partition, ...rowError(error) })),
    ...left,
  };
}

function throttleOf({ image }: ConsoleNode): Throttle {
  const rate = image.configs.of(ResourceType.BROKER, '').get(THROTTLE_RATE_SETTINGS[0]!);
  return { throttle: rate === undefined ? null : Number(rate) };
}

async function setThrottle({ node, user, cluster, body }: RequestContext): Promise<Throttle> {
  const given = readBody(body, { throttle: nullable(bytesPerSecond) });
  const listed = await cluster.admin.listPartitionReassignments();
  const moves = listed.map((move) => ({ ...move, target: move.replicas.filter((id) => !move.removing.includes(id)) }));
  if (given.throttle === null) {
    await cluster.admin.alterConfigs({ type: 'broker', name: '' }, { remove: THROTTLE_RATE_SETTINGS });
    await removeThrottle(node, cluster);
    return given;
  }
  if (moves.length === 0)
    throw invalidRequest('no reassignment is running', 'set the throttle when you start a reassignment');
  authorizeThrottle(user, new Set(moves.map(({ topic }) => topic)));
  let applied: AppliedThrottle | undefined;
  try {
    applied = await applyThrottle(node, cluster, moves, given.throttle);
    return given;
  } finally {
    void finishLater(node, user, moves, applied);
  }
}
