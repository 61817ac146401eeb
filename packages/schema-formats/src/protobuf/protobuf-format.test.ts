import { clearField } from '@bufbuild/protobuf';
import { FieldDescriptorProtoSchema, type FileDescriptorProto } from '@bufbuild/protobuf/wkt';
import { describe, expect, test } from 'vitest';
import { type ComparisonRules, describeDifference, InvalidSchemaError, SCHEMA_BYTES_MAX } from '../shapes.ts';
import { decodeDescriptor, encodeDescriptor } from '../testing/protobuf-descriptors.ts';
import { BUILT_IN_FILES, WELL_KNOWN_FILES } from './built-in-files.ts';
import { protobufFormat } from './protobuf-format.ts';

const P3 = 'syntax = "proto3";';
const m2 = (body: string) => `message M { ${body} }`;
const m3 = (body: string) => P3 + m2(body);
const nested = (depth: number) => 'message M {'.repeat(depth) + '}'.repeat(depth);
const forms = (schema: string) => protobufFormat.formsOf(parse(schema));

function parse(schema: string, files: Record<string, string> = {}) {
  const dependencies = Object.entries(files).map(([name, text]) => ({ name, schema: text }));
  return protobufFormat.parse({ schemaType: 'PROTOBUF', schema, dependencies });
}

function edited(text: string, edit: (file: FileDescriptorProto) => unknown): string {
  const file = decodeDescriptor(forms(text).serialized!);
  edit(file);
  return encodeDescriptor(file);
}

describe('identity', () => {
  test('ignores the file name, default JSON names, relative type names and the names of synthetic oneofs', () => {
    const text = m3('optional E an_enum = 1; enum E { A = 0; }');
    const descriptor = edited(text, (file) => {
      const { field, oneofDecl } = file.messageType[0]!;
      [file.name, field[0]!.typeName, oneofDecl[0]!.name] = ['m.proto', 'E', 'other'];
      for (const name of ['jsonName', 'type'] as const) clearField(field[0]!, FieldDescriptorProtoSchema.field[name]);
    });
    expect(forms(descriptor)).toEqual(forms(text));
  });

  test('ignores the order of imports only when normalized', () => {
    const imports = ['import "google/type/date.proto";', 'import "google/type/money.proto";'];
    const [a, b] = [forms(imports.join('')), forms(imports.toReversed().join(''))];
    expect([a.canonical === b.canonical, a.normalized === b.normalized]).toEqual([false, true]);
  });

  test('keeps the order of nested types, even if no compiler would produce it', () => {
    const text = m3('map<int32, M> b = 1; message Z {} map<int32, M> a = 2;');
    const order = (schema: string) =>
      parse(forms(schema).normalized).file.proto.messageType[0]!.nestedType.map(({ name }) => name);
    expect(order(text)).toEqual(['BEntry', 'Z', 'AEntry']);
    expect(order(edited(text, (file) => file.messageType[0]!.nestedType.reverse()))).toEqual(['AEntry', 'Z', 'BEntry']);
  });

  test.each([
    ['tags: "PII"', m3('string a = 1 [(confluent.field_meta).tags = "PII"];')],
    ['key: "a"', m3('option (confluent.message_meta) = { params: [{ key: "b" }, { key: "a" }] };')],
    ['(lost).a = { b: 1 }', m3('option (lost).a = {b:1};')],
    ['default = 1e-7', m2('optional float a = 1 [default = 1.00000001e-07];')],
    ['key: "__proto__"', 'package io.confluent; option (confluent.file_meta).params = { key: "__proto__" };'],
    ['(.confluent.file_meta)', 'package io.confluent; option (confluent.file_meta).doc = "a";'],
    ['message M', nested(100)],
  ])('keeps %s in text and descriptor', (part, text) => {
    const { canonical, serialized } = forms(text);
    expect(canonical).toContain(part);
    expect([forms(canonical).canonical, forms(serialized!).canonical]).toEqual([canonical, canonical]);
  });

  test('all built-in files can be imported together', () => {
    const paths = [...BUILT_IN_FILES.keys(), ...WELL_KNOWN_FILES.keys()];
    const parsed = parse(P3 + paths.map((path) => `import "${path}";`).join('') + m2('google.type.Money m = 1;'));
    protobufFormat.validate(parsed);
    const { fields } = parsed.file.messages[0]!.fields[0]!.message!;
    expect(fields.map(({ name, number }) => name + number)).toEqual(['currency_code1', 'units2', 'nanos3']);
  });
});

