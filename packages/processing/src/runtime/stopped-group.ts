import { type Admin, MoldauError } from '@moldau/client';

/**
 * Deletes the group of an application that reads `topics`. It keeps a queue of that name, and a group whose offsets are
 * all in other topics. Throws NON_EMPTY_GROUP while the application has members.
 */
export async function deleteStoppedGroup(admin: Admin, name: string, topics: readonly string[]): Promise<void> {
  const described = (await admin.describeGroups([name]))[0]!;
  if (described.error?.error === 'GROUP_ID_NOT_FOUND' || described.type === 'share') return;
  if (described.error !== undefined) throw described.error;
  const offsets = described.members.length > 0 ? [] : await admin.groupOffsets(name);
  if (offsets.length > 0 && !offsets.some(({ topic }) => topics.includes(topic))) return;
  const { error } = (await admin.deleteGroups([name]))[0]!;
  if (error?.error === 'NON_EMPTY_GROUP') {
    const hint = 'stop all its processes; one with an instanceId stays a member until its session times out';
    throw new MoldauError(error.error, `cannot reset '${name}'`, { hint });
  }
  if (error !== undefined && error.error !== 'GROUP_ID_NOT_FOUND') throw error;
}
