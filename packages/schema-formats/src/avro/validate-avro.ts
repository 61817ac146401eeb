import { checkCycles } from '../check-cycles.ts';
import { WorkBudget } from '../comparison.ts';
import {
  compareNumbers,
  ExactNumber,
  isInteger,
  isNumber,
  isObject,
  type Json,
  PROTO_MESSAGE,
  shown,
} from '../exact-json.ts';
import { invalid } from '../shapes.ts';
import { type AvroType, isFloatText, type NamedType, shortName, typeName } from './avro-parser.ts';

/** An integer is at least the first number, and less than the second. */
const RANGES = {
  int: [-(2 ** 31), 2 ** 31],
  long: [new ExactNumber(`-${2n ** 63n}`), new ExactNumber(`${2n ** 63n}`)],
} as const;

/** Checks the names, defaults and cycles of the types that a schema defines. */
export function validateAvro(types: readonly NamedType[]): void {
  const budget = new WorkBudget();
  for (const type of types) {
    const what = `the ${type.kind} ${shown(type.name)}`;
    // Like Confluent's registry, this accepts any namespace. Debezium derives one from a prefix such as `shop-db`.
    checkName(shortName(type.name), what);
    if (type.kind === 'enum') {
      for (const symbol of type.symbols.keys()) checkName(symbol, what);
      checkDefault(type.attributes.default ?? undefined, type, what, budget);
    }
    for (const [name, field] of type.kind === 'record' ? type.fields : []) {
      const place = `the field ${shown(`${type.name}.${name}`)}`;
      const { order = 'ignore' } = field.attributes;
      checkName(name, what);
      checkDefault(field.attributes.default, field.type, place, budget);
      if (typeof order !== 'string' || !/^(?:ascending|descending|ignore)$/i.test(order))
        invalid(`the "order" of ${place} must be ascending, descending or ignore`);
    }
  }
  checkCycles<AvroType>(
    types,
    (type) => (type.kind === 'record' ? [...type.fields.values()].map((field) => field.type) : []),
    ([type]) => `the ${typeName(type!)} always contains itself; end the cycle with a union, an array or a map`,
  );
}

function checkName(name: string, what: string): void {
  if (name === '__proto__') invalid(PROTO_MESSAGE);
  if (!/^[\p{L}_][\p{L}\p{Nd}_]*$/u.test(name))
    invalid(`the name ${shown(name)} in ${what} must consist of letters, digits and _, and not start with a digit`);
}

function checkDefault(value: Json | undefined, type: AvroType, what: string, budget: WorkBudget): void {
  if (value !== undefined && !isValueOf(type, value, budget))
    invalid(`the default ${shown(value)} of ${what} is not a valid ${typeName(type)}`);
}

function isValueOf(type: AvroType, value: Json, budget: WorkBudget): boolean {
  budget.spend(type.kind === 'record' ? 1 + type.fields.size : 1);
  switch (type.kind) {
    case 'null':
      return value === null;
    case 'boolean':
      return typeof value === 'boolean';
    case 'int':
    case 'long': {
      const [min, end] = RANGES[type.kind];
      return isInteger(value) && compareNumbers(value, min) >= 0 && compareNumbers(value, end) < 0;
    }
    case 'float':
    case 'double':
      return isNumber(value) || isFloatText(value);
    case 'string':
    case 'bytes':
    case 'fixed':
      return typeof value === 'string';
    case 'enum':
      return typeof value === 'string' && type.symbols.has(value);
    case 'array':
      return Array.isArray(value) && value.every((item) => isValueOf(type.element, item, budget));
    case 'map':
      return isObject(value) && Object.values(value).every((item) => isValueOf(type.element, item, budget));
    case 'union':
      return type.branches.some((branch) => isValueOf(branch, value, budget));
    case 'record':
      if (!isObject(value)) return false;
      return [...type.fields].every(([name, field]) =>
        Object.hasOwn(value, name) ? isValueOf(field.type, value[name]!, budget) : 'default' in field.attributes,
      );
  }
}
