import { Environment } from '@marcbachmann/cel-js';
import { type Filtered, HttpError } from '@moldau/console/worker';
import { AvroTime } from './avro-time.ts';
import { Decimal } from './decimal.ts';

const TIMESTAMP = 'google.protobuf.Timestamp';

const orderings: Readonly<Record<string, (order: number) => boolean>> = {
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '>': (order) => order > 0,
  '>=': (order) => order >= 0,
};

const cel = new Environment({ homogeneousAggregateLiterals: false })
  .registerVariable('key', 'dyn')
  .registerVariable('value', 'dyn')
  .registerVariable('headers', 'map')
  .registerVariable('timestamp', 'int')
  .registerVariable('partition', 'int')
  .registerVariable('offset', 'int');
registerDecimal();
registerTime();

/** Throws an HTTP error if the expression is not a CEL condition. */
export function filterOf(where: string): (record: Filtered) => unknown {
  const { error, type } = cel.check(where);
  if (error === undefined && (type === 'bool' || type === 'dyn')) return cel.parse(where);
  const position = error?.range === undefined ? '' : ` at character ${error.range.start + 1}`;
  const why = error === undefined ? `it gives ${type}, not true or false` : `${error.summary}${position}`;
  const remedy = 'write CEL over key, value, headers, timestamp, partition and offset: value.status >= 500';
  throw new HttpError(400, 'INVALID_FILTER', 'the filter cannot be used', why, remedy);
}

/** Registers the CEL type `decimal` and its operators. All of them are exact except division. */
function registerDecimal(): void {
  cel.registerType('decimal', { ctor: Decimal, fields: {} });
  const { from } = Decimal;
  registerComparisons('decimal', ['int', 'double', 'string'], (one: Decimal, other: Decimal) =>
    one.compare(from(other)),
  );
  for (const [left, right] of operands('decimal', ['int', 'double']))
    cel
      .registerOperator(`${left} + ${right}: decimal`, (one, other) => from(one).plus(from(other)))
      .registerOperator(`${left} - ${right}: decimal`, (one, other) => from(one).plus(from(other).negated()))
      .registerOperator(`${left} * ${right}: decimal`, (one, other) => from(one).times(from(other)))
      .registerOperator(`${left} / ${right}: double`, (one, other) => Number(one) / Number(other));
  cel
    .registerOperator('-decimal', (decimal: Decimal) => decimal.negated())
    .registerFunction('int(decimal): int', (decimal: Decimal) => decimal.truncated())
    .registerFunction('double(decimal): double', (decimal: Decimal) => Number(decimal))
    .registerFunction('string(decimal): string', (decimal: Decimal) => String(decimal));
}

/**
 * Registers the CEL type `time`. In arithmetic and in comparisons with numbers, a time counts as the number that Avro
 * stores for it.
 */
function registerTime(): void {
  cel.registerType('time', { ctor: AvroTime, fields: {} });
  registerComparisons('time', ['int', 'double', 'string', TIMESTAMP], (one: AvroTime, other: AvroTime) =>
    one.compare(other),
  );
  const stored = (operand: AvroTime | bigint) => (typeof operand === 'bigint' ? operand : operand.stored);
  for (const [left, right] of operands('time', ['int']))
    cel
      .registerOperator(`${left} + ${right}: int`, (one, other) => stored(one) + stored(other))
      .registerOperator(`${left} - ${right}: int`, (one, other) => stored(one) - stored(other))
      .registerOperator(`${left} * ${right}: int`, (one, other) => stored(one) * stored(other))
      .registerOperator(`${left} / ${right}: int`, (one, other) => stored(one) / stored(other))
      .registerOperator(`${left} % ${right}: int`, (one, other) => stored(one) % stored(other));
  cel
    .registerFunction('int(time): int', (time: AvroTime) => time.stored)
    .registerFunction('double(time): double', (time: AvroTime) => Number(time.stored))
    .registerFunction('string(time): string', (time: AvroTime) => String(time))
    .registerFunction(`timestamp(time): ${TIMESTAMP}`, (time: AvroTime) => time.toDate());
}

function registerComparisons<Value>(
  type: string,
  others: readonly string[],
  compare: (one: Value, other: Value) => number,
): void {
  const isIn = (one: Value, list: Iterable<Value | null>) =>
    [...list].some((two) => two !== null && compare(one, two) === 0);
  // The CEL library infers the type of a mixed list from its first item, so `in` is registered for every item type.
  for (const item of [type, ...others, 'null']) cel.registerOperator(`dyn<${type}> in list<${item}>`, isIn);
  for (const other of [type, ...others]) {
    // The library derives `!=` and the mirrored forms from `==`.
    cel.registerOperator(`${type} == ${other}`, (one, two) => compare(one, two) === 0);
    for (const [operator, holds] of Object.entries(orderings)) {
      cel.registerOperator(`${type} ${operator} ${other}`, (one, two) => holds(compare(one, two)));
      if (other !== type) cel.registerOperator(`${other} ${operator} ${type}`, (one, two) => holds(-compare(two, one)));
    }
  }
}

/** The pairs of `type` with itself and with each of `others`, in both orders. */
function operands(type: string, others: readonly string[]): (readonly [string, string])[] {
  return [[type, type], ...others.flatMap((other) => [[type, other] as const, [other, type] as const])];
}
