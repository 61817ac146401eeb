// A broker writes dead letters without an ACL. So directing them needs the permissions to copy them by hand.
import { groupOwnSettings, parseSetting } from '@moldau/core';
import { AclResource, type Denial, Operation } from '@moldau/security';
import { ResourceType } from '../configuration-image.ts';
import { COPIES_RECORD, DEAD_LETTER_TOPIC } from '../share-group-settings.ts';
import type { AuthorizationContext } from './access-rule.ts';

/** A resource of AlterConfigs or IncrementalAlterConfigs. */
export interface ConfigChange {
  readonly resourceType: number;
  readonly resourceName: string;
  readonly configs: readonly {
    readonly name: string;
    readonly value: string | null;
    readonly configOperation?: number;
  }[];
}

const DELETE = 1;

/**
 * Returns the group's dead-letter topic if the change sets another one, or turns on record copies. With `replacesAll`,
 * the configs that the change omits are removed.
 */
export function newDeadLetterTopic(
  { resourceType, resourceName, configs }: ConfigChange,
  replacesAll: boolean,
  { image }: Pick<AuthorizationContext, 'image'>,
): string | undefined {
  if (resourceType !== ResourceType.GROUP) return undefined;
  const before = image.configs.of(ResourceType.GROUP, resourceName);
  const after = new Map<string, string | null>(replacesAll ? [] : before);
  for (const { name, value, configOperation } of configs) after.set(name, configOperation === DELETE ? null : value);
  const topic = valueIn(after, DEAD_LETTER_TOPIC);
  if (typeof topic !== 'string' || topic === '') return undefined;
  const beginsCopying = valueIn(after, COPIES_RECORD) === true && valueIn(before, COPIES_RECORD) !== true;
  return beginsCopying || topic !== valueIn(before, DEAD_LETTER_TOPIC) ? topic : undefined;
}

/** The forwarding broker also checks the group's topics, which the controller does not know. */
export function authorizeDeadLetters(
  change: ConfigChange,
  replacesAll: boolean,
  context: AuthorizationContext,
): Denial | undefined {
  const topic = newDeadLetterTopic(change, replacesAll, context);
  if (topic === undefined) return undefined;
  return (
    context.authorizer.authorize(Operation.READ, AclResource.GROUP, change.resourceName) ??
    context.authorizer.authorize(Operation.WRITE, AclResource.TOPIC, topic)
  );
}

function valueIn(configs: ReadonlyMap<string, string | null>, name: string): unknown {
  const parsed = parseSetting(name, configs.get(name) ?? '', groupOwnSettings);
  return 'value' in parsed ? parsed.value : undefined;
}
