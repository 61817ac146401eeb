import { once } from 'node:events';
import { connect as connectHttp2 } from 'node:http2';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { apis, requestFrame } from '@moldau/kafka-protocol';
import { SeededRandom } from '@moldau/simulator';
import type { NodeProcess } from '../kit/clusters/node-process.ts';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { errorsOf, type Measurement, measureNode, startWatched } from '../kit/clusters/watched-node.ts';
import { within } from '../kit/until.ts';
import { bombard, prepare } from './bombard.ts';
import { heavyRequests } from './heavy-requests.ts';
import { sendInvalidRecords } from './invalid-records.ts';
import { MachineSpeed } from './machine-speed.ts';
import { sendInLanes } from './malformed-lanes.ts';
import { announceLargeFrames, connectWithWrongProtocols, exchange, sendAtOnce } from './raw-connections.ts';
import { WellBehavedClient } from './well-behaved-client.ts';

export type Check = (holds: boolean, what: string) => void;

interface Frames {
  readonly frames: number;
  readonly seed: string;
  /** The settings of the node, as `name=value`. */
  readonly sets: readonly string[];
}

/** A node's longest event-loop iteration, and the CPU time of the reference task in the same period. */
type LongestIteration = Measurement['iteration'] & { readonly referenceMs: number };

/** The limit for the CPU time of an event-loop iteration, in multiples of the reference task of `MachineSpeed`. */
const ITERATION_RATIO_MAX = 10;
/**
 * The limit for requests with the longest allowed lists. The slowest takes about 30, and about 90 if it only compares
 * each name of its list with every other.
 */
const HEAVY_ITERATION_RATIO_MAX = 70;
/** The number of partitions in the topic that those requests name. */
const WIDE = 5000;
/** The limit of heap growth, in bytes per received byte. */
export const GROWTH_MAX = 4;
const PORTS_PER_NODE = 3;
const HANDLED_MIN = 0.3;
/** The number of frames that are sent before measuring, because JIT compilation also uses memory. */
const WARM_UP = 15_000;
/** The number of batches whose records are corrupted before the checksum is computed. */
const INVALID_BATCHES = 1000;
/** The number of lanes that get one malformed frame each. */
const LANES = 300;
/** The number of small requests that are sent in one burst. */
const BURST = 50_000;

/** Sends malformed input to a node, and checks everything that must remain true. */
export async function fuzz(node: NodeProcess, plan: Frames, check: Check): Promise<void> {
  const { seed } = plan;
  const silent = connect({ port: node.port, host: '127.0.0.1' }).resume();
  const ticketless = connect({ port: node.port, host: '127.0.0.1' }).resume();
  ticketless.write('MLD1');
  const idle = [silent, ticketless, connectHttp2(`http://127.0.0.1:${node.port}`)]; // an idle gRPC client
  const idleEnds = Promise.all(idle.map((connection) => once(connection, 'close')));
  const { before, tally, received, failure, records, referenceMs } = await sendDamagedFrames(node, plan);
  check(failure === undefined, `well-behaved client: ${failure ?? `${records} records produced and consumed`}`);
  check(
    tally.responded >= HANDLED_MIN * tally.frames,
    `${tally.responded} of ${tally.frames} frames reached a handler`,
  );
  if (!node.isRunning) return;

  const after = await settled(node, before.heapBytes + GROWTH_MAX * received);
  const growth = (after.heapBytes - before.heapBytes) / received;
  await checkLongestIteration(node, { ...after.iteration, referenceMs }, plan, check);
  check(growth < GROWTH_MAX, `the heap grew by ${growth.toFixed(2)} bytes for each of ${received} received`);

  const batches = await sendInvalidRecords(node.port, new SeededRandom(`${seed}/sealed`), INVALID_BATCHES);
  check(
    batches.acknowledged > 0 && batches.rejected > 0,
    `consumers read past the ${batches.acknowledged} of ${INVALID_BATCHES} batches with corrupted records that were acknowledged`,
  );

  const { responded, failed } = await sendInLanes(node.port, new SeededRandom(`${seed}/lanes`), LANES);
  check(
    responded > 0 && failed > 0,
    `of ${LANES} lanes with malformed input, ${responded} got a response and ${failed} an error`,
  );

  await checkHeavyRequests(node, check);
  if (!node.isRunning) return;

  const faults = await connectWithWrongProtocols(node);
  check(faults.length === 0, `clients of the wrong protocol are identified in the log: ${faults.join(', ') || 'all'}`);
  const held = await announceLargeFrames(node);
  check(held <= GROWTH_MAX, `an incomplete large frame uses ${held.toFixed(2)} bytes per received byte`);
  await within('the end of idle connections', idleEnds);
  check(true, 'idle connections are closed');
}

