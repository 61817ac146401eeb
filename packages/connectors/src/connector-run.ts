import { EventEmitter } from 'node:events';
import { type Cluster, MoldauError, type Topic } from '@moldau/client';
import {
  checkSignal,
  isTopic,
  isUsageError,
  type LibraryClient,
  libraryClientOf,
  usageError,
} from '@moldau/client/internal';
import { invalidConfig, type ReportedTopic, unlessAborted } from '@moldau/core';
import {
  checkApplicationName,
  checkTexts,
  confirmMissing,
  describeTopics,
  Lifetime,
  mayPass,
  missingTopics,
  RunReporter,
  retry,
  StatusReporter,
  type StatusSettings,
  statusSettingsOf,
  type TopicFacts,
} from '@moldau/processing/runtime';
import type { SinkOptions, SourceOptions } from './contract.ts';

export const commonOptions = {
  deadLetterTopic: true,
  events: true,
  instanceId: true,
  status: true,
  signal: true,
} as const;

/** What the parts of one call of `runSource` or `runSink` share. */
export interface ConnectorRun extends LibraryClient {
  readonly name: string;
  readonly instanceId: string | undefined;
  readonly deadLetterTopic: string | undefined;
  readonly reporter: RunReporter;
  readonly statusSettings: StatusSettings;
  readonly lifetime: Lifetime;
}

export type TopicIdentities = readonly (readonly [name: string, id: string, partitions: number])[];

class ConnectorReporter extends RunReporter {
  protected override readonly subject = 'connector';
}

/** Checks the arguments that both runners have. */
export function connectorRun(
  cluster: Cluster,
  name: string,
  options: SourceOptions | SinkOptions,
  call: string,
): ConnectorRun {
  const client = libraryClientOf(cluster, call);
  const { instanceId, events = new EventEmitter() } = options;
  const deadLetterTopic = options.deadLetterTopic && nameOf(options.deadLetterTopic);
  checkApplicationName(name, 'connector');
  checkSignal(options, call);
  checkTexts({ instanceId, deadLetterTopic }, call);
  if (typeof events?.rawListeners !== 'function')
    throw invalidConfig(`the \`events\` of ${call}`, 'pass an EventEmitter');
  const reporter = new ConnectorReporter(events, client.ports, name);
  const statusSettings = statusSettingsOf(options.status, call);
  return {
    ...client,
    name,
    instanceId,
    deadLetterTopic,
    reporter,
    statusSettings,
    lifetime: new Lifetime(client, name),
  };
}

/** Runs `work` until the run ends, and reports its status meanwhile. */
export function runReporting(
  run: ConnectorRun,
  signal: AbortSignal | undefined,
  { kind, topics }: { readonly kind: 'source' | 'sink'; readonly topics: () => readonly ReportedTopic[] },
  work: (status: StatusReporter) => Promise<void>,
): Promise<void> {
  const details = () => ({ kind, topics: topics(), requests: [], steps: [] });
  const status = new StatusReporter(run, { ...run, settings: run.statusSettings, details });
  return run.lifetime.run(signal, () => status.during(() => work(status)));
}

export function withRole(role: ReportedTopic['role'], topics: readonly (string | undefined)[]): ReportedTopic[] {
  return topics.flatMap((topic) => (topic === undefined ? [] : { topic, role }));
}

export function nameOf(topic: string | Topic): string {
  return isTopic(topic) ? topic.name : topic;
}

export function namesOf(topics: readonly (string | Topic)[], owner: string): string[] {
  if (Array.isArray(topics) && topics.every((topic) => typeof nameOf(topic) === 'string')) return topics.map(nameOf);
  throw invalidConfig(`the topics of ${owner}`, "pass a list of typed topics or names, such as ['orders']");
}

/** Returns the error as the event `stalled` reports it, or undefined unless it is temporary. */
export function outageOf(cause: unknown): MoldauError | undefined {
  if (mayPass(cause)) return cause as MoldauError;
  if (Object(cause).retriable !== true || isUsageError(cause)) return undefined;
  return new MoldauError('NETWORK_EXCEPTION', String(Object(cause).message), { cause, isLocal: true });
}

/** Repeats `work` during an outage of either system, until the run ends. */
export function retryInRun<Result>(run: ConnectorRun, work: () => Promise<Result>): Promise<Result> {
  const { ending } = run.lifetime;
  const attempt = () => work().catch((error) => Promise.reject(outageOf(error) ?? error));
  return unlessAborted(retry(run, ending, attempt), ending);
}

/** Describes these topics and that of the option `deadLetterTopic`, which must all exist. */
export async function requireTopics(run: ConnectorRun, topics: readonly string[]): Promise<Map<string, TopicFacts>> {
  const names = topics.concat(run.deadLetterTopic ?? []);
  const found = names.length === 0 ? new Map() : await describeTopics(run, names, run.lifetime.ending);
  const missing = names.filter((name) => !found.has(name));
  if (missing.length === 0) return found;
  await confirmMissing(run, missing, run.lifetime.ending);
  throw missingTopics(missing, `'${run.name}'`);
}

/** A broker may be cut off from the controller, so a missing topic is an outage. */
export async function identify(run: ConnectorRun, topics: readonly string[]): Promise<TopicIdentities> {
  const described = await run.admin.metadata({ topics, signal: run.lifetime.ending });
  for (const { error } of described.topics) if (error !== undefined) throw error;
  return described.topics.map(({ name, id, partitions }) => [name, id, partitions.length]);
}

export function checkTopicId(run: ConnectorRun, topic: string, id: string, { id: expected }: TopicFacts): void {
  if (id !== expected)
    throw usageError('INVALID_CONFIG', `${topic} was deleted after '${run.name}' had used it`, 'reset the connector');
}
