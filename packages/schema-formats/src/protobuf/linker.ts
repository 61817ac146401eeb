import {
  clearField,
  create,
  createFileRegistry,
  type DescFile,
  fromBinary,
  isMessage,
  type Registry,
} from '@bufbuild/protobuf';
import * as wkt from '@bufbuild/protobuf/wkt';
import { getOrCreate } from '@moldau/core';
import { invalid, SCHEMA_DEPTH_MAX, type SchemaSource } from '../shapes.ts';
import { BUILT_IN_FILES, CONFLUENT_META, WELL_KNOWN_FILES } from './built-in-files.ts';
import { type Element, elementsOf, explained, has, jsonNameOf, NO_EDITIONS, qualified, Type } from './descriptors.ts';
import { defaultLiteralOf, defaultValueOf } from './literals.ts';
import { interpretOptions, optionNameOf } from './options.ts';
import { TextParser } from './text-parser.ts';

export interface LinkedFile {
  readonly file: DescFile;
  readonly registry: Registry;
  /** Mistakes that only an imported schema may have. */
  readonly mistakes: readonly string[];
}

/** Text has no file name, so a descriptor's own name cannot be part of the schema. Clients name a file by its reference. */
const FILE_NAME = 'default';
const PACKAGE_PART = /^[\w-]+$/;

const isField = (proto: unknown) => isMessage(proto, wkt.FieldDescriptorProtoSchema);
const isEnum = (proto: unknown) => isMessage(proto, wkt.EnumDescriptorProtoSchema);
const isMessageType = (proto: unknown) => isMessage(proto, wkt.DescriptorProtoSchema);
const isType = (proto: unknown) => isMessageType(proto) || isEnum(proto);
const isExtension = (proto: unknown) => isField(proto) && proto.extendee !== '';
/** Confluent's options also apply inside a package such as `io.confluent`, which would hide them. */
const metaName = (name: string) => (name.startsWith('confluent.') ? name : '');

export function isText(schema: string): boolean {
  return [';', '{', '"'].some((sign) => schema.includes(sign)) || schema.trimStart().startsWith('/');
}

/** Loads one schema with its imports, and resolves the names in them. */
export class Linker {
  readonly #references: ReadonlyMap<string, string>;
  /** Each file comes after its imports. */
  readonly #files = new Map<string, wkt.FileDescriptorProto>();
  /** By full name. A package has no `proto`, and may be declared in several files. */
  readonly #symbols = new Map<string, { proto: Element['proto'] | undefined; paths: Set<string> }>();
  readonly #mistakes: string[] = [];

  constructor(dependencies: SchemaSource['dependencies']) {
    this.#references = new Map(dependencies.map(({ name, schema }) => [name, schema]));
  }