async function checkHeavyRequests(node: NodeProcess, check: Check): Promise<void> {
  const heavy = heavyRequests(await prepare(node.port, { wide: WIDE }));
  await measureNode(node, 'reset');
  using speed = new MachineSpeed();
  let worst = { what: '', ms: 0 };
  for (const { what, frame } of heavy) {
    await exchange(node.port, frame);
    if (!node.isRunning) return check(false, `the node exited at ${what}, or at the request before`);
    const { iteration } = await measureNode(node, 'peek');
    if (iteration.ms > worst.ms) worst = { what, ms: iteration.ms };
  }
  const ratio = worst.ms / speed.referenceMs;
  check(
    ratio < HEAVY_ITERATION_RATIO_MAX,
    `${heavy.length} requests with lists of the maximum length: at most ${ratio.toFixed(0)} of ${HEAVY_ITERATION_RATIO_MAX} allowed reference tasks, or ${worst.ms.toFixed(0)} ms (${worst.what})`,
  );
}

/** Sends the malformed frames and a burst of small requests, while a well-behaved client produces and consumes. */
async function sendDamagedFrames(node: NodeProcess, { frames, seed }: Frames) {
  const client = await WellBehavedClient.start(node.port);
  await bombard(node, { frames: WARM_UP, seed: `${seed}/warm-up` });
  const before = await measureNode(node, 'reset');
  using speed = new MachineSpeed();
  const sentBefore = client.bytesSent;
  const tally = await bombard(node, { frames, seed });
  const metadata = requestFrame(apis.metadata, { apiVersion: 13, correlationId: 1, clientId: null }, { topics: [] });
  if (node.isRunning) await sendAtOnce(node, metadata, BURST);
  const failure = await client.stop();
  const received = tally.bytes + BURST * metadata.length + client.bytesSent - sentBefore;
  return { before, tally, received, failure, records: client.records, referenceMs: speed.referenceMs };
}

/**
 * On a virtual machine, a thread's CPU time includes stalls of the host. So a long event-loop iteration fails the check
 * only if it recurs on a fresh node, which gets the same frames and still has the same code to compile.
 */
async function checkLongestIteration(
  node: NodeProcess,
  first: LongestIteration,
  frames: Frames,
  check: Check,
): Promise<void> {
  const ratioOf = ({ ms, referenceMs }: LongestIteration) => ms / referenceMs;
  const iterations = [first];
  if (ratioOf(first) >= ITERATION_RATIO_MAX) {
    await using cluster = new ProcessCluster();
    const second = await startWatched(cluster, node.port + PORTS_PER_NODE, frames.sets);
    const { referenceMs } = await sendDamagedFrames(second, frames);
    if (!second.isRunning) return check(false, `a second node exited: ${errorsOf(second).join('\n')}`);
    iterations.push({ ...(await measureNode(second, 'peek')).iteration, referenceMs });
  }
  const described = iterations.map(
    (each) =>
      `${ratioOf(each).toFixed(1)} of ${ITERATION_RATIO_MAX} allowed reference tasks (${each.ms.toFixed(1)} ms of CPU, ` +
      `${each.kernelMs.toFixed(1)} in the kernel, ${each.collectingMs.toFixed(1)} to collect garbage)`,
  );
  check(
    ratioOf(iterations.at(-1)!) < ITERATION_RATIO_MAX,
    `the longest event-loop iteration took ${described.join(', and on a second node ')}`,
  );
}

/** Measures until the heap is below the limit, for up to 5 s. Closed connections stay in memory for a moment. */
export async function settled(node: NodeProcess, heapBytesMax: number): Promise<Measurement> {
  let measurement = await measureNode(node, 'collect');
  for (let left = 20; left > 0 && measurement.heapBytes >= heapBytesMax; left--) {
    await sleep(250);
    measurement = await measureNode(node, 'collect');
  }
  return measurement;
}