describe('bad input', () => {
  const meta = (options: string) => m3(`int32 a = 1 [${options.replaceAll('@', '(confluent.field_meta)')}];`);
  const unknown = { $unknown: [{ no: 7777, wireType: 0, data: Uint8Array.of(1) }] };
  test.each([
    ['is empty', ' '],
    ['nor valid base64', 'Cg$='],
    ['nor a FileDescriptorProto', 'CgVh'],
    ['editions are not supported', 'edition = "2023";'],
    ['editions are not supported', edited(P3, (file) => Object.assign(file, { syntax: 'editions' }))],
    ['unknown field 7777', edited(P3, (file) => Object.assign(file, unknown))],
    [
      'field 7777 of google.protobuf.FileOptions',
      edited('option go_package = "a";', (file) => Object.assign(file.options!, unknown)),
    ],
    ['no .proto file can express', edited(P3, (file) => file.weakDependency.push(3))],
    ['more than 100 levels', nested(101)],
    ['more than 100 levels', `option (a) = ${'{ a '.repeat(5000)}`],
    ['larger than', P3 + ' '.repeat(SCHEMA_BYTES_MAX)],
    ['longer than 1024', `package ${'a'.repeat(2000)};`],
    ['__proto__', m3('int32 __proto__ = 1;')],
    ['"lost.proto" is missing', 'import "lost.proto";'],
    ['cyclic', 'import "self.proto";'],
    ['a and b share the number 1', m3('int32 a = 1; int32 b = 1;')],
    ['must be from 1', m3('int32 a = 0;')],
    ['M.a is defined twice', m3('int32 a = 1; int32 a = 2;')],
    ['M.a has the unknown type toString', m3('toString a = 1;')],
    ["line 2: expected ';', but found '}'", m3('\nint32 a = 1')],
    ['a comment is not closed', `${P3} /* a`],
    ['the default of M.a is invalid', m2('optional uint32 a = 1 [default = -1];')],
    ['an option of M.a is invalid', meta('@ = { doc: "a" }, @.doc = "b"')],
  ])('is rejected: %s', (cause, schema) => {
    const attempt = () => parse(schema, { 'self.proto': 'import "self.proto";' });
    expect(attempt).toThrow(InvalidSchemaError);
    expect(attempt).toThrow(cause);
  });

  test.each([
    ['unknown option (lost)', m3('option (lost) = 1;')],
    ['without importing', `${P3} import "google/type/color.proto"; ${m2('google.protobuf.BoolValue a = 1;')}`],
    ['share the number 2', m3('reserved 1 to 3; int32 a = 2;')],
    ['reserved name a', m3('reserved "a"; int32 a = 2;')],
    ['share the JSON name aB', m3('int32 a_b = 1; int32 aB = 2;')],
    ['either names or numbers', m3('reserved 1, "a";')],
    ['is required', m3('required int32 a = 1;')],
    ['must be 0', m3('enum E { A = 1; }')],
    ['is not a value', m2('enum E { A = 1; } optional E e = 1 [default = B];')],
    ['no free extension number', m2('extend M { optional int32 a = 1; }')],
  ])('can be imported but not registered: %s', (cause, schema) => {
    const parsed = parse(schema);
    expect(() => protobufFormat.validate(parsed)).toThrow(cause);
  });
});

