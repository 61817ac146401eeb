// Compiles a schema struct into a reader and a writer for one version. The reader creates objects of one fixed shape.
// Generated source code is two to four times as fast as composed closures: a Metadata response with 1,000 partitions is
// read in 0.3 ms instead of 0.8 ms, and an empty Fetch request in 0.25 µs instead of 0.9 µs.
import { pushAll } from '@moldau/core';
import { encodingsOf } from './encoded-once.ts';
import type { MessageReader } from './message-reader.ts';
import { MessageWriter } from './message-writer.ts';
import { defaultOf, type Field, type Fields, isIn, isNullableIn, type Kind } from './schema.ts';

export type Read = (reader: MessageReader) => unknown;
export type Write = (writer: MessageWriter, value: unknown) => void;
/**
 * A writer that returns a generator, which yields now and then within arrays of structs. For a message without such an
 * array, it writes everything at once and returns undefined.
 */
export type WriteInSteps = (writer: MessageWriter, value: unknown) => Iterable<undefined> | undefined;

export function compileReader(fields: Fields, version: number, flexible: boolean): Read {
  const source = new ReaderSource(version, flexible);
  return source.link(source.struct(fields)) as Read;
}

export function compileWriter(fields: Fields, version: number, flexible: boolean): Write {
  const source = new WriterSource(version, flexible);
  return source.link(source.struct(fields)) as Write;
}

/**
 * Compiles a writer that yields, so that a large message does not block the event loop. It is slower for small ones.
 */
export function compileStepwiseWriter(fields: Fields, version: number, flexible: boolean): WriteInSteps {
  const source = new StepwiseWriterSource(version, flexible);
  return source.link(source.struct(fields)) as WriteInSteps;
}

/** Collects the generated functions of one version and gives each a unique name. */
class Source {
  protected readonly version: number;
  protected readonly flexible: boolean;
  readonly #functions: string[] = [];

  constructor(version: number, flexible: boolean) {
    this.version = version;
    this.flexible = flexible;
  }

  /** The name of the next function that is defined. */
  protected get nextName(): string {
    return `f${this.#functions.length}`;
  }

  /** Adds a function and returns its name. */
  protected define(parameters: string, lines: readonly string[], keyword = 'function'): string {
    const name = this.nextName;
    this.#functions.push(`${keyword} ${name}(${parameters}) {\n${lines.join('\n')}\n}`);
    return name;
  }

  link(main: string): unknown {
    const body = `'use strict';\n${this.#functions.join('\n')}\nreturn ${main};`;
    // The source is generated only from this package's schemas. It never contains data from the network.
    return new Function('MessageWriter', 'noBytes', 'encodingsOf', body)(MessageWriter, Buffer.alloc(0), encodingsOf);
  }
}

class ReaderSource extends Source {
  struct(fields: Fields): string {
    const lines: string[] = [];
    const tagged: string[] = [];
    for (const [name, field] of Object.entries(fields)) {
      const { tag } = field.options;
      const here = isIn(field, this.version);
      if (here && tag === undefined) lines.push(`const $${name} = ${this.#value(field)};`);
      else lines.push(`let $${name} = ${literal(defaultOf(field))};`);
      if (here && tag !== undefined) tagged.push(`case ${tag}: $${name} = ${this.#value(field)}; break;`);
    }
    if (this.flexible) lines.push(tagged.length === 0 ? 'r.skipTags();' : readTags(tagged));
    const shape = Object.keys(fields).map((name) => `${name}: $${name}`);
    return this.define('r', [...lines, `return { ${shape.join(', ')} };`]);
  }

