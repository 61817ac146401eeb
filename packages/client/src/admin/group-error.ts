import { Errors, errorInfo, MoldauError } from '@moldau/core';
import { type AuthorizationDetail, permissionHint } from '../required-permission.ts';

const IN_USE = 'the group has members: stop its consumers first; describeGroups names them';
const NO_PLACE = 'check the name and the number; admin.metadata() names all topics and their partitions';

/** For those who change a group from outside. */
const hints: Readonly<Record<number, string>> = {
  [Errors.UNKNOWN_MEMBER_ID]: IN_USE,
  [Errors.NON_EMPTY_GROUP]: IN_USE,
  [Errors.GROUP_SUBSCRIBED_TO_TOPIC]: 'stop the consumers that read it first; describeGroups names them',
  [Errors.GROUP_ID_NOT_FOUND]: 'listGroups names all',
  [Errors.OFFSET_METADATA_TOO_LARGE]: 'shorten it, or set offset.metadata.max.bytes higher on the brokers',
  [Errors.UNKNOWN_TOPIC_ID]: NO_PLACE,
  [Errors.UNKNOWN_TOPIC_OR_PARTITION]: NO_PLACE,
};

/** What a coordinator answered to an administrator, with the cure where there is one. Undefined for NONE. */
export function groupError(
  code: number,
  what: string,
  ...needs: readonly AuthorizationDetail[]
): MoldauError | undefined {
  if (code === Errors.NONE) return undefined;
  const hint = hints[code];
  return new MoldauError(errorInfo(code).name, what, hint === undefined ? permissionHint(code, ...needs) : { hint });
}
