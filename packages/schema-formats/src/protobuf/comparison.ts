import type { DescEnum, DescExtension, DescField, DescFile, DescMessage } from '@bufbuild/protobuf';
import { nestedTypes } from '@bufbuild/protobuf/reflect';
import type { ComparisonRules, Difference } from '../shapes.ts';
import { Label, Type } from './descriptors.ts';
import { isPackable } from './validation.ts';

type Field = DescField | DescExtension;

/** The types of one row share an encoding. */
const ENCODINGS: readonly (readonly Type[])[] = [
  [Type.INT32, Type.INT64, Type.UINT32, Type.UINT64, Type.BOOL, Type.ENUM],
  [Type.SINT32, Type.SINT64],
  [Type.FIXED32, Type.SFIXED32],
  [Type.FIXED64, Type.SFIXED64],
  [Type.STRING, Type.BYTES],
];

/** For a writer's type, the other types that read all of its values unchanged. */
const WIDER: Readonly<Partial<Record<Type, readonly Type[]>>> = {
  [Type.BOOL]: [Type.INT32, Type.INT64, Type.UINT32, Type.UINT64],
  [Type.ENUM]: [Type.INT32, Type.INT64],
  [Type.INT32]: [Type.INT64],
  [Type.UINT32]: [Type.INT64, Type.UINT64],
  [Type.SINT32]: [Type.SINT64],
  [Type.STRING]: [Type.BYTES],
};

const isRequired = (field: DescField | undefined) => field?.proto.label === Label.REQUIRED;
const isRepeated = (field: Field) => field.proto.label === Label.REPEATED;
const byNumber = (message: DescMessage) => new Map(message.fields.map((field) => [field.number, field]));

/** Finds the reasons why a reader of one file may fail on the records of another. */
export class Comparison {
  readonly #isBackward: boolean;
  readonly #protectsConsumers: boolean;
  readonly #messages: readonly string[];
  readonly #differences: Difference[] = [];
  /** Grows while it is compared, and holds each pair once, so that recursive types end. */
  readonly #pairs = new Map<string, () => void>();

  constructor({ direction, policy, messages = [] }: ComparisonRules) {
    this.#messages = messages;
    this.#isBackward = direction === 'backward';
    this.#protectsConsumers = policy === 'CONSUMERS';
  }

  between(older: DescFile, newer: DescFile): Difference[] {
    const [from, to] = [older, newer].map(({ proto }) => proto.package || '(none)');
    if (from !== to) return [{ path: '', change: `changed its package from ${from} to ${to}` }];
    const known = new Set([...nestedTypes(older)].map(({ typeName }) => typeName));
    for (const name of this.#messages) if (!known.has(name)) this.#report(name, "is the topic's new message");
    const [writer, reader] = this.#isBackward ? [older, newer] : [newer, older];
    const fields = [...nestedTypes(writer)].flatMap((type) => (type.kind === 'message' ? type.fields : []));
    this.#declarations(writer.messages, reader.messages, new Set(fields.map((field) => field.message)));
    if (this.#protectsConsumers) this.#extensions(extensionsOf(writer), extensionsOf(reader));
    for (const compare of this.#pairs.values()) compare();
    return this.#differences;
  }

  #report(path: string, backward: string, forward = backward): void {
    this.#differences.push({ path, change: this.#isBackward ? backward : forward });
  }

  #changed(path: string, what: string, written: string | number, read: string | number): void {
    this.#report(
      path,
      `changed its ${what} from ${written} to ${read}`,
      `changed its ${what} from ${read} to ${written}`,
    );
  }

  #declarations(written: readonly DescMessage[], read: readonly DescMessage[], fieldTypes: ReadonlySet<unknown>): void {
    const indexes = new Map(read.map(({ name }, index) => [name, index]));
    for (const [index, writer] of written.entries()) {
      const found = indexes.get(writer.name);
      // A nested message that is the type of a field is taken for a part of records, which no message index names.
      const isRecord = this.#protectsConsumers && !(writer.parent && fieldTypes.has(writer));
      if (found === undefined) {
        if (!this.#protectsConsumers || (isRecord && this.#isBackward))
          this.#report(pathOf(writer), 'was removed', 'was added');
        continue;
      }
      if (isRecord && found !== index) this.#changed(pathOf(writer), 'message index', index, found);
      this.#later(writer, read[found]!, this.#message);
      this.#declarations(writer.nestedMessages, read[found]!.nestedMessages, fieldTypes);
    }
  }

