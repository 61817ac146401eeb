// Finds valid patterns that most likely select other names than their author meant.
import { NamePattern } from './name-pattern.ts';
import { PatternSyntaxError } from './pattern-syntax.ts';

export type NameKind = 'topic' | 'group';

/** What a mirror or a copy leaves out unless it is given other exclusions. */
export const DEFAULT_TOPIC_EXCLUSION = '__.*';

/** A quotation, an escape, a class or one character. */
const TOKENS = /\\Q.*?(?:\\E|$)|\\[pPx](?:\{\w*\}|\w)|\\.|\[\^?\]?(?:\[:\w+:\]|\\.|[^\]])*\]?|./gs;
const LITERAL = /^(?:[^.()|^$*+?[]|\\\W)$/;
/** A few milliseconds of work. A broker guesses without yielding, and a source may have very many names. */
const GUESS_STEPS_MAX = 20_000;

/** Returns a warning for each pattern that excludes none of the source's names, or that uses `*` as a shell does. */
export function exclusionWarnings(kind: NameKind, patterns: readonly string[], names: readonly string[]): string[] {
  return [...new Set(patterns.flatMap(alternativesOf))].flatMap((pattern) => {
    if (pattern === DEFAULT_TOPIC_EXCLUSION) return [];
    if (matchesAny(pattern, names)) return wildcardWarnings([pattern]);
    const advice = suggestPattern(pattern, names) || '; a pattern is a regular expression for the whole name';
    return `the exclusion '${pattern}' matches no ${kind} of the source so far, but the source hides those for which it denies Describe${advice}`;
  });
}

/** Returns a warning for each pattern in which `*` follows a literal character. */
export function wildcardWarnings(patterns: readonly string[]): string[] {
  return patterns.flatMap((pattern) => {
    const meant = withWildcards(pattern);
    if (meant === pattern) return [];
    return `in '${pattern}', * only repeats the character before it; write '${meant}' to match any characters`;
  });
}

/** Returns a warning for each selected topic that the default would leave out, unless `included` has its very name. */
export function reservedTopicWarnings(selected: readonly string[], included: readonly string[]): string[] {
  const named = new Set(included);
  return selected
    .filter((name) => name.startsWith('__') && !named.has(name))
    .map(
      (name) =>
        `topic '${name}' is copied, because the given exclusions replace the default '${DEFAULT_TOPIC_EXCLUSION}'; --add-exclude keeps the default`,
    );
}

/** Returns the parts of the patterns that stand for one name each, and that match none of these names. */
export function missingNames(patterns: readonly string[], names: readonly string[]): string[] {
  const isName = (part: string) => !/[*+?{[|]|\\[dDsSwWpP]/.test(part.replace(/^\(\?i\)/, ''));
  return [...new Set(patterns.flatMap(alternativesOf))].filter((part) => isName(part) && !matchesAny(part, names));
}

/** Returns the end of a message about a pattern that matches none of the names: what to write instead, or nothing. */
export function suggestPattern(pattern: string, names: readonly string[]): string {
  const unquoted = pattern.trim().replace(/^(["'`])(.+)\1$/, '$2');
  const [, search, flags = ''] = /^\/(.+)\/([a-z]*)$/.exec(unquoted) ?? [];
  const translated =
    search === undefined
      ? withWildcards(unquoted.replace(/\{([a-z][\w.,-]*)\}/gi, choiceOf)).replaceAll('%', '.*')
      : `${flags.includes('i') ? '(?i)' : ''}${asSearch(search)}`;
  const fits = (guess: string) => matchesAny(guess, names, GUESS_STEPS_MAX);
  const items = translated.split(/[\s;,]+/);
  if (items.length > 1 && !fits(translated) && items.some(fits))
    return `; give '${items.join("' and '")}' as separate patterns`;
  const body = translated.replace(/^\^|\$$/g, '');
  const guesses = [translated, body.replaceAll('?', '.'), `(?i)${body}`, `${body}.*`, `.*${body}`, `.*${body}.*`];
  const meant = guesses.find(fits) ?? translated;
  return meant === pattern ? '' : `; did you mean '${meant}'?`;
}

/** Splits `a|b` and `^(a|b)$`, so that a match of one alternative does not hide a mistake in another. */
function alternativesOf(pattern: string): string[] {
  const inner = /^\^?\((?:\?:)?([^()|?]*\|[^()]*)\)\$?$/.exec(pattern)?.[1] ?? pattern;
  return /[([]|\\[Q|]|^\//.test(inner) ? [pattern] : inner.split('|').filter((part) => part !== '');
}

/** Translates each `*` that follows a literal character as a shell would read it. */
export function withWildcards(pattern: string): string {
  const tokens = pattern.match(TOKENS) ?? [];
  return tokens.map((token, at) => (token === '*' && LITERAL.test(tokens[at - 1] ?? '') ? '.*' : token)).join('');
}

/** Translates the shell's `{a,b}`. */
function choiceOf(_braces: string, list: string): string {
  return `(${list.replaceAll(',', '|')})`;
}

/** Translates a regular expression that may match any part of a name. */
function asSearch(source: string): string {
  const whole = alternativesOf(source).map((part) => {
    const body = part.replace(/^(?:\^|\.\*)|(?:\$|\.\*)$/g, '');
    return `${part.startsWith('^') ? '' : '.*'}${body}${part.endsWith('$') ? '' : '.*'}`;
  });
  return whole.join('|');
}

/** A guess may be invalid, and then matches nothing. */
function matchesAny(source: string, names: readonly string[], stepsMax = Number.POSITIVE_INFINITY): boolean {
  try {
    const pattern = new NamePattern(source);
    return names.some((name) => pattern.steps < stepsMax && pattern.matches(name));
  } catch (error) {
    if (error instanceof PatternSyntaxError) return false;
    throw error;
  }
}
