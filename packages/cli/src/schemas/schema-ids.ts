import { INT32_MAX, mapConcurrently } from '@moldau/core';
import type { AssignedId } from '@moldau/registry/import-preview';
import { type RegistryError, type RegistryRequests, subjectPath } from '@moldau/schemas/internal';
import { CommandFailure } from '../command-failure.ts';
import {
  ignoreMissing,
  ignoreUnsupported,
  REQUESTS_IN_FLIGHT,
  type RegistryContents,
  readPages,
} from './read-registry.ts';

/** Only the built-in registry has this route. */
export const NEXT_ID_PATH = '/moldau/next-id';
/** More ids than a registry assigns between two backups. */
export const SKIPPED_IDS = 100_000;
/** A gap between two listed ids can be huge, so only this many ids at each of its ends are requested. */
const PROBED_IDS = 16;

export function listedIds({ versions }: RegistryContents): number[] {
  return [...new Set(versions.values().map(({ id }) => id))].sort((a, b) => a - b);
}

/** Every id that the built-in registry has ever assigned, including those that no list of versions shows. */
export function readAssignedIds(registry: RegistryRequests): Promise<Map<number, AssignedId> | undefined> {
  return readPages(registry, '/moldau/ids', ({ id }: AssignedId) => id).catch(ignoreUnsupported);
}

/** The highest id that the registry has ever assigned, if it reports that. `id` is any id that it serves. */
export async function readMaxId(registry: RegistryRequests, id: number): Promise<number | undefined> {
  return (await registry.request<{ maxId?: number }>('GET', `/schemas/ids/${id}?fetchMaxId=true`)).maxId ?? undefined;
}

/** Finds ids that the registry serves or denies, but does not list. They reveal that ACLs filter its lists. */
export async function unlistedIds(registry: RegistryRequests, contents: RegistryContents): Promise<number[]> {
  const listed = listedIds(contents);
  const maxId = listed[0] && (await readMaxId(registry, listed[0]));
  const near = new Set<number>();
  for (const id of [0, ...listed, maxId ?? 0])
    for (let each = Math.max(1, id - PROBED_IDS); each <= Math.min(id + PROBED_IDS, maxId ?? INT32_MAX); each++)
      near.add(each);
  const probe = (id: number) =>
    registry.request('GET', `/schemas/ids/${id}`).then(
      () => id,
      (error: RegistryError) => (error.status === 403 ? id : ignoreMissing(error)),
    );
  const found = await mapConcurrently([...near.difference(new Set(listed))], REQUESTS_IN_FLIGHT, probe);
  return found.filter((id) => id !== undefined);
}

/** Makes another registry assign only ids above `maxId`. It continues after its highest id, so it gets one there. */
export async function reserveIds(target: RegistryRequests, maxId: number, copiedId: number): Promise<void> {
  const isReserved = async () => ((await readMaxId(target, copiedId)) ?? 0) >= maxId;
  if (await isReserved()) return;
  // No record has this id, so none can be decoded with the placeholder.
  const id = maxId + 1;
  const schema = JSON.stringify({ type: 'record', name: `ReservedId${id}`, fields: [] });
  await target.request('POST', `${subjectPath(`moldau-reserved-id-${id}`)}/versions`, { schema, id, version: 1 });
  if (await isReserved()) return;
  throw new CommandFailure(
    'failed',
    `the copy is complete, but the target does not confirm that its new ids are above ${maxId}; make sure of that, and set its modes yourself`,
  );
}
