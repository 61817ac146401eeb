import { Errors, errorInfo, MoldauError } from '@moldau/core';
import { type AuthorizationDetail, permissionHint } from '../required-permission.ts';

const IN_USE = 'the group has members: stop its consumers first; admin.describeGroups() lists them';
const UNKNOWN_PARTITION =
  'check the topic name and the partition number; admin.metadata() lists all topics and their partitions';

export const DEAD_LETTERS_WAIT =
  'failed records still wait for their dead letters, and admin.describeQueue() says why; pass discardDeadLetters: true to drop them';

/** Hints by error code. They are worded for an administrator, not for a member of the group. */
const hints: Readonly<Record<number, string>> = {
  [Errors.UNKNOWN_MEMBER_ID]: IN_USE,
  [Errors.NON_EMPTY_GROUP]: IN_USE,
  [Errors.GROUP_SUBSCRIBED_TO_TOPIC]: 'stop the consumers that read it first; admin.describeGroups() lists them',
  [Errors.GROUP_ID_NOT_FOUND]: 'admin.listGroups() lists all groups',
  [Errors.OFFSET_METADATA_TOO_LARGE]: 'shorten the metadata, or increase offset.metadata.max.bytes on the brokers',
  [Errors.UNKNOWN_TOPIC_ID]: UNKNOWN_PARTITION,
  [Errors.UNKNOWN_TOPIC_OR_PARTITION]: UNKNOWN_PARTITION,
};

/** Converts a group coordinator's error code, and adds a hint if there is one. Returns undefined for NONE. */
export function groupError(
  code: number,
  what: string,
  ...details: readonly AuthorizationDetail[]
): MoldauError | undefined {
  if (code === Errors.NONE) return undefined;
  const hint = hints[code];
  return new MoldauError(errorInfo(code).name, what, hint === undefined ? permissionHint(code, ...details) : { hint });
}
