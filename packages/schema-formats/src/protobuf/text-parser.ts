// Parses the text of a .proto file into a descriptor. Clients send a file as text or as a descriptor, and both must get one id.
// protobufjs loses the order of declarations and custom options, so the registry parses and prints the text itself.
import { create } from '@bufbuild/protobuf';
import * as wkt from '@bufbuild/protobuf/wkt';
import { INT32_MAX, pushAll } from '@moldau/core';
import { SCHEMA_DEPTH_MAX } from '../shapes.ts';
import type { Options, WithOptions } from './descriptors.ts';
import {
  FIELD_NUMBER_MAX,
  has,
  Label,
  mapEntryNameOf,
  NO_EDITIONS,
  optionsTypeOf,
  TOO_DEEP,
  Type,
} from './descriptors.ts';
import { Tokens } from './tokens.ts';

type Field = wkt.FieldDescriptorProto;

const MAP_KEY = /^(?:[su]?int(?:32|64)|s?fixed(?:32|64)|bool|string)$/;

function fieldOfType(typeName: string): Field {
  const isKeyword = MAP_KEY.test(typeName) || ['double', 'float', 'bytes', 'group'].includes(typeName);
  const type = isKeyword ? { type: Type[typeName.toUpperCase() as keyof typeof Type] } : { typeName };
  return create(wkt.FieldDescriptorProtoSchema, { label: Label.OPTIONAL, ...type });
}

/** Turns a `.proto` file into a descriptor whose type names, defaults and options are still as the author wrote them. */
export class TextParser {
  /** A violation of the syntax that only an imported schema may have, because Karapace prints descriptors with it. */
  mistake: string | undefined;
  readonly #tokens: Tokens;
  readonly #file = create(wkt.FileDescriptorProtoSchema);
  #depth = 0;

  constructor(text: string) {
    this.#tokens = new Tokens(text);
  }

