import { Secret } from '@moldau/core';

/** One login module of a JAAS configuration. It is only parsed, and no class is loaded. */
export interface JaasModule {
  /** For example `org.apache.kafka.common.security.plain.PlainLoginModule`. */
  readonly className: string;
  readonly options: ReadonlyMap<string, Secret>;
}

export interface JaasLogins {
  /** The options `username` and `password`, with which this node or client authenticates to others. */
  readonly own: { readonly user: string; readonly password: Secret } | undefined;
  /** The options `user_NAME`: the users who may authenticate here. */
  readonly users: ReadonlyMap<string, Secret>;
  /** The `ssl.*` options. Under OAUTHBEARER they apply to the JWKS endpoint. */
  readonly tls: ReadonlyMap<string, Secret>;
}

/**
 * A syntax error in a JAAS text. The message says what was expected and where. It never quotes the text, because any
 * word may be a password.
 */
export class JaasError extends Error {
  override readonly name = 'JaasError';
}

const controlFlag = /^(?:required|requisite|sufficient|optional)$/i;
const TYPOGRAPHIC_QUOTE = /[\u00ab\u00bb\u2018-\u201f]/;
const escapes: Readonly<Record<string, string>> = { a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };

/** Parses one or more `CLASS required name=value …;`, as in `sasl.jaas.config`. Throws a JaasError. */
export function readJaas(text: string): JaasModule[] {
  const tokens = new JaasTokenizer(text);
  const modules = [readModule(tokens)];
  while (!tokens.isAtEnd) modules.push(readModule(tokens));
  return modules;
}

/** Parses the sections `NAME { CLASS required …; };` of a JAAS file. Throws a JaasError. */
export function readJaasFile(text: string): Map<string, JaasModule[]> {
  const tokens = new JaasTokenizer(text);
  const sections = new Map<string, JaasModule[]>();
  while (!tokens.isAtEnd) {
    const modules: JaasModule[] = [];
    sections.set(tokens.word('the name of a section'), modules);
    tokens.expect('{');
    while (!tokens.skip('}')) modules.push(readModule(tokens));
    tokens.expect(';');
  }
  return sections;
}

export function jaasLogins({ options }: JaasModule): JaasLogins {
  const [user, password] = [options.get('username')?.reveal(), options.get('password')];
  const users = [...options].flatMap(([name, value]) =>
    /^user_./.test(name) ? [[name.slice(5), value] as const] : [],
  );
  const tls = new Map([...options].filter(([name]) => name.startsWith('ssl.')));
  return { own: user && password ? { user, password } : undefined, users: new Map(users), tls };
}

function readModule(tokens: JaasTokenizer): JaasModule {
  const className = tokens.word('the class of a login module', /^[\w$.]+$/);
  tokens.word("'required'", controlFlag);
  const options = new Map<string, Secret>();
  while (!tokens.skip(';')) {
    const name = tokens.word("an option or ';'");
    tokens.expect('=');
    options.set(name, new Secret(tokens.word('a value')));
  }
  return { className, options };
}

class JaasTokenizer {
  readonly #text: string;
  #at = 0;

  constructor(text: string) {
    this.#text = text;
    this.#advance(0);
  }

  get isAtEnd(): boolean {
    return this.#at === this.#text.length;
  }

  /** Reads a bare or quoted word, with Java's escapes. */
  word(expected: string, form = /^/): string {
    const found = this.#match(/"((?:[^"\\\n]|\\.)*)"|'((?:[^'\\\n]|\\.)*)'|(?:(?!\\[ \t]*[\r\n])[^\s"'=;{}])+/y);
    // A typographic quote would become part of an unquoted value, or fail to close a quoted one.
    const opening = found === null ? this.#match(/["'].*/y)?.[0] : found[0][0];
    if (TYPOGRAPHIC_QUOTE.test(opening ?? ''))
      throw new JaasError(`the text at ${this.#position()} has a typographic quote instead of a straight one (")`);
    const quoted = found?.[1] ?? found?.[2];
    const word = quoted?.replace(/\\([0-3][0-7]{2}|[0-7]{1,2}|.)/g, (_, what) => unescaped(what)) ?? found?.[0];
    if (word === undefined || !form.test(word)) throw this.#missing(expected);
    this.#advance(found![0].length);
    return word;
  }

  skip(symbol: string): boolean {
    if (this.#text[this.#at] !== symbol) return false;
    this.#advance(1);
    return true;
  }

  expect(symbol: string): void {
    if (!this.skip(symbol)) throw this.#missing(`'${symbol}'`);
  }

  /** Skips `length` characters, and any white space, comments and line continuations after them. */
  #advance(length: number): void {
    this.#at += length;
    this.#at += this.#match(/(?:\s+|\\(?=\s)|\/\/.*|\/\*[\s\S]*?\*\/)*/y)![0].length;
  }

  #match(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.#at;
    return pattern.exec(this.#text);
  }

  #position(): string {
    const lines = this.#text.slice(0, this.#at).split('\n');
    return `${lines.length > 1 ? `line ${lines.length}, ` : ''}character ${lines.at(-1)!.length + 1}`;
  }

  #missing(expected: string): JaasError {
    const isPlaceholder = this.#at > 0 && this.#text.startsWith('${', this.#at - 1);
    const cause = isPlaceholder ? `, where a \${…} placeholder has no quotes around it` : '';
    return new JaasError(`${expected} is missing at ${this.isAtEnd ? 'the end' : this.#position()}${cause}`);
  }
}

function unescaped(what: string): string {
  return /^[0-7]/.test(what) ? String.fromCharCode(Number.parseInt(what, 8)) : (escapes[what] ?? what);
}