  #value(field: Field): string {
    const nullable = isNullableIn(field, this.version);
    const length = (classic: string) => (this.flexible ? 'r.compactLength()' : `r.${classic}()`);
    switch (field.kind) {
      case 'string':
        return `r.${nullable ? 'nullableText' : 'text'}(${length('int16')})`;
      case 'bytes':
      case 'records':
        return `r.${nullable ? 'nullableBytes' : 'bytes'}(${length('int32')})`;
      case 'array':
        return `${this.#array(field.item!, length('int32'), nullable)}(r)`;
      case 'struct': {
        const read = `${this.struct(field.fields!)}(r)`;
        return nullable ? `(r.int8() < 0 ? null : ${read})` : read;
      }
      default:
        return `r.${field.kind}()`;
    }
  }

  #array(item: Field, length: string, nullable: boolean): string {
    const heavy = !light.has(item.kind);
    const bytesMin = smallest(item, this.version, this.flexible);
    return this.define('r', [
      `const count = ${length};`,
      nullable ? 'if (count === -1) return null;' : '',
      `r.expectItems(count, ${bytesMin}, ${heavy});`,
      'const items = new Array(count);', // The first `push` would allocate 17 slots, and most arrays have one item.
      `for (let i = 0; i < count; i++) items[i] = ${this.#value(item)};`,
      'return items;',
    ]);
  }
}

/** Array items that take little more memory when decoded than on the wire. */
const light: ReadonlySet<Kind> = new Set<Kind>(['int32', 'int64', 'float64', 'uuid']);

function readTags(cases: readonly string[]): string {
  return `for (let left = r.tagCount(); left > 0; left--) {
    const tag = r.unsignedVarint();
    const end = r.tagEnd();
    switch (tag) { ${cases.join(' ')} default: r.position = end; }
    if (r.position !== end) r.fail('tagged field ' + tag + ' does not match its declared size');
  }`;
}

/** The minimum encoded size of an item, used to check an array's length against the remaining bytes. */
function smallest(field: Field, version: number, flexible: boolean): number {
  switch (field.kind) {
    case 'string':
      return flexible ? 1 : 2;
    case 'bytes':
    case 'records':
    case 'array':
      return flexible ? 1 : 4;
    case 'struct': {
      const present = Object.values(field.fields!).filter((f) => isIn(f, version) && f.options.tag === undefined);
      const sum = present.reduce((total, f) => total + smallest(f, version, flexible), flexible ? 1 : 0);
      return Math.max(sum, 1);
    }
    default:
      return fixedBytes[field.kind];
  }
}

const fixedBytes = {
  bool: 1,
  int8: 1,
  int16: 2,
  uint16: 2,
  int32: 4,
  int64: 8,
  float64: 8,
  uuid: 16,
} as const satisfies {
  [K in Kind]?: number;
};

class WriterSource extends Source {
  struct(fields: Fields): string {
    const lines: string[] = [];
    const tagged: [tag: number, source: string][] = [];
    for (const [name, field] of Object.entries(fields)) {
      const { tag, ignorable } = field.options;
      const optional =
        'default' in field.options || tag !== undefined || 'from' in field.options || 'to' in field.options;
      const value = `$${name}`;
      if (isIn(field, this.version)) {
        const fallback = optional ? ` === undefined ? ${literal(defaultOf(field))} : v.${name}` : '';
        lines.push(`const ${value} = v.${name}${fallback};`);
        if (tag === undefined) lines.push(this.#write(field, name, value, 'w'));
        else tagged.push([tag, this.#tagged(field, name, value)]);
      } else if (!ignorable && tag === undefined) {
        const matters = `v.${name} !== undefined && !(${isDefault(field, `v.${name}`)})`;
        lines.push(`if (${matters}) w.cannotCarry('${name}', ${this.version});`);
      }
    }
    if (this.flexible) pushAll(lines, writeTags(tagged));
    return this.define('w, v', lines);
  }

  /** Generates code that adds the field to `tags` unless it has its default value. */
  #tagged(field: Field, name: string, value: string): string {
    const write = this.#write(field, name, value, 't');
    return `if (!(${isDefault(field, value)})) { const t = new MessageWriter(64); ${write} (tags ??= []).push([${field.options.tag}, t]); }`;
  }

  #write(field: Field, name: string, value: string, w: string): string {
    const nullable = isNullableIn(field, this.version);
    const guard =
      field.options.nullableFrom !== undefined && !nullable
        ? `if (${value} === null) w.cannotCarry('${name}', ${this.version});`
        : '';
    return guard + this.#writeValue(field, value, w, nullable);
  }