  parse(): wkt.FileDescriptorProto {
    const [tokens, file] = [this.#tokens, this.#file];
    if (tokens.next === 'edition') tokens.fail(NO_EDITIONS);
    if (tokens.skip('syntax')) {
      tokens.expect('=');
      file.syntax = tokens.string();
      tokens.expect(';');
    }
    while (tokens.next !== '') {
      if (tokens.skip(';') || this.#declaration(file, file.messageType) || this.#optionStatement(file)) continue;
      if (tokens.skip('service')) this.#service();
      else if (tokens.skip('import')) {
        if (tokens.skip('public')) file.publicDependency.push(file.dependency.length);
        else if (tokens.skip('weak')) file.weakDependency.push(file.dependency.length);
        file.dependency.push(tokens.string());
        tokens.expect(';');
      } else if (file.package === '' && tokens.skip('package')) {
        file.package = tokens.dottedName();
        tokens.expect(';');
      } else tokens.unexpected('a message, enum, service, import or option');
    }
    return file;
  }

  #block(owner: WithOptions | undefined, statement: () => void): void {
    this.#tokens.expect('{');
    while (!this.#tokens.skip('}')) {
      if (this.#tokens.next === '') this.#tokens.expect('}');
      if (!this.#tokens.skip(';') && !(owner && this.#optionStatement(owner))) statement();
    }
  }

  #list<Item>(item: () => Item): Item[] {
    const items = [item()];
    while (this.#tokens.skip(',')) items.push(item());
    return items;
  }

  #declaration(parent: wkt.FileDescriptorProto | wkt.DescriptorProto, messages: wkt.DescriptorProto[]): boolean {
    if (this.#tokens.skip('message')) messages.push(this.#message(this.#tokens.name()));
    else if (this.#tokens.skip('enum')) parent.enumType.push(this.#enum());
    else if (this.#tokens.skip('extend')) {
      const extendee = this.#tokens.dottedName();
      this.#block(undefined, () => parent.extension.push(this.#field(messages, { extendee })));
    } else return false;
    return true;
  }

  #message(name: string): wkt.DescriptorProto {
    const tokens = this.#tokens;
    const message = create(wkt.DescriptorProtoSchema, { name });
    if (++this.#depth > SCHEMA_DEPTH_MAX) tokens.fail(TOO_DEEP);
    this.#block(message, () => {
      if (this.#declaration(message, message.nestedType)) return;
      if (tokens.skip('oneof')) {
        const oneof = create(wkt.OneofDescriptorProtoSchema, { name: tokens.name() });
        const oneofIndex = message.oneofDecl.push(oneof) - 1;
        this.#block(oneof, () => message.field.push(this.#field(message.nestedType, { oneofIndex })));
      } else if (tokens.skip('reserved')) {
        const range = () => create(wkt.DescriptorProto_ReservedRangeSchema, this.#range(FIELD_NUMBER_MAX, 1));
        this.#reserved(message, range);
      } else if (tokens.skip('extensions')) {
        const ranges = this.#list(() =>
          create(wkt.DescriptorProto_ExtensionRangeSchema, this.#range(FIELD_NUMBER_MAX, 1)),
        );
        this.#brackets(() => this.#option(ranges[0]!));
        for (const range of ranges) range.options = ranges[0]!.options;
        pushAll(message.extensionRange, ranges);
        tokens.expect(';');
      } else message.field.push(this.#field(message.nestedType));
    });
    this.#depth--;
    return message;
  }

  /** The `end` of a message's range lies one beyond its last number, unlike that of an enum's. */
  #range(max: number, beyond: 0 | 1): { start: number; end: number } {
    const start = this.#tokens.integer();
    if (!this.#tokens.skip('to')) return { start, end: start + beyond };
    return { start, end: (this.#tokens.skip('max') ? max : this.#tokens.integer()) + beyond };
  }

  #reserved<Range>(owner: { reservedName: string[]; reservedRange: Range[] }, range: () => Range): void {
    const tokens = this.#tokens;
    const hasNames = tokens.isAtString();
    this.#list(() => {
      if (tokens.isAtString() !== hasNames) this.mistake ??= tokens.located("'reserved' takes either names or numbers");
      if (tokens.isAtString()) owner.reservedName.push(tokens.string());
      else owner.reservedRange.push(range());
    });
    tokens.expect(';');
  }

  /** A map or a group also adds its type to `messages`. */
  #field(messages: wkt.DescriptorProto[], place?: { oneofIndex: number } | { extendee: string }): Field {
    const tokens = this.#tokens;
    const label = (['OPTIONAL', 'REQUIRED', 'REPEATED'] as const).find((word) => tokens.skip(word.toLowerCase()));
    const field: Field = Object.assign(fieldOfType(tokens.dottedName()), place);
    const entryFields = field.typeName === 'map' && tokens.skip('<') && this.#mapEntryFields();
    const isProto3 = this.#file.syntax === 'proto3';
    if (entryFields && place) tokens.fail('a map cannot be an extension or part of a oneof');
    if (entryFields || has(field, 'oneofIndex')) {
      if (label) tokens.fail(`a map or a field of a oneof cannot be ${label.toLowerCase()}`);
    } else if (label) field.label = Label[label];
    else if (!isProto3) tokens.fail('without syntax = "proto3", a field must be optional, required or repeated');
    if (isProto3 && label === 'OPTIONAL') field.proto3Optional = true;
    field.name = tokens.name();
    tokens.expect('=');
    field.number = tokens.integer();
    this.#brackets(() => this.#fieldOption(field));
    if (entryFields) {
      const name = mapEntryNameOf(field.name);
      [field.label, field.typeName] = [Label.REPEATED, name];
      messages.push(create(wkt.DescriptorProtoSchema, { name, field: entryFields, options: { mapEntry: true } }));
    }
    if (field.type === Type.GROUP) {
      messages.push(this.#message(field.name));
      [field.typeName, field.name] = [field.name, field.name.toLowerCase()];
    } else tokens.expect(';');
    return field;
  }

  #mapEntryFields(): Field[] {
    if (!MAP_KEY.test(this.#tokens.next))
      this.#tokens.unexpected('an integer type, bool or string as the key of a map');
    return ['key', 'value'].map((name, index) => {
      const field = Object.assign(fieldOfType(this.#tokens.dottedName()), { name, number: index + 1 });
      this.#tokens.expect(index === 0 ? ',' : '>');
      return field;
    });
  }

  #enum(): wkt.EnumDescriptorProto {
    const tokens = this.#tokens;
    const type = create(wkt.EnumDescriptorProtoSchema, { name: tokens.name() });
    const range = () => create(wkt.EnumDescriptorProto_EnumReservedRangeSchema, this.#range(INT32_MAX, 0));
    this.#block(type, () => {
      if (tokens.skip('reserved')) return this.#reserved(type, range);
      const value = create(wkt.EnumValueDescriptorProtoSchema, { name: tokens.name() });
      tokens.expect('=');
      value.number = tokens.integer();
      this.#brackets(() => this.#option(value));
      tokens.expect(';');
      type.value.push(value);
    });
    return type;
  }

  #service(): void {
    const tokens = this.#tokens;
    const service = create(wkt.ServiceDescriptorProtoSchema, { name: tokens.name() });
    this.#block(service, () => {
      tokens.expect('rpc');
      const method = create(wkt.MethodDescriptorProtoSchema, { name: tokens.name() });
      tokens.expect('(');
      if (tokens.skip('stream')) method.clientStreaming = true;
      method.inputType = tokens.dottedName();
      for (const token of [')', 'returns', '(']) tokens.expect(token);
      if (tokens.skip('stream')) method.serverStreaming = true;
      method.outputType = tokens.dottedName();
      tokens.expect(')');
      if (!tokens.skip(';')) this.#block(method, () => tokens.unexpected('an option'));
      service.method.push(method);
    });
    this.#file.service.push(service);
  }

  #brackets(option: () => void): void {
    if (!this.#tokens.skip('[')) return;
    this.#list(option);
    this.#tokens.expect(']');
  }

  #optionStatement(owner: WithOptions): boolean {
    if (!this.#tokens.skip('option')) return false;
    this.#option(owner);
    this.#tokens.expect(';');
    return true;
  }

  #fieldOption(field: Field): void {
    const name = ['default', 'json_name'].find((word) => this.#tokens.skip(word));
    if (name === undefined) return this.#option(field);
    const property = name === 'default' ? 'defaultValue' : 'jsonName';
    if (has(field, property)) this.#tokens.fail(`the option ${name} is set twice`);
    this.#tokens.expect('=');
    field[property] = name === 'default' ? this.#tokens.literal() : this.#tokens.string();
  }

  #option(owner: WithOptions): void {
    const tokens = this.#tokens;
    const name = [];
    do {
      const isExtension = tokens.skip('(');
      name.push({ isExtension, namePart: isExtension ? tokens.dottedName() : tokens.name() });
      if (isExtension) tokens.expect(')');
      if (name.length > SCHEMA_DEPTH_MAX) tokens.fail(TOO_DEEP);
    } while (tokens.skip('.'));
    tokens.expect('=');
    const option = create(wkt.UninterpretedOptionSchema, { name, aggregateValue: tokens.literal() });
    owner.options ??= create(optionsTypeOf(owner)) as Options;
    owner.options.uninterpretedOption.push(option);
  }
}
