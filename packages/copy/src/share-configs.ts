import { Errors } from '@moldau/core';
import {
  ACCEPTS_DEAD_LETTERS,
  DEAD_LETTER_TOPIC,
  type KafkaClient,
  KafkaClientError,
  type ShareGroupState,
  setGroupConfig,
  shareGroupConfigs,
  shareStarts,
  topicConfigs,
} from '@moldau/kafka-client';

export interface ShareTarget {
  readonly client: KafkaClient;
  /** Returns undefined for a topic that is not copied. */
  readonly topicOf: (sourceTopic: string) => string | undefined;
  readonly isCopied: (targetTopic: string) => boolean;
  readonly notify: (message: string) => void;
}

const ISOLATION_LEVEL = 'share.isolation.level';
/** Only Moldau has the configs that begin with this. */
const BACKOFF = 'share.retry.backoff.';

/**
 * Gives a share group on the target the configs that it has on the source. Returns what keeps it from having them, or
 * null. A group with members or other topics there keeps its own, because it may be an unrelated one of the same name.
 */
export async function copyShareConfigs(
  { client: target, topicOf, isCopied, notify }: ShareTarget,
  group: string,
  configs: ShareGroupState['configs'],
): Promise<string | null> {
  if (configs instanceof KafkaClientError) return `on the source, ${configs.message}`;
  if (configs.portable.size === 0) return null;
  const present = await shareGroupConfigs(target, group);
  const hasBackoff = present.effective.has(`${BACKOFF}ms`);
  const wanted = new Map([...configs.portable].filter(([name]) => hasBackoff || !name.startsWith(BACKOFF)));
  if (wanted.size < configs.portable.size)
    notify(`the target has no ${BACKOFF}* configs, so share group '${group}' retries there without a delay`);
  // The copy writes transactions, and the records of its aborted ones must stay hidden.
  if (present.portable.get(ISOLATION_LEVEL) === 'read_committed') wanted.delete(ISOLATION_LEVEL);
  const original = wanted.get(DEAD_LETTER_TOPIC);
  if (original) wanted.set(DEAD_LETTER_TOPIC, topicOf(original) ?? original);
  const changes = [...wanted].filter(([name, value]) => present.effective.get(name) !== value);
  if (changes.length > 0) {
    if (await hasShareMembers(target, group)) return 'it has members on the target';
    const other = (await shareStarts(target, group)).find(({ topic }) => !isCopied(topic));
    if (other !== undefined)
      return `it also reads '${other.topic}' on the target, so it keeps its configs there; on the source it has ${changes.map((change) => change.join('=')).join(', ')}`;
  }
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
