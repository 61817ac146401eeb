import { maxOf, pushAll } from '../long-lists.ts';

/** A node of a pattern's syntax tree. `chars` holds characters of the reduced alphabet; see `inAlphabet`. */
export type PatternNode =
  | { readonly kind: 'chars'; readonly chars: ReadonlySet<string> }
  | { readonly kind: 'begin' | 'end' | 'boundary' | 'no boundary' }
  | { readonly kind: 'sequence' | 'choice'; readonly items: readonly PatternNode[] }
  | { readonly kind: 'repeat'; readonly item: PatternNode; readonly min: number; readonly max: number };

/** These two limits are those of RE2. */
const TIMES_MAX = 1000;
const DEPTH_MAX = 1000;
/** Limits the time for which parsing blocks a heartbeat. */
const LENGTH_MAX = 20_000;

/** Represents every non-ASCII character. A pattern matches either all of them or none. */
const OTHER = '\ufffd';
const ALPHABET = [...Array.from({ length: 0x7f }, (_, code) => String.fromCharCode(code)), OTHER];
export const WORD: ReadonlySet<string> = new Set(ALPHABET.filter((char) => /\w/.test(char)));
const ANY: ReadonlySet<string> = new Set(ALPHABET);

const perl: Readonly<Record<string, RegExp>> = { d: /\d/, s: /\s/, w: /\w/ };
const posix: Readonly<Record<string, RegExp>> = {
  alnum: /[a-z\d]/i,
  alpha: /[a-z]/i,
  ascii: /[\0-\x7f]/,
  blank: /[\t ]/,
  // biome-ignore lint/suspicious/noControlCharactersInRegex: that is what the class is
  cntrl: /[\0-\x1f\x7f]/,
  digit: /\d/,
  graph: /[!-~]/,
  lower: /[a-z]/,
  print: /[ -~]/,
  punct: /[!-/:-@[-`{-~]/,
  space: /\s/,
  upper: /[A-Z]/,
  word: /\w/,
  xdigit: /[\da-f]/i,
};
const controls: Readonly<Record<string, string>> = { a: '\x07', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };

/** Maps a character to the reduced alphabet that patterns match against: ASCII, plus `OTHER` for everything else. */
export function inAlphabet(char: string): string {
  return char < '\x7f' ? char : OTHER;
}

export class PatternSyntaxError extends Error {}

/** Parses RE2 syntax, which can always be matched in linear time. Throws a PatternSyntaxError if it is invalid. */
export function parsePattern(source: string): PatternNode {
  return new PatternParser(source).parse();
}

class PatternParser {
  readonly #source: string;
  readonly #names = new Set<string>();
  #at = 0;
  #depth = 0;
  #ignoresCase = false;

  constructor(source: string) {
    this.#source = source;
    if (source.length > LENGTH_MAX) this.#fail(`more than ${LENGTH_MAX} characters`);
  }

  parse(): PatternNode {
    const whole = this.#choice();
    if (this.#at < this.#source.length) this.#fail(`unexpected ')'`);
    return whole;
  }

  #choice(): PatternNode {
    if (++this.#depth > DEPTH_MAX) this.#fail('groups are nested too deeply');
    const ignoresCase = this.#ignoresCase;
    const items = [this.#sequence()];
    while (this.#take(/\|/y)) items.push(this.#sequence());
    this.#ignoresCase = ignoresCase;
    this.#depth--;
    return items.length === 1 ? items[0]! : { kind: 'choice', items };
  }

  #sequence(): PatternNode {
    const items: PatternNode[] = [];
    while (this.#at < this.#source.length && !this.#sees(/[|)]/y)) {
      if (this.#takeFlags()) continue;
      const quoted = this.#take(/\\Q(.*?)(?:\\E|$)/suy)?.[1];
      const atoms = quoted === undefined ? [this.#atom()] : [...quoted].map((char) => this.#literal(char));
      const last = atoms.pop();
      pushAll(items, atoms);
      if (last !== undefined) items.push(this.#repeated(last));
    }
    return items.length === 1 ? items[0]! : { kind: 'sequence', items };
  }

  /**
   * Parses flags such as `(?i)`, which apply until the group ends. Only `i` matters, because names have no line breaks.
   */
  #takeFlags(): boolean {
    const flags = this.#take(/\(\?([imsU]*)(?:-([imsU]+))?\)/y);
    if (flags !== undefined) this.#setFlags(flags);
    return flags !== undefined;
  }

  #setFlags([, on = '', off = '']: RegExpExecArray): void {
    this.#ignoresCase = (this.#ignoresCase || on.includes('i')) && !off.includes('i');
  }

  #repeated(item: PatternNode): PatternNode {
    const [min, max] = this.#times() ?? [];
    if (min === undefined || max === undefined) return item;
    this.#take(/\?/y); // Laziness makes no difference when matching a whole name.
    const operator = this.#source[this.#at];
    if (this.#times() !== undefined) this.#fail(`'${operator}' repeats a repetition`);
    const repeat: PatternNode = { kind: 'repeat', item, min, max };
    if (countOf(repeat) > TIMES_MAX) this.#fail(`more than ${TIMES_MAX} repetitions`);
    return repeat;
  }

  #times(): readonly [min: number, max: number] | undefined {
    const sign = this.#take(/[*+?]/y)?.[0];
    if (sign !== undefined) return [sign === '+' ? 1 : 0, sign === '?' ? 1 : Number.POSITIVE_INFINITY];
    const [, low, comma, high] = this.#take(/\{(\d+)(,?)(\d*)\}/y) ?? [];
    if (low === undefined) return undefined;
    const min = Number(low);
    const max = high ? Number(high) : comma ? Number.POSITIVE_INFINITY : min;
    if (min > max) this.#fail(`{${min},${max}} is a reversed range`);
    if (min > TIMES_MAX || (high && max > TIMES_MAX)) this.#fail(`more than ${TIMES_MAX} repetitions`);
    return [min, max];
  }

  #atom(): PatternNode {
    if (this.#sees(/[*+?]|\{\d+(?:,\d*)?\}/y)) this.#fail('nothing to repeat');
    if (this.#sees(/\(/y)) return this.#group();
    if (this.#take(/\[/y)) return { kind: 'chars', chars: this.#class() };
    if (this.#take(/\./y)) return { kind: 'chars', chars: ANY };
    if (this.#take(/\^|\\A/y)) return { kind: 'begin' };
    if (this.#take(/\$|\\z/y)) return { kind: 'end' };
    if (this.#take(/\\b/y)) return { kind: 'boundary' };
    if (this.#take(/\\B/y)) return { kind: 'no boundary' };
    const chars = this.#namedClass();
    return chars === undefined ? this.#literal(this.#character()) : { kind: 'chars', chars };
  }

  #group(): PatternNode {
    const ignoresCase = this.#ignoresCase;
    const name = this.#take(/\(\?P?<(?![=!])([^>]*)>/y)?.[1];
    if (name !== undefined) {
      if (!/^\w+$/.test(name) || this.#names.has(name)) this.#fail(`'${name}' is an invalid or duplicate group name`);
      this.#names.add(name);
    } else {
      const flags = this.#take(/\(\?([imsU]*)(?:-([imsU]+))?:/y);
      if (flags !== undefined) this.#setFlags(flags);
      else if (this.#take(/\(\?[=!]/y)) this.#fail('a lookahead, (?!…) or (?=…), is not supported');
      else if (this.#take(/\(\?<[=!]/y)) this.#fail('a lookbehind, (?<!…) or (?<=…), is not supported');
      else if (this.#take(/\(\?/y)) this.#fail('this kind of group is not supported');
      else this.#take(/\(/y);
    }
    const inner = this.#choice();
    if (!this.#take(/\)/y)) this.#fail(`a ')' is missing`);
    this.#ignoresCase = ignoresCase;
    return inner;
  }

  /** Parses a character class after its opening `[`. */
  #class(): ReadonlySet<string> {
    const isNegated = this.#take(/\^/y) !== undefined;
    const chars = new Set<string>();
    for (let isFirst = true; isFirst || !this.#take(/\]/y); isFirst = false) {
      if (this.#at >= this.#source.length) this.#fail(`a ']' is missing`);
      for (const char of this.#namedClass() ?? this.#range()) chars.add(char);
    }
    return isNegated ? charsWhere((char) => !chars.has(char)) : chars;
  }

  #range(): ReadonlySet<string> {
    const first = this.#character();
    const last = this.#take(/-(?!\])/y) ? this.#character() : first;
    if (codeOf(first) > codeOf(last)) this.#fail(`${first}-${last} is a reversed range`);
    return this.#charsOf((char) => codeOf(first) <= codeOf(char) && codeOf(char) <= codeOf(last));
  }

  /** Parses `\d`, `\pL` or `[:alpha:]`. The last form can only occur inside brackets. */
  #namedClass(): ReadonlySet<string> | undefined {
    const letter = this.#take(/\\([dswDSW])/y)?.[1];
    if (letter !== undefined) return this.#charsOf(perl[letter.toLowerCase()]!, letter < 'a');
    const [, not, name] = this.#take(/\[:(\^?)(\w*):\]/y) ?? [];
    if (name !== undefined) return this.#charsOf(posix[name] ?? this.#fail(`there is no class '${name}'`), not === '^');
    const [, sign, short, caret, long] = this.#take(/\\([pP])(?:([A-Z])|\{(\^?)(\w+)\})/y) ?? [];
    if (sign === undefined) return undefined;
    return this.#charsOf(this.#property(short ?? long ?? ''), (sign === 'P') !== (caret === '^'));
  }

  /** Unicode general categories have one or two letters, and script names are longer. */
  #property(name: string): RegExp {
    if (name === 'Any') return /./;
    try {
      return new RegExp(name.length < 3 ? `\\p{gc=${name}}` : `\\p{sc=${name}}`, 'u');
    } catch {
      return this.#fail(`there is no class '${name}'`);
    }
  }

  /** Parses a literal character or an escape sequence for one. */
  #character(): string {
    const octal = this.#take(/\\(0[0-7]{0,2}|[1-7][0-7]{1,2})/y)?.[1];
    if (octal !== undefined) return String.fromCodePoint(Number.parseInt(octal, 8));
    const [, short, long] = this.#take(/\\x(?:([\da-f]{2})|\{([\da-f]{1,8})\})/iy) ?? [];
    const code = Number.parseInt(short ?? long ?? '0', 16);
    if (code > 0x10ffff) this.#fail(`0x${code.toString(16)} is not a Unicode code point`);
    if (short !== undefined || long !== undefined) return String.fromCodePoint(code);
    const control = this.#take(/\\([afnrtv])/y)?.[1];
    if (control !== undefined) return controls[control]!;
    const escaped = this.#take(/\\([!-/:-@[-`{-~])/y)?.[1];
    return escaped ?? this.#take(/[^\\]/suy)?.[0] ?? this.#fail('this escape is not supported');
  }

  #literal(wanted: string): PatternNode {
    return { kind: 'chars', chars: this.#charsOf((char) => char === wanted) };
  }

  #charsOf(wanted: RegExp | ((char: string) => boolean), isNegated = false): ReadonlySet<string> {
    const isWanted = typeof wanted === 'function' ? wanted : (char: string) => wanted.test(char);
    return charsWhere((char) => {
      const forms = this.#ignoresCase ? [char.toLowerCase(), char.toUpperCase()] : [char];
      return forms.some(isWanted) !== isNegated;
    });
  }

  #sees(token: RegExp): boolean {
    token.lastIndex = this.#at;
    return token.test(this.#source);
  }

  #take(token: RegExp): RegExpExecArray | undefined {
    token.lastIndex = this.#at;
    const found = token.exec(this.#source) ?? undefined;
    this.#at += found?.[0].length ?? 0;
    return found;
  }

  #fail(why: string): never {
    throw new PatternSyntaxError(`${why} (at character ${this.#at + 1})`);
  }
}

function charsWhere(isWanted: (char: string) => boolean): ReadonlySet<string> {
  return new Set(ALPHABET.filter(isWanted));
}

function codeOf(char: string): number {
  return char.codePointAt(0)!;
}

/** The largest product of nested counted repetitions. */
function countOf(node: PatternNode): number {
  if (node.kind === 'sequence' || node.kind === 'choice') return maxOf(node.items.map(countOf), 1);
  if (node.kind !== 'repeat') return 1;
  return countOf(node.item) * Math.max(1, Number.isFinite(node.max) ? node.max : node.min);
}
