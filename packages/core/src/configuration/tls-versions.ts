import { keywordOf } from '../text/keywords.ts';
import { wordsOf } from '../text/lists.ts';

/** The supported versions, oldest first. */
export const TLS_VERSIONS = ['TLSv1.2', 'TLSv1.3'] as const;
export type TlsVersion = (typeof TLS_VERSIONS)[number];

/** Java's names of the older versions. Kafka's default once listed two of them, and many files still do. */
const OBSOLETE = ['TLSv1.1', 'TLSv1', 'TLSv1.0', 'SSLv3', 'SSLv2', 'SSLv2Hello'];

/** Sorts the entries of `ssl.enabled.protocols`. An obsolete version is never negotiated. */
export function tlsVersionsOf(enabled: string | readonly string[]): {
  readonly supported: TlsVersion[];
  readonly obsolete: string[];
  readonly unknown: string[];
} {
  const words = wordsOf(enabled);
  return {
    supported: TLS_VERSIONS.filter((version) => words.some((word) => keywordOf(word, [version]))),
    obsolete: words.filter((word) => keywordOf(word, OBSOLETE)),
    unknown: words.filter((word) => !keywordOf(word, [...TLS_VERSIONS, ...OBSOLETE])),
  };
}

/** Returns a warning if the setting enables obsolete TLS versions besides a supported one. */
export function obsoleteTlsNote(name: string, text: string): string | undefined {
  if (!name.endsWith('ssl.enabled.protocols')) return undefined;
  const { supported, obsolete } = tlsVersionsOf(text);
  if (supported.length === 0 || obsolete.length === 0) return undefined;
  return `Moldau uses only ${supported.join(' and ')}, because it does not support ${obsolete.join(' or ')}`;
}
