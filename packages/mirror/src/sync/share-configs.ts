import { KafkaClientError, type ShareGroupState } from '@moldau/kafka-client';
import { DEAD_LETTER_TOPIC, deadLetterNameError, type Mirror, ResourceType } from '@moldau/metadata';
import { expected } from '../mirror-error.ts';
import type { MirrorHost } from '../mirror-host.ts';

/**
 * Gives a share group the configs that it has on the source, and returns what keeps it from having them. A group that is
 * in use here keeps its own, or the source could send the dead letters of an unrelated group elsewhere.
 */
export async function copyShareConfigs(
  host: MirrorHost,
  mirror: Mirror,
  groupId: string,
  configs: ShareGroupState['configs'],
  isInUse: boolean,
): Promise<string[]> {
  const { image, groups } = host;
  if (configs instanceof KafkaClientError) return [unreadConfigs(groupId, configs)];
  const localTopic = (name: string) => {
    const id = image.topicNamed(mirror.prefix + name)?.id;
    return id !== undefined && image.mirrors.topic(id)?.mirror === mirror.name ? mirror.prefix + name : name;
  };
  const problems: string[] = [];
  for (const [name, original] of configs.portable) {
    const value = name === DEAD_LETTER_TOPIC ? localTopic(original) : original.trim();
    const current = image.configs.of(ResourceType.GROUP, groupId).get(name);
    if (current === value) continue;
    const reason = isInUse
      ? 'the group is in use here'
      : await groups.setConfig({ type: ResourceType.GROUP, name: groupId }, name, value);
    // An operator replaces a value that cannot be copied by setting another one here.
    if (reason !== undefined && current === undefined)
      problems.push(
        (name === DEAD_LETTER_TOPIC && !isInUse ? invalidDeadLetterName(host, groupId, value) : undefined) ??
          `${name}=${value} of share group '${groupId}' is not copied: ${reason}; set a value for it here`,
      );
  }
  return problems;
}

/** Returns a problem if no dead-letter topic may have this name here, which is usual with a mirror's prefix. */
export function invalidDeadLetterName(
  { image, configuration }: MirrorHost,
  groupId: string,
  name: string,
): string | undefined {
  const reason = deadLetterNameError(image, configuration, name);
  return (
    reason &&
    `share group '${groupId}' cannot have the dead-letter topic ${name} here: ${reason}; set errors.deadletterqueue.topic.name.prefix to an empty value for all brokers, or give the group another dead-letter topic here`
  );
}

export function unreadConfigs(groupId: string, error: KafkaClientError): string {
  return `the configs of share group '${groupId}' are not copied: ${expected(error).message}; allow that on the source`;
}
