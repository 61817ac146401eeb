import { SeededRandom } from '@moldau/test-kit';

const SCALARS = ['int32', 'uint64', 'sint32', 'fixed64', 'bool', 'double', 'float', 'string', 'bytes'];
const IMPORTS = {
  'google/protobuf/timestamp.proto': 'google.protobuf.Timestamp',
  'google/protobuf/duration.proto': 'google.protobuf.Duration',
};
const FILE_OPTIONS = [
  'java_package = "a.b"',
  'go_package = "a/b"',
  'java_multiple_files = true',
  'optimize_for = SPEED',
];
const DEFAULTS: Readonly<Record<string, string>> = { int32: '-7', bool: 'true', double: '1.5', string: '"a b"' };

/** Returns a valid file whose statements are in random order. Its first message is `M1`. */
export function randomProto(seed: number): string {
  return new RandomProto(seed).file(`p${seed}`);
}

class RandomProto {
  readonly #random: SeededRandom;
  readonly #isProto3: boolean;
  /** The full names of the types that a field may have. */
  readonly #types: string[] = [];
  #names = 0;

  constructor(seed: number) {
    this.#random = new SeededRandom(seed);
    this.#isProto3 = !this.#random.oneIn(4);
  }

  file(name: string): string {
    const imports = this.#shuffled(Object.entries(IMPORTS)).slice(this.#random.integer(3));
    for (const [, type] of imports) this.#types.push(type);
    const first = this.#message(name, 0);
    const others = [
      ...this.#several(2, () => this.#message(name, 0)),
      ...this.#several(1, () => this.#enum(name)),
      ...FILE_OPTIONS.filter(() => this.#random.oneIn(4)).map((option) => `option ${option};`),
      ...(this.#random.oneIn(8) ? ['service S { rpc Get(M1) returns (stream M1); }'] : []),
    ];
    const head = [`syntax = "proto${this.#isProto3 ? 3 : 2}";`, `package ${name};`];
    return [...head, ...imports.map(([path]) => `import "${path}";`), first, ...this.#shuffled(others)].join('\n');
  }

  #message(scope: string, depth: number): string {
    const name = this.#name('M');
    const numbers = this.#shuffled(Array.from({ length: 20 }, (_, index) => index + 1));
    const oneof = () => [0, ...this.#several(1, () => 0)].map(() => this.#field('', numbers)).join('\n');
    const statements = [
      ...this.#several(depth < 2 ? 2 - depth : 0, () => this.#message(`${scope}.${name}`, depth + 1)),
      ...this.#several(1, () => this.#enum(`${scope}.${name}`)),
      ...this.#several(3, () => this.#field(this.#label(), numbers)),
      ...this.#several(2, () => `oneof ${this.#name('o')} {\n${oneof()}\n}`),
      ...this.#several(2, () => `map<string, ${this.#type()}> ${this.#name('a_map')} = ${numbers.pop()};`),
      ...['reserved 40 to 45, 30;', 'reserved "old", "gone";', 'option deprecated = true;', '// A comment'].filter(() =>
        this.#random.oneIn(6),
      ),
    ];
    this.#types.push(`${scope}.${name}`);
    return `message ${name} {\n${this.#shuffled(statements).join('\n')}\n}`;
  }

  #enum(scope: string): string {
    const name = this.#name('E');
    const numbers = [0, ...this.#shuffled([1, 2, 5]).slice(this.#random.integer(3))];
    this.#types.push(`${scope}.${name}`);
    return `enum ${name} { ${numbers.map((number) => `${name}_${number} = ${number};`).join(' ')} }`;
  }

  #field(label: string, numbers: number[]): string {
    const [type, name] = [this.#type(), this.#name('a_field')];
    const options = [
      'deprecated = true',
      `json_name = "j${name}"`,
      ...(label === 'repeated' && /int|bool/.test(type) ? ['packed = false'] : []),
      ...(label === 'optional' && !this.#isProto3 && type in DEFAULTS ? [`default = ${DEFAULTS[type]}`] : []),
    ].filter(() => this.#random.oneIn(8));
    const brackets = options.length === 0 ? '' : ` [${this.#shuffled(options).join(', ')}]`;
    return `${label} ${type} ${name} = ${numbers.pop()}${brackets};`;
  }

  #label(): string {
    return this.#pick(['optional', 'repeated', this.#isProto3 ? '' : 'required']);
  }

  #type(): string {
    return this.#pick(this.#types.length > 0 && this.#random.oneIn(2) ? this.#types : SCALARS);
  }

  #name(prefix: string): string {
    return prefix + ++this.#names;
  }

  #several<Item>(max: number, make: () => Item): Item[] {
    return Array.from({ length: this.#random.integer(max + 1) }, make);
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[this.#random.integer(items.length)]!;
  }

  #shuffled<Item>(items: readonly Item[]): Item[] {
    const ranked = items.map((item) => ({ item, rank: this.#random.next() }));
    return ranked.sort((one, other) => one.rank - other.rank).map(({ item }) => item);
  }
}
