import { Secret } from '@moldau/core';

/** One entry of a JAAS text. It is only read: no class is ever loaded. */
export interface JaasModule {
  /** As `org.apache.kafka.common.security.plain.PlainLoginModule`. */
  readonly className: string;
  readonly options: ReadonlyMap<string, Secret>;
}

export interface JaasLogins {
  /** `username` and `password`: with which its owner logs in elsewhere. */
  readonly own: { readonly user: string; readonly password: Secret } | undefined;
  /** `user_NAME`: who may log in. */
  readonly users: ReadonlyMap<string, Secret>;
  /** The `ssl.*` options. Under OAUTHBEARER they apply to the JWKS endpoint. */
  readonly tls: ReadonlyMap<string, Secret>;
}

/** Says what was expected and where, and nothing of the text: any word of it may be a password. */
export class JaasError extends Error {
  override readonly name = 'JaasError';
}

const controlFlag = /^(?:required|requisite|sufficient|optional)$/i;
const TYPOGRAPHIC_QUOTE = /[\u00ab\u00bb\u2018-\u201f]/;
const escapes: Readonly<Record<string, string>> = { a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };

/** `CLASS required name=value …;` once or more, as in `sasl.jaas.config`. Throws a JaasError. */
export function readJaas(text: string): JaasModule[] {
  const words = new JaasWords(text);
  const modules = [readModule(words)];
  while (!words.isOver) modules.push(readModule(words));
  return modules;
}

/** `NAME { CLASS required …; };` any number of times, as in the file of `java.security.auth.login.config`. Throws a JaasError. */
export function readJaasFile(text: string): Map<string, JaasModule[]> {
  const words = new JaasWords(text);
  const sections = new Map<string, JaasModule[]>();
  while (!words.isOver) {
    const modules: JaasModule[] = [];
    sections.set(words.word('the name of a section'), modules);
    words.expect('{');
    while (!words.skip('}')) modules.push(readModule(words));
    words.expect(';');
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

function readModule(words: JaasWords): JaasModule {
  const className = words.word('the class of a login module', /^[\w$.]+$/);
  words.word("'required'", controlFlag);
  const options = new Map<string, Secret>();
  while (!words.skip(';')) {
    const name = words.word("an option or ';'");
    words.expect('=');
    options.set(name, new Secret(words.word('a value')));
  }
  return { className, options };
}

class JaasWords {
  readonly #text: string;
  #at = 0;

  constructor(text: string) {
    this.#text = text;
    this.#pass(0);
  }

  get isOver(): boolean {
    return this.#at === this.#text.length;
  }

  /** Bare or in quotes, with Java's escapes. */
  word(wanted: string, form = /^/): string {
    const found = this.#match(/"((?:[^"\\\n]|\\.)*)"|'((?:[^'\\\n]|\\.)*)'|(?:(?!\\[ \t]*[\r\n])[^\s"'=;{}])+/y);
    // Such a quote would become part of a bare value, or leave a quoted one open.
    const opening = found === null ? this.#match(/["'].*/y)?.[0] : found[0][0];
    if (TYPOGRAPHIC_QUOTE.test(opening ?? ''))
      throw new JaasError(`the text at ${this.#position()} has a typographic quote instead of a straight one (")`);
    const quoted = found?.[1] ?? found?.[2];
    const word = quoted?.replace(/\\([0-3][0-7]{2}|[0-7]{1,2}|.)/g, (_, what) => unescaped(what)) ?? found?.[0];
    if (word === undefined || !form.test(word)) throw this.#missing(wanted);
    this.#pass(found![0].length);
    return word;
  }

  skip(sign: string): boolean {
    if (this.#text[this.#at] !== sign) return false;
    this.#pass(1);
    return true;
  }

  expect(sign: string): void {
    if (!this.skip(sign)) throw this.#missing(`'${sign}'`);
  }

  /** So many characters, and the blanks, comments and line continuations behind them. */
  #pass(length: number): void {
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

  #missing(wanted: string): JaasError {
    const isPlaceholder = this.#at > 0 && this.#text.startsWith('${', this.#at - 1);
    const cause = isPlaceholder ? `, where a \${…} placeholder has no quotes around it` : '';
    return new JaasError(`${wanted} is missing at ${this.isOver ? 'the end' : this.#position()}${cause}`);
  }
}

function unescaped(what: string): string {
  return /^[0-7]/.test(what) ? String.fromCharCode(Number.parseInt(what, 8)) : (escapes[what] ?? what);
}
