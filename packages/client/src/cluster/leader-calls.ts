import { Errors, errorInfo, type Instant, MoldauError, type Timestamp } from '@moldau/core';
import { type Method, methods, type Sendable } from '@moldau/rpc';
import type { ClientPorts } from '../client-ports.ts';
import type { TopicPartition } from '../record.ts';
import type { AnyBroker } from './any-broker.ts';
import { callBroker } from './call-broker.ts';
import { type ClusterView, NOTHING_KNOWN, updatedView } from './cluster-view.ts';

export interface LeaderCallOptions {
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
}

interface Answer extends TopicPartition {
  readonly error: number;
}

/** Asks one leader about some of its partitions; the answers come in the same order. */
type Ask<Question, Reply> = (questions: readonly Question[], address: string, timeoutMs: number) => Promise<Reply[]>;

const PAUSE_MS = 50;
const IMPATIENCE_MS = 100;
/** A topic that exists may be news to some of the brokers: it is missing when none has known it for so long. */
const MISSING_TOPIC_PATIENCE_MS = 2000;

/** Questions about partitions that only their leaders can answer. */
export class LeaderCalls {
  readonly #ports: ClientPorts;
  readonly #brokers: AnyBroker;
  /** By their topics; each only while it is on its way. */
  readonly #views = new Map<
    string,
    { readonly signal: AbortSignal | undefined; readonly view: Promise<ClusterView> }
  >();

  constructor(ports: ClientPorts, brokers: AnyBroker) {
    this.#ports = ports;
    this.#brokers = brokers;
  }

  get wall(): Timestamp {
    return this.#ports.clock.wall();
  }

  /** Of this client. */
  get principal(): string | undefined {
    return this.#brokers.principal;
  }

  /** Answers in the order asked. What may pass is asked about again while there is time. */
  async call<Question extends TopicPartition, Request, Reply extends Answer>(
    method: Method<Request, { partitions: Reply[] }>,
    questions: readonly Question[],
    toRequest: (questions: readonly Question[]) => Sendable<Request>,
    { timeoutMs, signal }: LeaderCallOptions,
  ): Promise<(Reply | Answer)[]> {
    const askLeader: Ask<Question, Reply> = async (asked, address, leftMs) => {
      const options = { address, timeoutMs: leftMs, signal };
      const { response } = await callBroker(this.#brokers, method, toRequest(asked), options);
      return response.partitions;
    };
    const { clock } = this.#ports;
    const begin = clock.now();
    const answers = new Map<Question, Reply | Answer>();
    /** When somebody last knew the partition. */
    const knownAt = new Map<Question, Instant>();
    for (let open = questions; ; await this.#pause()) {
      const leftMs = Math.max(begin + timeoutMs - clock.now(), 1);
      const round = this.#round(open, askLeader, { timeoutMs: leftMs, signal });
      // What an earlier round found out says more than that the time is over.
      const found = answers.size === 0 ? await round : await round.catch(unlessGone);
      const now = clock.now();
      for (const [question, answer] of found) {
        answers.set(question, answer);
        if (answer.error !== Errors.UNKNOWN_TOPIC_OR_PARTITION) knownAt.set(question, now);
      }
      const elapsedMs = now - begin;
      open = open.filter((question) => mayPass(answers.get(question)!.error, now - (knownAt.get(question) ?? begin)));
      if (open.length === 0 || elapsedMs + PAUSE_MS >= timeoutMs) return questions.map((asked) => answers.get(asked)!);
    }
  }

  async #round<Question extends TopicPartition, Reply extends Answer>(
    questions: readonly Question[],
    ask: Ask<Question, Reply>,
    options: LeaderCallOptions,
  ): Promise<(readonly [Question, Reply | Answer])[]> {
    const view = await this.#viewOf([...new Set(questions.map(({ topic }) => topic))], options);
    const byLeader = Map.groupBy(questions, (question) => leaderAddress(view, question));
    const calls = [...byLeader].map(async ([address, asked]) => {
      const replies = address === undefined ? [] : await ask(asked, address, options.timeoutMs).catch(unlessGone);
      return asked.map((question, index) => {
        const reply: Reply | undefined = replies[index];
        // A leader that the others name may be the last to hear of its topic.
        const isUnheard = reply === undefined || reply.error === Errors.UNKNOWN_TOPIC_OR_PARTITION;
        return [question, isUnheard ? noAnswer(view, question) : reply] as const;
      });
    });
    return (await Promise.all(calls)).flat();
  }

  /** Who asks while the same is being asked shares the answer: a consumer looks for each of its partitions by itself. */
  #viewOf(topics: readonly string[], options: LeaderCallOptions): Promise<ClusterView> {
    const key = topics.join();
    const asked = this.#views.get(key);
    if (asked !== undefined && asked.signal === options.signal) return asked.view;
    const request = { topics, topicIds: [], allTopics: false, createMissing: false, internal: false };
    // The broker that answered last may be cut off, and name a leader that is gone.
    const askAround = { ...options, hedgeAfterMs: IMPATIENCE_MS, roundRobin: true };
    const view = callBroker(this.#brokers, methods.Admin.Metadata, request, askAround)
      .then(({ response }) => updatedView(NOTHING_KNOWN, response))
      .finally(() => this.#views.delete(key));
    this.#views.set(key, { signal: options.signal, view });
    return view;
  }

  #pause(): Promise<void> {
    const { clock, timers } = this.#ports;
    return new Promise((resolve) => timers.at((clock.now() + PAUSE_MS) as Instant, resolve));
  }
}

function leaderAddress(view: ClusterView, { topic, partition }: TopicPartition): string | undefined {
  return view.brokers.get(view.topics.get(topic)?.partitions[partition]?.leader ?? -1);
}

function noAnswer(view: ClusterView, { topic, partition }: TopicPartition): Answer {
  if (view.topics.get(topic)?.isRefused) return { topic, partition, error: Errors.TOPIC_AUTHORIZATION_FAILED };
  const known = view.topics.get(topic)?.partitions[partition] !== undefined;
  return { topic, partition, error: known ? Errors.LEADER_NOT_AVAILABLE : Errors.UNKNOWN_TOPIC_OR_PARTITION };
}

/** The leader has gone: the next round finds another. */
function unlessGone(error: unknown): [] {
  if (error instanceof MoldauError && error.error === 'BROKER_NOT_AVAILABLE') return [];
  throw error;
}

function mayPass(error: number, missingMs: number): boolean {
  if (error === Errors.UNKNOWN_TOPIC_OR_PARTITION && missingMs >= MISSING_TOPIC_PATIENCE_MS) return false;
  return errorInfo(error).retriable;
}
