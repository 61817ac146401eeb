import type { Cluster } from '@moldau/client';
import { libraryClientOf } from '@moldau/client/internal';
import { checkOptions, invalidConfig, maxOf } from '@moldau/core';
import {
  CHANGELOG,
  Committer,
  checkApplicationName,
  checkFunction,
  checkIntegers,
  checkIsCompacted,
  checkProducerOptions,
  checkSettingsAreKnown,
  deleteStoppedGroup,
  describeTopics,
  ensureTopics,
  type TopicFacts,
} from '@moldau/processing/internal';
import {
  type ConnectorRun,
  commonOptions,
  connectorRun,
  describeAgain,
  namesOf,
  requireTopics,
  retryInRun,
} from '../connector-run.ts';
import type { Source, SourceOptions } from '../contract.ts';
import { runMember } from '../run-member.ts';
import { checkBelongsToSource, needsReset } from './positions.ts';
import { RecordEncoder } from './record-encoder.ts';
import { type SourceParts, SourceTask } from './source-task.ts';

const CALL = 'runSource()';

/**
 * Writes the records of a source to their topics exactly once. The processes that use the same name share the source's
 * partitions. It keeps trying during an outage of either system.
 *
 * @returns A promise that resolves after a last commit, when the signal has aborted or the client is closed.
 * @throws An {@link InvalidDataError} for a record that cannot be written, and any error of the source that is not retriable.
 * @throws INVALID_CONFIG for an invalid option, or if `NAME.tasks` does not fit the source.
 */
export async function runSource<Position>(
  client: Cluster,
  name: string,
  source: Source<Position>,
  options: SourceOptions = {},
): Promise<void> {
  checkOptions(options, { ...commonOptions, replicationFactor: 'number', producer: true });
  const run = connectorRun(client, name, options, CALL);
  const { replicationFactor = 1, producer = {} } = options;
  checkFunction(source?.read, 'the `read` of a source');
  checkIntegers({ replicationFactor, partitions: source.partitions ?? 1 }, 1, CALL);
  checkProducerOptions(producer, CALL);
  await run.lifetime.run(options.signal, async () => {
    const committer = new Committer(run, name, run.instanceId, producer);
    try {
      const parts = await retryInRun(run, () => prepare(run, source, options, committer));
      await runMember(run, {
        topics: [`${name}.tasks`],
        newTask: (consumer, partition) => new SourceTask(run, parts, consumer, partition),
        checkTopics: parts.checkTopics,
      });
    } catch (error) {
      run.lifetime.fail(error);
    }
    await committer.close();
  });
}

/** Checks both systems, and only then creates the runner's topics. */
async function prepare(
  run: ConnectorRun,
  source: Source<unknown>,
  options: SourceOptions,
  committer: Committer,
): Promise<SourceParts> {
  const { name, deadLetterTopic = `${name}.failed` } = run;
  const { partitions = 1, topics = [] } = source;
  const [tasksTopic, signal] = [`${name}.tasks`, run.lifetime.ending];
  const outputs = await requireTopics(run, namesOf(topics, 'a source'));
  if (outputs.has(tasksTopic)) throw invalidConfig(`${tasksTopic} is an internal topic`, 'name another topic');
  for (const [topic, facts] of outputs) checkSettingsAreKnown(topic, facts);
  await source.check?.({ name, signal });
  await committer.prepare();
  const replicas = options.replicationFactor ?? maxOf([0, ...outputs.values().map((facts) => facts.replicas)]);
  const ensure = async (topic: string, configs: Record<string, string>) => {
    const wanted = { name: topic, partitions, configs, ...(replicas > 0 && { replicationFactor: replicas }) };
    const facts = (await ensureTopics(run, [wanted], signal)).get(topic)!;
    checkSettingsAreKnown(topic, facts);
    return facts;
  };
  const check = (facts: TopicFacts) => {
    checkIsCompacted(tasksTopic, facts);
    if (facts.partitions !== partitions)
      throw needsReset(
        `the partition count of ${tasksTopic} is ${facts.partitions}, but that of the source is ${partitions}`,
      );
  };
  const tasks = await ensure(tasksTopic, CHANGELOG);
  await checkBelongsToSource(run, tasksTopic, signal);
  check(tasks);
  if (source.hasDeadLetters)
    outputs.set(deadLetterTopic, await ensure(deadLetterTopic, { 'cleanup.policy': 'delete' }));
  const encoder = new RecordEncoder(run, outputs, options.producer ?? {});
  const checkTopics = () => describeAgain(run, tasksTopic, tasks.id).then(check);
  return { source, deadLetterTopic, committer, encoder, checkTopics };
}

/**
 * Deletes a source's group and `NAME.tasks`, so that the next run reads without a position. Its records stay.
 *
 * @throws NON_EMPTY_GROUP if a process still runs the source.
 * @throws INVALID_CONFIG if the name is that of a topology, a sink or another group.
 */
export async function resetSource(client: Cluster, name: string): Promise<void> {
  const library = libraryClientOf(client, 'resetSource()');
  checkApplicationName(name, 'connector');
  const [{ admin }, tasksTopic, { signal }] = [library, `${name}.tasks`, new AbortController()];
  if ((await describeTopics(library, [tasksTopic], signal, 0)).size > 0)
    await checkBelongsToSource(library, tasksTopic, signal);
  const other = (await admin.groupOffsets(name)).find(({ topic }) => topic !== tasksTopic);
  if (other !== undefined) throw invalidConfig(`the group ${name} reads ${other.topic}`, 'pass the name of a source');
  await deleteStoppedGroup(admin, name);
  const { error } = (await admin.deleteTopics([tasksTopic]))[0]!;
  if (error !== undefined && error.error !== 'UNKNOWN_TOPIC_OR_PARTITION') throw error;
}
