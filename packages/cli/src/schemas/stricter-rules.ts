import { InvalidSchemaError } from '@moldau/schema-formats/shapes';
import { resolveReferences } from '@moldau/schema-formats/writer-schema';
import { type RegistryContents, versionName } from './read-registry.ts';

/**
 * The built-in registry imports schemas that it would reject as new ones, so their producers would fail at their next
 * change. Returns a warning for each subject whose latest version is such a schema, unless `checked` has that version.
 */
export async function warningsOfStricterRules(
  { versions }: RegistryContents,
  checked: RegistryContents | undefined,
): Promise<string[]> {
  const { ParsedSchema } = await import('@moldau/schema-formats');
  const live = versions.values().filter(({ deleted }) => !deleted);
  return [...Map.groupBy(live, ({ subject }) => subject).values()].flatMap((ofSubject) => {
    const latest = ofSubject.reduce((one, other) => (other.version > one.version ? other : one));
    const name = versionName(latest);
    if (checked?.versions.has(name)) return [];
    try {
      new ParsedSchema(resolveReferences(latest, (used) => versions.get(versionName(used))!)).validate();
      return [];
    } catch (error) {
      if (!(error instanceof InvalidSchemaError || error instanceof RangeError)) throw error;
      return `${name} is copied, but the target rejects later versions until they correct this: ${error.message}`;
    }
  });
}
