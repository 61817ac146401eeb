import type { Cluster } from '@moldau/client';
import { checkOptions } from '@moldau/core';
import { deleteStoppedGroup } from '@moldau/processing/internal';
import { createOffsetsTable } from '../offsets.ts';
import { type PoolOptions, Transactions } from './transactions.ts';

/** Options for {@link resetSink}. */
export interface ResetSinkOptions extends PoolOptions {
  /** Where the sink continues: at the start of each log, at its group's offsets, or at its stored offsets under new topic ids. */
  readonly to: 'earliest' | 'group' | 'stored';
}

/** Sets where a stopped PostgreSQL sink continues. It changes none of the rows that the sink has written. */
export async function resetSink(client: Cluster, name: string, options: ResetSinkOptions): Promise<void> {
  checkOptions(options, { pool: true, timeoutMs: 'number', to: true });
  const { to } = options;
  if (!['earliest', 'group', 'stored'].includes(to))
    throw new TypeError("`to` must be 'earliest', 'group' or 'stored'.");
  await new Transactions(options).run(async (db) => {
    await createOffsetsTable(db);
    // The rows are locked before the group is checked, so a sink that starts meanwhile waits for the result.
    const change = to === 'stored' ? 'UPDATE moldau_offsets SET topic_id = NULL' : 'DELETE FROM moldau_offsets';
    const { rowCount } = await db.query(`${change} WHERE connector = $1`, [name]);
    if (rowCount === 0)
      throw new Error(`Sink '${name}' has no offsets in this database, so its group's offsets apply.`);
    const { members, error } = (await client.admin.describeGroups([name]))[0]!;
    if (error !== undefined && error.error !== 'GROUP_ID_NOT_FOUND') throw error;
    if (members.length > 0) throw new Error(`Sink '${name}' is running. Stop its processes before the reset.`);
    if (to === 'group' && (await client.admin.groupOffsets(name)).length === 0)
      throw new Error(`Group '${name}' has no offsets. Set them with \`moldau groups reset-offsets\`.`);
    if (to === 'earliest') await deleteStoppedGroup(client.admin, name);
  });
}
