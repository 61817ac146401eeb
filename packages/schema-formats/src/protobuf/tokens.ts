import { INT32_MAX } from '@moldau/core';
import { invalid, SCHEMA_DEPTH_MAX } from '../shapes.ts';
import { TOO_DEEP } from './descriptors.ts';
import { unquoted } from './literals.ts';

/** Reads the tokens of a `.proto` file, and skips its comments. */
export class Tokens {
  readonly #pattern = /\s+|\/\/[^\n]*|\/\*.*?\*\/|(\.?\d(?:[eE][+-]|[\w.])*|\w+|(["'])(?:\\.|[^\\\n])*?\2|\/\*|.|$)/sy;
  readonly #text: string;
  /** The next token, which is empty at the end. */
  next = '';

  constructor(text: string) {
    this.#text = text;
    this.take();
  }

  take(): string {
    const taken = this.next;
    let token: string | undefined;
    while (token === undefined) token = this.#pattern.exec(this.#text)![1];
    if (token === '/*') this.fail('a comment is not closed');
    if (token === '"' || token === "'") this.fail('a string is not closed');
    this.next = token;
    return taken;
  }

  fail(message: string): never {
    invalid(this.located(message));
  }

  /** Adds the current line to a message. */
  located(message: string): string {
    return `line ${this.#text.slice(0, this.#pattern.lastIndex).split('\n').length}: ${message}`;
  }

  unexpected(expected: string): never {
    return this.fail(`expected ${expected}, but found ${this.next ? `'${this.next.slice(0, 50)}'` : 'the end'}`);
  }

  skip(token: string): boolean {
    return this.next === token && this.take() === token;
  }

  expect(token: string): void {
    if (!this.skip(token)) this.unexpected(`'${token}'`);
  }

  name(): string {
    return /^[a-z_]/i.test(this.next) ? this.take() : this.unexpected('a name');
  }

  /** Unlike protoc, Confluent's registry accepts a package such as `shop-db.2024`, which Kafka Connect derives from a topic. */
  dottedName(): string {
    let name = (this.skip('.') ? '.' : '') + this.name();
    for (;;) {
      if (this.skip('.')) name += `.${this.name()}`;
      else if (this.next === '-' || (name.endsWith('-') ? /^\w/ : /^\.\d/).test(this.next)) name += this.take();
      else return name;
    }
  }

  integer(): number {
    const sign = this.skip('-') ? -1 : 1;
    const value = sign * Number(this.next.replace(/^0(?=\d)/, '0o'));
    if (!/^(?:\d+|0x\w+)$/i.test(this.next) || !(value <= INT32_MAX && value >= -INT32_MAX - 1))
      this.unexpected('a 32-bit integer');
    this.take();
    return value | 0;
  }

  isAtString(): boolean {
    return /^["']/.test(this.next);
  }

  string(): string {
    return this.isAtString() ? unquoted(this.literal()) : this.unexpected('a string');
  }

  /** Returns the value of an option in Protobuf's text format, because its type is not known yet. */
  literal(): string {
    let text = '';
    while (this.isAtString()) text += `${this.take()} `;
    if (text !== '') return text.trimEnd();
    if (this.next !== '{') {
      const sign = !this.skip('+') && this.skip('-') ? '-' : '';
      return /^\.?\w/.test(this.next) ? sign + this.take() : this.unexpected('a value');
    }
    for (let depth = 0; ;) {
      const token = this.take() || this.unexpected("'}'");
      if ('{<'.includes(token) && ++depth > SCHEMA_DEPTH_MAX) this.fail(TOO_DEEP);
      if ('}>'.includes(token) && --depth === 0) return token === '}' ? `${text}}` : this.fail("'>' cannot close '{'");
      text += '-./['.includes(token) || './]:'.includes(this.next) ? token : `${token} `;
    }
  }
}
