import { MoldauError } from '@moldau/client';
import type { LibraryClient } from '@moldau/client/internal';
import { readLastCommit } from '../runtime/log-reads.ts';
import type { Layout } from '../task/layout.ts';
import type { TaskRecords } from '../task/task-records.ts';

/**
 * Throws a temporary error while the group has members that keep one offset in each partition, if this topology needs
 * several. Their senders do not report what its receivers wait for, and they cannot take a task back from it.
 */
export async function checkNoEarlierMembers(
  client: LibraryClient,
  layout: Layout,
  instanceId: string | undefined,
  signal: AbortSignal,
): Promise<void> {
  if (!layout.hasSeveralOffsets) return;
  const { name, tasksTopic } = layout.plan;
  const [group] = await client.admin.describeGroups([name], { signal });
  if (group!.error?.error === 'GROUP_ID_NOT_FOUND') return;
  if (group!.error !== undefined) throw group!.error;
  if (group!.members.every((member) => instanceId !== undefined && member.instanceId === instanceId)) return;
  const log = { topic: tasksTopic, partition: 0 };
  const ends = await client.admin.listOffsets([{ ...log, at: 'end' }], { readCommitted: true, signal });
  const { offset, error } = ends[0]!;
  if (error !== undefined) throw error;
  const stored = (await readLastCommit(client, log, offset, signal)).get('progress');
  const progress: TaskRecords['progress'] | undefined = stored === undefined ? undefined : JSON.parse(stored);
  if (progress === undefined || progress.some(([, { senders, joins }]) => senders ?? joins)) return;
  const what = `'${name}' waits for the processes that run it without ordering its repartitions, as earlier releases do`;
  throw new MoldauError('OFFSET_NOT_AVAILABLE', what, {
    hint: 'stop all of them, and this process starts by itself',
    isLocal: true,
  });
}