describe('compatibility', () => {
  /** The registry's directions are lowercase, and those of `moldau schemas check` are uppercase. */
  const RULES: Record<string, ComparisonRules> = {
    b: { direction: 'backward', policy: 'LENIENT' },
    f: { direction: 'forward', policy: 'LENIENT' },
    B: { direction: 'backward', policy: 'CONSUMERS' },
    F: { direction: 'forward', policy: 'CONSUMERS' },
  };
  const [a, b] = ['int32 a = 1;', 'int32 b = 2;'];
  const twins = 'message A {} message B {}';
  const extended = (field: string) => m2(`extensions 10 to 20; extend M { optional ${field}; }`);
  test.each([
    ['', '', m3(`${a} M m = 3;`), m3(`${b} M renamed = 3;`)],
    ['', '', m3(a + b), m3(`optional ${a} oneof o { ${b} }`)],
    ['', '', m3('enum E { A = 0; } E e = 1;'), m3('enum E { A = 0; B = 1; } E e = 1;')],
    ['M.a changed its type from int32 to string', 'bfBF', m3(a), m3('string a = 1;')],
    ['M.a changed its type from int32 to int64', 'F', m3(a), m3('int64 a = 1;')],
    ['M.a changed its type from bytes to string', 'B', m3('bytes a = 1;'), m3('string a = 1;')],
    ['M.a changed its type from int32 to repeated int32', 'bfF', m3(a), m3(`repeated ${a}`)],
    ['M.a changed its type from M.A to M.B', 'bf', m3(`${twins} A a = 1;`), m3(`${twins} B a = 1;`)],
    ['from map<bool, M> to map<string, M>', 'bfBF', m3('map<bool, M> a = 1;'), m3('map<string, M> a = 1;')],
    ['M.a changed its number from 1 to 2', 'BF', m3(a), m3('int32 a = 2;')],
    ['M.a is new and required', 'bfB', m2(''), m2(`required ${a}`)],
    ['M.a is no longer required', 'fF', m2(`required ${a}`), m2(`optional ${a}`)],
    ['M.o now allows only one of a and b', 'bB', m3(a + b), m3(`oneof o { ${a + b} }`)],
    ['M.b was added to the oneof o', 'fF', m3(`oneof o { ${a} }`), m3(`oneof o { ${a + b} }`)],
    ['M.b was removed from the oneof o', 'bB', m3(`oneof o { ${a + b} }`), m3(`oneof renamed { ${a} }`)],
    ['', '', m3(`oneof o { ${a + b} }`), m3(`oneof renamed { ${a + b} }`)],
    [
      'M.E.B was added',
      'F',
      m2('enum E { A = 0; } optional E e = 1;'),
      m2('enum E { A = 0; B = 1; } optional E e = 1;'),
    ],
    ['M.e changed its type from int32 to sint32', 'BF', extended('int32 e = 10'), extended('sint32 e = 10')],
    ['M.e changed its number from 10 to 11', 'BF', extended('int32 e = 10'), extended('int32 e = 11')],
    ['', '', extended('int32 e = 10'), extended('int32 renamed = 10')],
    ['B was removed', 'bB', twins, 'message A {}'],
    ['B was added', 'f', 'message A {}', twins],
    ['A changed its message index from 0 to 1', 'BF', twins, 'message B {} message A {}'],
    ['the schema changed its package from a to b', 'bfBF', 'package a;', 'package b;'],
  ])('case %#: %s', (text, broken, older, newer) => {
    for (const [letter, rules] of Object.entries(RULES)) {
      const found = protobufFormat.compare(parse(older), parse(newer), rules).map(describeDifference).join();
      expect(found, letter).toEqual(broken.includes(letter) ? expect.stringContaining(text) : '');
    }
  });

  test('follows fields into imported files', () => {
    const using = (body: string) => parse(`${P3} import "m.proto"; message A { M m = 1; }`, { 'm.proto': m3(body) });
    expect(protobufFormat.compare(using(a), using('float a = 1;'), RULES.b!)).toEqual([
      { path: 'M.a', change: 'changed its type from int32 to float' },
    ]);
  });
});
