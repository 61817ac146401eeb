import type { Tasks } from '@moldau/console/worker';
import type { SubjectVersion } from '@moldau/operations';
import type { RegistrySource } from './console-tasks.ts';
import { deadlineOf, failAs, getJson, subjectSchema } from './registry-lookups.ts';

interface Config {
  readonly compatibilityLevel?: string;
}

export function listSubjects(source: RegistrySource): Promise<string[]> {
  return getJson<string[]>(source, 'subjects', deadlineOf(source)).catch(failAs(source, 'the subjects'));
}

export async function describeSubject(
  source: RegistrySource,
  { subject, version }: Tasks['subject']['input'],
): Promise<SubjectVersion | null> {
  // Another registry takes `:.:orders-value` for `orders-value`, whose ACLs differ. So only listed names are requested.
  if ('url' in source && !(await listSubjects(source)).includes(subject)) return null;
  const signal = deadlineOf(source);
  const found = await subjectSchema(source, subject, version, signal);
  return found && { ...found, compatibility: await compatibilityOf(source, subject, signal).catch(() => null) };
}

async function compatibilityOf(
  source: RegistrySource,
  subject: string,
  signal: AbortSignal,
): Promise<SubjectVersion['compatibility']> {
  const own = (await getJson<Config>(source, `config/${encodeURIComponent(subject)}`, signal, {})).compatibilityLevel;
  const level = own ?? (await getJson<Config>(source, 'config', signal)).compatibilityLevel;
  return level === undefined ? null : { level, inherited: own === undefined };
}