  #writeValue(field: Field, value: string, w: string, nullable: boolean): string {
    switch (field.kind) {
      case 'string':
        return `${w}.${this.flexible ? 'compactString' : 'string'}(${value});`;
      case 'bytes':
        return `${w}.${this.flexible ? 'compactBytes' : 'bytesField'}(${value});`;
      case 'records':
        return `${w}.${this.flexible ? 'compactRecords' : 'records'}(${value});`;
      case 'array':
        return `${this.call(this.#array(field.item!))}(${w}, ${value});`;
      case 'struct': {
        const write = `${this.call(this.struct(field.fields!))}(${w}, ${value});`;
        return nullable ? `if (${value} === null) ${w}.int8(-1); else { ${w}.int8(1); ${write} }` : write;
      }
      default:
        return `${w}.${field.kind}(${value});`;
    }
  }

  #array(item: Field): string {
    const count = (length: string) => (this.flexible ? `w.unsignedVarint(${length} + 1);` : `w.int32(${length});`);
    const write = this.#writeValue(item, 'item', 'w', false);
    return this.define('w, items', [
      `if (items === null) { ${count('-1')} return; }`,
      count('items.length'),
      ...this.loop(item, write),
    ]);
  }

  /** Generates the expression that calls a generated function. */
  protected call(name: string): string {
    return name;
  }

  /** Generates the code that ends an array's function. It runs `write` for each `item`. */
  protected loop(_item: Field, write: string): string[] {
    return [`for (let i = 0; i < items.length; i++) { const item = items[i]; ${write} }`];
  }
}

/** Like WriterSource, but every function that writes an array of structs, or calls one that does, is a generator. */
class StepwiseWriterSource extends WriterSource {
  readonly #generators = new Set<string>();

  protected override define(parameters: string, lines: readonly string[]): string {
    const isGenerator = lines.some((line) => line.includes('yield'));
    const name = super.define(parameters, lines, isGenerator ? 'function*' : 'function');
    if (isGenerator) this.#generators.add(name);
    return name;
  }

  protected override call(name: string): string {
    return this.#generators.has(name) ? `yield* ${name}` : name;
  }

  protected override loop(item: Field, write: string): string[] {
    if (item.kind !== 'struct') return super.loop(item, write);
    return [
      'const encodings = encodingsOf(items);',
      `if (encodings?.has(${this.nextName})) return w.bytes(encodings.get(${this.nextName}));`,
      'const start = encodings && w.finish().length;',
      ...super.loop(item, `${write} if (w.isStepDone()) yield;`),
      `encodings?.set(${this.nextName}, new Uint8Array(w.finish().subarray(start)));`,
    ];
  }
}

function writeTags(tagged: readonly [tag: number, source: string][]): string[] {
  if (tagged.length === 0) return ['w.unsignedVarint(0);'];
  const inOrder = tagged.toSorted(([a], [b]) => a - b);
  return [
    'let tags;',
    ...inOrder.map(([, source]) => source),
    'w.unsignedVarint(tags === undefined ? 0 : tags.length);',
    'if (tags !== undefined) for (const [tag, t] of tags) w.tagged(tag, t);',
  ];
}

/** Generates an expression that is true if `value` is the field's default. */
function isDefault(field: Field, value: string): string {
  const standard = defaultOf(field);
  if (standard === null) return `${value} === null`;
  if (field.kind === 'struct') {
    const parts = Object.entries(field.fields!).map(
      ([name, inner]) => `(${value}.${name} === undefined || ${isDefault(inner, `${value}.${name}`)})`,
    );
    return `${value} !== null && ${parts.join(' && ')}`;
  }
  const sized = field.kind === 'array' || field.kind === 'bytes' || field.kind === 'records';
  return sized ? `${value} !== null && ${value}.length === 0` : `${value} === ${literal(standard)}`;
}

function literal(value: unknown): string {
  return Buffer.isBuffer(value) ? 'noBytes' : JSON.stringify(value);
}
