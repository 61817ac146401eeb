import { Errors } from '@moldau/core';
import {
  type Api,
  type ApiName,
  apis,
  decodeResponse,
  type Field,
  isIn,
  readResponseHeader,
  requestFrame,
} from '@moldau/kafka-protocol';
import { compareAnswers, type Difference } from './compare-answers.ts';
import { damages } from './damages.ts';
import { generatedQuestions } from './generated-questions.ts';
import type { Peer } from './peer.ts';
import type { Question, Scenario, Stage } from './scenario.ts';
import { awaitLeaders, clearStage, setStage } from './stage.ts';
import { noGroup, stageGroup } from './staged-groups.ts';
import { noProducer, stageTransaction, succeed } from './staged-transactions.ts';

export interface Peers {
  readonly kafka: Peer;
  readonly moldau: Peer;
}

export interface Comparison {
  readonly api: ApiName;
  readonly version: number;
  readonly question: string;
  /** True if the request was sent after a restart, in a later leader epoch. */
  readonly afterRestart: boolean;
  readonly differences: readonly Difference[];
  /** The error that prevented the comparison. */
  readonly failure?: string;
}

const SIZE_BYTES = 4;
const CLOSED = 'the connection is closed';

/** If a request's `maxWaitMs` is at least this long, either both brokers must wait or neither. */
const PATIENCE_MIN_MS = 1000;

/**
 * Sends each case of one API version to both clusters, on fresh topics, and compares the responses. If `restart` is
 * given, both clusters are restarted first.
 */
export async function compareApi(
  peers: Peers,
  { name, questions }: Scenario,
  version: number,
  restart?: () => Promise<void>,
): Promise<Comparison[]> {
  const both = [peers.kafka, peers.moldau];
  const stages = await Promise.all(both.map((peer) => setStage(peer, name, version, restart === undefined)));
  if (restart !== undefined) {
    await restart();
    await Promise.all(both.map((peer, i) => awaitLeaders(peer, stages[i]!)));
  }
  const comparisons: Comparison[] = [];
  const asked = questions.filter(({ from, to }) => version >= from && version <= to);
  const damaged = Object.entries(damages).map(([what, damage]) => ({ ...asked[0]!, what, damage }));
  for (const question of [...asked, ...generatedQuestions(name, version), ...damaged]) {
    const about = { api: name, version, question: question.what, afterRestart: restart !== undefined };
    try {
      const asking = both.map((peer, i) =>
        stagedAnswer(question.follower ? peer.other! : peer, name, question, stages[i]!),
      );
      await Promise.allSettled(asking); // if one fails, let the other finish before the next case
      const answers = await Promise.all(asking);
      for (const [i, { last }] of answers.entries()) stages[i] = { ...stages[i]!, last } as Stage;
      const [kafka, moldau] = answers as [Answer, Answer];
      const waits = { path: 'time', kafka: kafka.hasWaited, moldau: moldau.hasWaited };
      const differences = compareAnswers(name, kafka.last, moldau.last);
      comparisons.push({ ...about, differences: waits.kafka === waits.moldau ? differences : [waits, ...differences] });
    } catch (error) {
      comparisons.push({ ...about, differences: [], failure: String(error) });
      for (const peer of both) peer.close(); // a late response must not be mistaken for the next one
    }
  }
  await Promise.all(both.map(clearStage));
  return comparisons;
}

type DamagedQuestion = Question & { readonly damage?: (frame: Buffer) => Buffer };

interface Answer {
  readonly last: unknown;
  /** True if the broker waited for more than half of the request's `maxWaitMs`. */
  readonly hasWaited: boolean;
}

/** Creates the group and the transaction that the case needs, and sends its request. It leaves no transaction open. */
async function stagedAnswer(peer: Peer, name: ApiName, question: DamagedQuestion, stage: Stage): Promise<Answer> {
  const { what, group: groupKind, transaction } = question;
  const id = `${stage.topic}, ${what}`;
  const group = groupKind === undefined ? noGroup : await stageGroup(peer, groupKind, id, stage);
  const producer = transaction ? await stageTransaction(peer, transaction, id, { ...stage, group }) : noProducer;
  const answer = await answerOf(peer, name, question, { ...stage, group, producer });
  if (transaction !== undefined && transaction !== 'unknown') await succeed(peer, id);
  return answer;
}

async function answerOf(peer: Peer, name: ApiName, question: DamagedQuestion, stage: Stage): Promise<Answer> {
  const api = apis[name] as unknown as Api;
  const { version } = stage;
  const request = sayable(api.request.fields, version, question.ask(stage));
  const header = { apiVersion: version, correlationId: 7, clientId: 'differential' };
  const whole = requestFrame(api, header, request as Record<string, never>);
  const start = performance.now();
  const frame = await peer.exchange(question.damage?.(whole) ?? whole);
  const { maxWaitMs = 0 } = request as { maxWaitMs?: number };
  const hasWaited = maxWaitMs >= PATIENCE_MIN_MS && performance.now() - start > maxWaitMs / 2;
  if (frame === undefined) return { last: CLOSED, hasWaited };
  const { bodyAt } = readResponseHeader(api, version, frame, SIZE_BYTES);
  // A broker responds to an unsupported version of ApiVersions in version 0.
  const isUnknown = name === 'apiVersions' && frame.readInt16BE(bodyAt) === Errors.UNSUPPORTED_VERSION;
  return { last: decodeResponse(api, isUnknown ? 0 : version, frame, bodyAt), hasWaited };
}

/** Removes the fields that this version does not have. */
function sayable(fields: Readonly<Record<string, Field>>, version: number, value: object): Record<string, unknown> {
  const present = Object.entries(value).filter(([name]) => isIn(fields[name]!, version));
  return Object.fromEntries(present.map(([name, content]) => [name, sayableValue(fields[name]!, version, content)]));
}

function sayableValue(field: Field, version: number, value: unknown): unknown {
  if (field.kind === 'array' && Array.isArray(value))
    return value.map((item) => sayableValue(field.item!, version, item));
  return field.kind === 'struct' && value !== null ? sayable(field.fields!, version, value as object) : value;
}
