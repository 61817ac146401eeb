import { once } from 'node:events';
import { connect as connectHttp2 } from 'node:http2';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { apis, requestFrame } from '@moldau/kafka-protocol';
import { SeededRandom } from '@moldau/simulator';
import { within } from '../kit/until.ts';
import { bombard, prepare } from './bombard.ts';
import { sendInLanes } from './damaged-lanes.ts';
import { heavyRequests } from './heavy-requests.ts';
import { HonestClient } from './honest-client.ts';
import { sendSealedNonsense } from './sealed-records.ts';
import { announceLargeFrames, callAsStrangers, exchange, sendAtOnce } from './strangers.ts';
import { type Answer, WatchedNode } from './watched-node.ts';

export type Check = (holds: boolean, what: string) => void;

interface Frames {
  readonly frames: number;
  readonly seed: string;
}

const TURN_MS_MAX = 50;
/**
 * The limit for requests with the longest allowed lists. An algorithm that is quadratic in a list would take seconds.
 */
const HEAVY_TURN_MS_MAX = 500;
/** The number of partitions in the topic that those requests name. */
const WIDE = 5000;
/** The limit of heap growth, in bytes per received byte. */
export const GROWTH_MAX = 4;
const PORTS_PER_NODE = 3;
const HANDLED_MIN = 0.3;
/** The number of frames that are sent before measuring, because JIT compilation also uses memory. */
const WARM_UP = 5000;
/** The number of batches whose records are corrupted before the checksum is computed. */
const SEALED = 1000;
/** The number of lanes that get one malformed frame each. */
const LANES = 300;
/** The number of small requests that are sent in one burst. */
const CROWD = 50_000;

/** Sends malformed input to a node, and checks everything that must remain true. */
export async function fuzz(node: WatchedNode, { frames, seed }: Frames, check: Check): Promise<void> {
  const silent = connect({ port: node.port, host: '127.0.0.1' }).resume();
  const ticketless = connect({ port: node.port, host: '127.0.0.1' }).resume();
  ticketless.write('MLD1');
  const idle = [silent, ticketless, connectHttp2(`http://127.0.0.1:${node.port}`)]; // an idle gRPC client
  const idleEnds = Promise.all(idle.map((connection) => once(connection, 'close')));
  const { before, tally, received, harm, records } = await sendDamagedFrames(node, { frames, seed });
  check(harm === undefined, `honest client: ${harm ?? `${records} records there and back`}`);
  check(tally.answered >= HANDLED_MIN * tally.frames, `${tally.answered} of ${tally.frames} frames reached a handler`);
  if (node.hasExited) return;

  const after = await settled(node, before.heapBytes + GROWTH_MAX * received);
  const growth = (after.heapBytes - before.heapBytes) / received;
  await checkLongestTurn(node, after.iteration, { frames, seed }, check);
  check(growth < GROWTH_MAX, `the heap grew by ${growth.toFixed(2)} bytes for each of ${received} received`);

  const sealed = await sendSealedNonsense(node.port, new SeededRandom(`${seed}/sealed`), SEALED);
  check(
    sealed.acknowledged > 0 && sealed.refused > 0,
    `readers get past the ${sealed.acknowledged} of ${SEALED} batches with changed records that were acknowledged`,
  );

  const { answered, failed } = await sendInLanes(node.port, new SeededRandom(`${seed}/lanes`), LANES);
  check(
    answered > 0 && failed > 0,
    `of ${LANES} lanes with damage ${answered} were answered, and ${failed} told why not`,
  );

  const heavy = heavyRequests(await prepare(node.port, { wide: WIDE }));
  await node.measure('reset');
  let worst = { what: '', ms: 0 };
  for (const { what, frame } of heavy) {
    await exchange(node.port, frame);
    if (node.hasExited) return check(false, `the node ended at ${what}, or at the request before`);
    const { iteration } = await node.measure('peek');
    if (iteration.ms > worst.ms) worst = { what, ms: iteration.ms };
  }
  check(
    worst.ms < HEAVY_TURN_MS_MAX,
    `${heavy.length} requests with lists as long as can be: at most ${worst.ms.toFixed(0)} ms (${worst.what})`,
  );

  const faults = await callAsStrangers(node);
  check(faults.length === 0, `strangers are told from clients: ${faults.join(', ') || 'all'}`);
  const held = await announceLargeFrames(node);
  check(held <= GROWTH_MAX, `${held.toFixed(2)} bytes are held for each that has arrived of a large frame`);
  await within('the end of idle connections', idleEnds);
  check(true, 'connections that say nothing are closed');
}

/** Sends the malformed frames and a burst of small requests, while a well-behaved client produces and consumes. */
async function sendDamagedFrames(node: WatchedNode, { frames, seed }: Frames) {
  const honest = await HonestClient.start(node.port);
  await bombard(node, { frames: WARM_UP, seed: `${seed}/warm-up` });
  const before = await node.measure('reset');
  const sentBefore = honest.bytesSent;
  const tally = await bombard(node, { frames, seed });
  const metadata = requestFrame(apis.metadata, { apiVersion: 13, correlationId: 1, clientId: null }, { topics: [] });
  if (!node.hasExited) await sendAtOnce(node, metadata, CROWD);
  const harm = await honest.stop();
  const received = tally.bytes + CROWD * metadata.length + honest.bytesSent - sentBefore;
  return { before, tally, received, harm, records: honest.records };
}

/**
 * On a virtual machine, a thread's CPU time includes stalls of the host. So a long event-loop iteration fails the check
 * only if it recurs on a fresh node, which gets the same frames and still has the same code to compile.
 */
async function checkLongestTurn(
  node: WatchedNode,
  first: Answer['iteration'],
  frames: Frames,
  check: Check,
): Promise<void> {
  const turns = [first];
  if (first.ms >= TURN_MS_MAX) {
    const second = await WatchedNode.start(node.port + PORTS_PER_NODE, node.sets);
    try {
      await sendDamagedFrames(second, frames);
      if (second.hasExited) return check(false, `a second node ended: ${second.complaints.join('\n')}`);
      turns.push((await second.measure('peek')).iteration);
    } finally {
      await second.stop({ keep: false });
    }
  }
  const described = turns.map(
    ({ ms, kernelMs, collectingMs }) =>
      `${ms.toFixed(1)} ms of CPU (${kernelMs.toFixed(1)} in the kernel, ${collectingMs.toFixed(1)} to collect garbage)`,
  );
  check(
    turns.at(-1)!.ms < TURN_MS_MAX,
    `the longest turn of the loop took ${described.join(', and on a second node ')}`,
  );
}

/** Measures until the heap is below the limit, for up to 5 s. Closed connections stay in memory for a moment. */
export async function settled(node: WatchedNode, heapBytesMax: number): Promise<Answer> {
  let answer = await node.measure('collect');
  for (let left = 20; left > 0 && answer.heapBytes >= heapBytesMax; left--) {
    await sleep(250);
    answer = await node.measure('collect');
  }
  return answer;
}