  link(schema: string): LinkedFile {
    const file = this.#load(FILE_NAME, schema, []);
    const custom = elementsOf(file).filter(
      ({ proto }) => proto.options?.uninterpretedOption[0] ?? proto.options?.$unknown,
    );
    // Confluent's registry accepts its own options without their import.
    const isMeta = (proto: unknown) => isField(proto) && isExtension(proto) && proto.number === CONFLUENT_META.number;
    if (custom.length > 0 && !this.#symbols.values().some(({ proto }) => isMeta(proto)))
      this.#import(CONFLUENT_META.path, []);
    const registry = createFileRegistry(create(wkt.FileDescriptorSetSchema, { file: [...this.#files.values()] }));
    const visible = this.#visibleFrom(file).add(CONFLUENT_META.path);
    for (const element of custom) {
      const find = (name: string) =>
        registry.getExtension(this.#find(name, element.scope, isExtension, visible) ?? metaName(name));
      interpretOptions(element, { registry, find });
      for (const option of element.proto.options!.uninterpretedOption)
        this.#mistakes.push(`${element.name || 'the file'} has the unknown option ${optionNameOf(option)}`);
    }
    return { file: registry.getFile(FILE_NAME)!, registry, mistakes: this.#mistakes };
  }

  #import(path: string, importers: readonly string[]): void {
    if (this.#files.has(path)) return;
    if (importers.includes(path)) invalid(`the imports of ${path} are cyclic`);
    if (importers.length > SCHEMA_DEPTH_MAX) invalid(`the imports are more than ${SCHEMA_DEPTH_MAX} levels deep`);
    const known = WELL_KNOWN_FILES.get(path);
    if (known) return void this.#declare(known, importers);
    const schema = this.#references.get(path) ?? BUILT_IN_FILES.get(path);
    if (schema === undefined) invalid(`the import "${path}" is missing: add a reference with that name`);
    this.#load(path, schema, importers);
  }

  #load(path: string, schema: string, importers: readonly string[]): wkt.FileDescriptorProto {
    const inFile = <Result>(step: () => Result) => (path === FILE_NAME ? step() : explained(`in ${path}`, step));
    const wasText = isText(schema);
    const file = inFile(() => withKnownSyntax(wasText ? this.#parse(path, schema) : decodeFile(schema)));
    file.name = path;
    const elements = this.#declare(file, importers);
    const visible = this.#visibleFrom(file);
    for (const element of elements) inFile(() => this.#complete(element, visible, wasText));
    return file;
  }

  #parse(path: string, text: string): wkt.FileDescriptorProto {
    const parser = new TextParser(text);
    const file = parser.parse();
    if (path === FILE_NAME && parser.mistake !== undefined) this.#mistakes.push(parser.mistake);
    return file;
  }

  #declare(file: wkt.FileDescriptorProto, importers: readonly string[]): Element[] {
    for (const path of file.dependency) this.#import(path, [...importers, file.name]);
    this.#files.set(file.name, file);
    const define = (scope: string, name: string, proto?: Element['proto']) => {
      const full = qualified(scope, name);
      if (!(proto ? /^[a-z_]\w*$/i : PACKAGE_PART).test(name) || name === '__proto__')
        invalid(`the name ${JSON.stringify(name)} is not allowed`);
      const symbol = getOrCreate(this.#symbols, full, () => ({ proto, paths: new Set<string>() }));
      if (symbol.proto !== proto) invalid(`${full} is defined twice`);
      symbol.paths.add(file.name);
      return full;
    };
    if (file.package !== '') file.package.split('.').reduce((scope, name) => define(scope, name), '');
    const elements = elementsOf(file);
    for (const { scope, proto } of elements.slice(1)) if (proto.name !== undefined) define(scope, proto.name, proto);
    return elements;
  }

  #visibleFrom(file: wkt.FileDescriptorProto): Set<string> {
    const paths = new Set([file.name, ...file.dependency]);
    for (const path of paths) {
      const { dependency, publicDependency } = this.#files.get(path)!;
      for (const index of publicDependency) paths.add(dependency[index] ?? invalid('a public import has no path'));
    }
    return paths;
  }

  /** The innermost scope that defines the first part of a name must define all of it. */
  #find(name: string, scope: string, fits: (proto: unknown) => boolean, visible: Set<string>): string | undefined {
    const get = (full: string) => {
      const symbol = this.#symbols.get(full);
      return symbol?.paths.isDisjointFrom(visible) ? undefined : symbol;
    };
    const exactly = (full: string) => (fits(get(full)?.proto) ? full : undefined);
    if (name.startsWith('.')) return exactly(name.slice(1));
    const first = name.split('.', 1)[0]!;
    for (let outer = scope; outer !== ''; outer = outer.slice(0, Math.max(0, outer.lastIndexOf('.')))) {
      const symbol = get(`${outer}.${first}`);
      if (symbol && (first === name ? fits(symbol.proto) : !symbol.proto || isType(symbol.proto)))
        return exactly(`${outer}.${name}`);
    }
    return exactly(name);
  }

  /** Fills in what a compiler would, so that all spellings of a file have one descriptor. */
  #complete(element: Element, visible: Set<string>, wasText: boolean): void {
    const { proto, scope, name } = element;
    const resolve = (type: string, fits: (proto: unknown) => boolean = isMessageType) => {
      const found = this.#find(type, scope, fits, visible);
      if (found !== undefined) return `.${found}`;
      if (visible.has(FILE_NAME)) this.#mistakes.push(`${name} uses ${type} without importing its file`);
      const indirect = this.#find(type, scope, fits, new Set(this.#files.keys()));
      return `.${indirect ?? invalid(`${name} has the unknown type ${type.slice(0, 200)}`)}`;
    };
    interpretOptions(element);
    if (isMessageType(proto)) addSyntheticOneofs(proto);
    if (isMessage(proto, wkt.MethodDescriptorProtoSchema))
      [proto.inputType, proto.outputType] = [resolve(proto.inputType), resolve(proto.outputType)];
    if (!isField(proto)) return;
    if (proto.extendee !== '') proto.extendee = resolve(proto.extendee);
    if (proto.typeName !== '') {
      proto.typeName = resolve(proto.typeName, isType);
      if (isEnum(this.#symbols.get(proto.typeName.slice(1))!.proto)) proto.type = Type.ENUM;
      else if (proto.type !== Type.GROUP) proto.type = Type.MESSAGE;
    } else if (!has(proto, 'type')) invalid(`${name} has no type`);
    if (!has(proto, 'jsonName')) proto.jsonName = jsonNameOf(proto.name);
    if (!has(proto, 'defaultValue')) return;
    const literal = wasText ? proto.defaultValue : defaultLiteralOf(proto);
    proto.defaultValue = explained(`the default of ${name} is invalid`, () => defaultValueOf(proto.type, literal));
  }
}

export function decodeFile(schema: string): wkt.FileDescriptorProto {
  const base64 = schema.replace(/\s/g, '').replace(/==?$/, '');
  if (base64 === '') invalid('the schema is empty');
  if (/[^\w+/-]/.test(base64) || base64.length % 4 === 1)
    invalid('the schema is neither a .proto file nor valid base64');
  const file = explained('the schema is neither a .proto file nor a FileDescriptorProto in base64', () =>
    fromBinary(wkt.FileDescriptorProtoSchema, Buffer.from(base64, 'base64'), { recursionLimit: 2 * SCHEMA_DEPTH_MAX }),
  );
  file.sourceCodeInfo = undefined;
  return file;
}

function withKnownSyntax(file: wkt.FileDescriptorProto): wkt.FileDescriptorProto {
  if (file.syntax === 'editions') invalid(NO_EDITIONS);
  if (file.syntax === 'proto2') clearField(file, wkt.FileDescriptorProtoSchema.field.syntax);
  return ['', 'proto3'].includes(file.syntax) ? file : invalid(`the syntax "${file.syntax.slice(0, 50)}" is unknown`);
}

/** A descriptor gives each `optional` field of proto3 a oneof of its own, after the declared ones. */
function addSyntheticOneofs(message: wkt.DescriptorProto): void {
  const optional = message.field.filter((field) => field.proto3Optional);
  if (optional.length === 0) return;
  const given = new Set(optional.filter((field) => has(field, 'oneofIndex')).map((field) => field.oneofIndex));
  while (given.has(message.oneofDecl.length - 1)) message.oneofDecl.pop();
  const names = new Set([...message.field, ...message.oneofDecl].map(({ name }) => name));
  for (const field of optional) {
    let name = field.name.replace(/^_?/, '_');
    while (names.has(name)) name = `X${name}`;
    names.add(name);
    field.oneofIndex = message.oneofDecl.push(create(wkt.OneofDescriptorProtoSchema, { name })) - 1;
  }
}
