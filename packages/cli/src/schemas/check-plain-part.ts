import type { Codec } from '@moldau/client';
import { isPromise } from '@moldau/client/internal';
import type { RegistryError, RegistryRequests } from '@moldau/schemas/internal';
import type { CheckedSchema } from './check-schema.ts';
import type { PlainPart } from './find-schemas.ts';
import { versionNumbers } from './read-registry.ts';

/** Reports a break if the subject of a part without a registry codec has versions, or else what it cannot see. */
export async function checkPlainPart(
  { topic, role, subject, codec }: PlainPart,
  registry: RegistryRequests,
): Promise<{ readonly broken?: CheckedSchema; readonly unchecked?: string }> {
  const live = await versionNumbers(registry, subject).catch((error: RegistryError) =>
    error.status === 403 ? undefined : Promise.reject(error),
  );
  if (live === undefined) return { unchecked: `whether ${subject} has versions, because the registry denies access` };
  const version = live.at(-1);
  if (version === undefined) return {};
  if (passesBytes(codec, topic, role))
    return { unchecked: `the ${role} of ${topic}, whose codec passes bytes on, although ${subject} has versions` };
  const effect =
    role === 'key' ? 'equal keys could go to different partitions' : 'its records and its consumers could fail';
  const message = `version ${version} is registered, but the codec uses no registry, so ${effect}; if that is intended, delete the subject or pass it as --ignore-subject`;
  const breaks = [{ kind: role === 'key' ? 'key' : 'backward', version, path: '', message }] as const;
  const outcome = { status: 'changed', id: null, version: null, comparedVersions: [version], breaks } as const;
  return { broken: { registry, subject, role, ...outcome } };
}

/** It tries the codec, because the application has its own copy of `bytes`. */
function passesBytes(codec: Codec, topic: string, part: 'key' | 'value'): boolean {
  const probe = Buffer.of(0xff);
  try {
    const decoded = codec.decode(probe, { topic, part, headers: [] });
    if (isPromise(decoded)) decoded.then(undefined, () => {});
    return decoded === probe;
  } catch {
    return false;
  }
}
