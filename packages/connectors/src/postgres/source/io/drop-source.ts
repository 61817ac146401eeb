import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from '@moldau/client';
import { libraryClientOf } from '@moldau/client/internal';
import { checkOptions } from '@moldau/core';
import { decodePosition, firstPosition } from '../../../source/positions.ts';
import { resetSource } from '../../../source/run-source.ts';
import { SLOT_OPTIONS, type SlotOptions, settingsOf } from '../options.ts';
import { originOf } from '../position.ts';
import { readPublication, readSlot } from './catalog.ts';
import { Connection } from './connection.ts';

/** The server releases a slot shortly after its source has stopped. */
const RELEASE_MS = 3000;
const POLL_MS = 100;

/**
 * Deletes a stopped source's position, its replication slot, and the publication that it has created. Unread changes
 * and outbox messages are lost. It can be called again after a failure.
 *
 * @returns What it has found and dropped in the database.
 */
export async function dropSource(
  client: Client,
  name: string,
  options: SlotOptions,
): Promise<{ slot: boolean; publication: boolean }> {
  checkOptions(options, SLOT_OPTIONS);
  const settings = settingsOf(name, options);
  const db = await Connection.open(settings.connection);
  try {
    const first = await firstPosition(libraryClientOf(client, 'dropSource()'), name);
    const stored = decodePosition(`${name}.tasks`, first?.encoded).position;
    const [system, , , database] = (await db.run('IDENTIFY_SYSTEM'))[0]!;
    const origin = originOf(system!, database!, settings);
    const expected = stored === undefined ? origin : (JSON.parse(stored)?.origin ?? 'another kind of source');
    if (expected !== origin)
      throw new Error(
        `The position of '${name}' belongs to ${expected}, not to ${origin}. Correct the options, or call resetSource if that server is gone.`,
      );
    const publication = (await readPublication(db, settings))?.isManaged === true;
    for (let ms = 0; ; ms += POLL_MS) {
      const pid = (await readSlot(db, settings))?.pid;
      if (!pid) break;
      if (ms >= RELEASE_MS)
        throw new Error(
          `The replication slot ${settings.slot} is in use. Stop its source first, and then the server's process ${pid} if it remains.`,
        );
      await sleep(POLL_MS);
    }
    await resetSource(client, name);
    const slot = (await readSlot(db, settings)) !== undefined;
    if (slot) await db.run(`DROP_REPLICATION_SLOT "${settings.slot}"`);
    if (publication) await db.run(`DROP PUBLICATION "${settings.publication}"`);
    return { slot, publication };
  } finally {
    db.close();
  }
}
