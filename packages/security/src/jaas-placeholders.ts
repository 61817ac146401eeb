import { placeholderIn, Secret } from '@moldau/core';
import type { JaasModule } from './jaas.ts';

/**
 * A placeholder in a JAAS file cannot be expanded. The message names the option and the placeholder, never a password.
 */
export class PlaceholderError extends Error {
  override readonly name = 'PlaceholderError';
}

/**
 * Replaces `${name}` in the values of a module of a JAAS file with system properties, as Java's loader does. Throws a
 * PlaceholderError where that loader fails, and also for a placeholder that it would leave in a value.
 */
export function expandModule({ className, options }: JaasModule, properties: ReadonlyMap<string, string>): JaasModule {
  const expanded = [...options].map(([name, secret]): [string, Secret] => {
    if (placeholderIn(name) !== undefined)
      throw new PlaceholderError('the name of a JAAS option contains a placeholder, which is not expanded');
    const option = /^(?:username|password|user_.+)$/.test(name) ? name : 'an option';
    const written = secret.reveal();
    const value = expandProperties(written, properties);
    if (value === '' && written !== '')
      throw new PlaceholderError(`${option} contains ${placeholderIn(written)}, which expands to an empty value`);
    if (placeholderIn(value) === undefined) return [name, new Secret(value)];
    // Describe the text as written, never the expanded value, which may be a secret even if it looks like a
    // placeholder.
    throw new PlaceholderError(
      `${option} contains ${placeholderIn(written) ?? 'a placeholder'}, which is not expanded`,
    );
  });
  return { className, options: new Map(expanded) };
}

/**
 * Replaces each `${name}` with that property's value, which is not expanded again. An undefined property and `${{…}}`
 * stay as they are.
 */
export function expandProperties(text: string, properties: ReadonlyMap<string, string>): string {
  const end = text.lastIndexOf('}') + 1;
  const replace = (placeholder: string, name: string) => (name === '/' ? '/' : (properties.get(name) ?? placeholder));
  return text.slice(0, end).replace(/\$\{([^}]*)\}/g, replace) + text.slice(end);
}
