import type { GivenSetting } from './given-setting.ts';
import { placeholderIn } from './placeholders.ts';

/**
 * Returns an error if a `.properties` file truncates a JAAS configuration that is in use. Its remaining lines were
 * parsed as settings, so other errors about the file would mislead.
 */
export function truncatedJaas(given: ReadonlyMap<string, GivenSetting>, isClient: boolean): string | undefined {
  for (const [name, { text, origin, lastLine, hasSpaceAfterBackslash }] of given) {
    if (lastLine === undefined || text.trim() === '' || /;\s*(?:\/[/*].*)?$/s.test(text)) continue;
    // If the whole value is an unexpanded placeholder, the check for placeholders reports it instead.
    if (!text.includes('=') && placeholderIn(text) !== undefined) continue;
    if (!(isClient ? isReadByClient(name, given) : isReadByNode(name, given))) continue;
    const cause = hasSpaceAfterBackslash
      ? 'a space follows the backslash there, so the line is not continued; remove the space'
      : "add the ';', or end each line but the last with \\";
    return `${origin}: the value ends at line ${lastLine} without its closing ';': ${cause}`;
  }
  return undefined;
}

function isReadByClient(name: string, given: ReadonlyMap<string, GivenSetting>): boolean {
  return name === 'sasl.jaas.config' && /sasl/i.test(given.get('security.protocol')?.text ?? '');
}

function isReadByNode(name: string, given: ReadonlyMap<string, GivenSetting>): boolean {
  const [, prefix, mechanism = ''] = /^(listener\.name\..+\.)([^.]+)\.sasl\.jaas\.config$/.exec(name) ?? [];
  const enabled = given.get(`${prefix}sasl.enabled.mechanisms`) ?? given.get('sasl.enabled.mechanisms');
  return prefix !== undefined && (enabled?.text ?? '').toLowerCase().includes(mechanism);
}
