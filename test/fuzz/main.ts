// Sends thousands of malformed Kafka requests to a real node. A well-behaved client must be unaffected. Before that, it
// feeds malformed responses to the client that mirrors and `moldau copy` use.

import type { NodeProcess } from '../kit/clusters/node-process.ts';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { errorsOf, startWatched } from '../kit/clusters/watched-node.ts';
import { commandLine, exitWithUsageError } from '../kit/command-line.ts';
import { fuzzBeforeAuthentication, SASL_SETTINGS } from './before-authentication.ts';
import { type Check, fuzz } from './fuzz.ts';
import { fuzzResponses } from './malformed-responses.ts';

/** Long enough for the well-behaved client on a busy machine, where it shares this process with the fuzzing clients. */
const IDLE_SETTINGS = ['connections.max.idle.ms=10000'];
/** Authentication attempts are fewer than frames, because each needs its own connection. */
const FRAMES_PER_AUTHENTICATION = 40;
/** Each malformed response needs a new client. */
const FRAMES_PER_RESPONSE = 4;

const { frames, seed, port, onlyLogins, onlyResponses } = commandLine('fuzz', {
  frames: { type: 'number', default: 20_000, describe: 'the number of malformed requests to send' },
  seed: { type: 'string', default: '1', describe: 'the seed of the mutations' },
  port: { type: 'number', default: 27_000, describe: 'the first of six ports for the nodes' },
  'only-logins': { type: 'boolean', default: false, describe: 'fuzz only the SASL authentication' },
  'only-responses': { type: 'boolean', default: false, describe: 'fuzz only the Kafka protocol client' },
});
if (!Number.isInteger(frames) || frames < 1) exitWithUsageError('--frames must be a positive integer');

let passed = 0;
let failed = 0;
const check: Check = (holds, what) => {
  if (holds) passed++;
  else failed++;
  process.stdout.write(`${holds ? 'passed' : 'FAILED'}  ${what}\n`);
};

async function against(sets: readonly string[], attack: (node: NodeProcess) => Promise<void>): Promise<void> {
  const cluster = new ProcessCluster();
  const node = await startWatched(cluster, port, sets);
  await attack(node).catch((error: Error) => check(false, String(error.stack)));
  check(node.isRunning, 'the node is alive');
  const errors = errorsOf(node);
  check(errors.length === 0, `${errors.length} errors in its log ${errors.slice(0, 20).join('\n')}`);
  if (failed > 0) process.stdout.write(`seed ${seed}; the node's files are in ${cluster.directory}\n`);
  await cluster.close({ keep: failed > 0 });
}

if (!onlyLogins) await fuzzResponses(Math.ceil(frames / FRAMES_PER_RESPONSE), seed, check);
if (!onlyLogins && !onlyResponses)
  await against(IDLE_SETTINGS, (node) => fuzz(node, { frames, seed, sets: IDLE_SETTINGS }, check));
if (!onlyResponses)
  await against(SASL_SETTINGS, (node) =>
    fuzzBeforeAuthentication(node, Math.ceil(frames / FRAMES_PER_AUTHENTICATION), seed, check),
  );
process.stdout.write(`${passed} passed, ${failed} failed\n`);
process.exit(failed > 0 ? 1 : 0);
