import { Errors } from '@moldau/core';
import {
  ACCEPTS_DEAD_LETTERS,
  DEAD_LETTER_TOPIC,
  type KafkaClient,
  KafkaClientError,
  type ShareGroupState,
  setGroupConfig,
  shareGroupConfigs,
  topicConfigs,
} from '@moldau/kafka-client';

/**
 * Gives a share group on the target the configs that it has on the source, unless it has members there. Returns what
 * keeps it from having them, or null. `targetTopicOf` returns undefined for a topic that is not copied.
 */
export async function copyShareConfigs(
  target: KafkaClient,
  group: string,
  configs: ShareGroupState['configs'],
  targetTopicOf: (topic: string) => string | undefined,
): Promise<string | null> {
  if (configs instanceof KafkaClientError) return `on the source, ${configs.message}`;
  if (configs.portable.size === 0) return null;
  const present = await shareGroupConfigs(target, group);
  const wanted = new Map(configs.portable);
  const original = wanted.get(DEAD_LETTER_TOPIC);
  if (original) wanted.set(DEAD_LETTER_TOPIC, targetTopicOf(original) ?? original);
  const changes = [...wanted].filter(([name, value]) => present.effective.get(name) !== value);
  if (changes.length > 0 && (await hasShareMembers(target, group))) return 'it has members on the target';
  let problem: string | null = null;
  for (const [name, value] of changes)
    await setGroupConfig(target, group, name, value).catch((error) => {
      if (!(error instanceof KafkaClientError) || error.kind !== 'broker' || error.retriable) throw error;
      // An operator replaces a value that cannot be copied by setting another one on the target.
      if (present.portable.has(name)) wanted.set(name, present.portable.get(name)!);
      else problem ??= `on the target, ${error.message}`;
    });
  return problem ?? (await deadLetterProblem(target, wanted.get(DEAD_LETTER_TOPIC)));
}

async function hasShareMembers(target: KafkaClient, group: string): Promise<boolean> {
  const request = { groupIds: [group], includeAuthorizedOperations: false };
  const { groups } = await target.toGroup(group, 'shareGroupDescribe', request, ({ groups: [found] }) =>
    found?.errorCode === Errors.GROUP_ID_NOT_FOUND ? Errors.NONE : (found?.errorCode ?? Errors.UNKNOWN_SERVER_ERROR),
  );
  return groups[0]!.members.length > 0;
}

async function deadLetterProblem(target: KafkaClient, name: string | undefined): Promise<string | null> {
  if (!name) return null;
  const configs = (await topicConfigs(target, [name])).get(name)!;
  const accepts = !(configs instanceof KafkaClientError) && configs.get(ACCEPTS_DEAD_LETTERS)?.toLowerCase() === 'true';
  return accepts
    ? null
    : `its dead-letter topic '${name}' needs to exist on the target, with ${ACCEPTS_DEAD_LETTERS}=true`;
}