  #later<Desc extends DescMessage | DescEnum>(writer: Desc, reader: Desc, compare: (a: Desc, b: Desc) => void): void {
    this.#pairs.set(`${writer} ${reader}`, () => compare.call(this, writer, reader));
  }

  #message(writer: DescMessage, reader: DescMessage): void {
    const [written, read] = [byNumber(writer), byNumber(reader)];
    const numbers = new Map(writer.fields.map(({ name, number }) => [name, number]));
    const path = ({ name }: { name: string }) => `${pathOf(this.#isBackward ? reader : writer)}.${name}`;
    for (const field of reader.fields) {
      const source = written.get(field.number);
      if (source) this.#field(path(this.#isBackward ? field : source), source, field);
      if (isRequired(field) && !source) this.#report(path(field), 'is new and required', 'was required and is removed');
      else if (isRequired(field) && !isRequired(source))
        this.#report(path(field), 'is now required', 'is no longer required');
      const number = numbers.get(field.name) ?? field.number;
      if (this.#protectsConsumers && number !== field.number)
        this.#changed(path(field), 'number', number, field.number);
    }
    for (const oneof of reader.oneofs) {
      const sources = oneof.fields.flatMap(({ number }) => written.get(number) ?? []);
      const other = sources.find((field) => (field.oneof ?? field) !== (sources[0]!.oneof ?? sources[0]));
      const rule = other && `allows only one of ${sources[0]!.name} and ${other.name}`;
      if (rule) this.#report(path(oneof), `now ${rule}`, `no longer ${rule}`);
    }
    // A oneof that has another name is recognized by its fields.
    const renamed = writer.oneofs.filter(({ fields }) => fields.some(({ number }) => read.get(number)?.oneof));
    const oneofs = new Set([...reader.oneofs, ...renamed].map(({ name }) => name));
    for (const field of writer.fields.filter(({ number }) => !read.has(number))) {
      const oneof = field.oneof?.name ?? '';
      if (oneofs.has(oneof))
        this.#report(path(field), `was removed from the oneof ${oneof}`, `was added to the oneof ${oneof}`);
      if (isRequired(field) && !this.#protectsConsumers)
        this.#report(path(field), 'was required and is removed', 'is new and required');
    }
  }

  #extensions(written: readonly DescExtension[], read: readonly DescExtension[]): void {
    const slotOf = ({ extendee, number }: DescExtension) => `${extendee.typeName} ${number}`;
    const bySlot = new Map(written.map((each) => [slotOf(each), each]));
    const numbers = new Map(written.map(({ typeName, number }) => [typeName, number]));
    for (const extension of read) {
      const [source, number] = [bySlot.get(slotOf(extension)), numbers.get(extension.typeName) ?? extension.number];
      if (source) this.#field(pathOf(this.#isBackward ? extension : source), source, extension);
      if (number !== extension.number) this.#changed(pathOf(extension), 'number', number, extension.number);
    }
  }

  #field(path: string, writer: Field, reader: Field): void {
    const [written, read] = [typesOf(writer), typesOf(reader)];
    const typesFit = written.length === read.length && written.every((type, index) => this.#reads(type, read[index]!));
    const namesFit = this.#protectsConsumers || writer.message?.typeName === reader.message?.typeName;
    const labelsFit =
      isRepeated(writer) === isRepeated(reader) ||
      (this.#protectsConsumers ? isRepeated(reader) : !isPackable(writer.proto.type));
    if (!typesFit || !namesFit || !labelsFit) this.#changed(path, 'type', describeType(writer), describeType(reader));
    else if (writer.message && reader.message) this.#later(writer.message, reader.message, this.#message);
    else if (writer.enum && reader.enum && this.#protectsConsumers) this.#later(writer.enum, reader.enum, this.#enum);
  }

  #reads(written: Type, read: Type): boolean {
    const others = this.#protectsConsumers ? WIDER[written] : ENCODINGS.find((types) => types.includes(written));
    return written === read || (others?.includes(read) ?? false);
  }

  /** A reader keeps an unknown number of a proto3 enum, but treats the field as unset if the enum is of proto2. */
  #enum(writer: DescEnum, reader: DescEnum): void {
    const numbers = new Map(reader.values.map(({ name, number }) => [name, number]));
    for (const { name, number } of writer.values) {
      const [path, read] = [`${pathOf(writer)}.${name}`, numbers.get(name) ?? number];
      if (read !== number) this.#changed(path, 'number', number, read);
      else if (!reader.open && !reader.value[number]) this.#report(path, 'was removed', 'was added to a proto2 enum');
    }
  }
}

/** Custom options are extensions too, but no part of records. */
function extensionsOf(file: DescFile): DescExtension[] {
  return [...nestedTypes(file)].flatMap((type) =>
    type.kind === 'extension' && !type.extendee.typeName.startsWith('google.protobuf.') ? type : [],
  );
}

function pathOf(type: DescMessage | DescEnum | DescExtension): string {
  return type.parent ? `${pathOf(type.parent)}.${type.name}` : type.name;
}

/** A map has two types. */
function typesOf(field: Field): Type[] {
  if (field.fieldKind !== 'map') return [field.proto.type];
  return [field.mapKey, field.scalar ?? (field.enum ? Type.ENUM : Type.MESSAGE)] as number[];
}

function describeType(field: Field): string {
  const names = typesOf(field).map((type) => Type[type].toLowerCase());
  const value = (field.message ?? field.enum)?.typeName ?? names.at(-1);
  if (field.fieldKind === 'map') return `map<${names[0]}, ${value}>`;
  return `${isRepeated(field) ? 'repeated ' : ''}${field.proto.type === Type.GROUP ? 'group ' : ''}${value}`;
}
