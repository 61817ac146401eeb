// A Standard Schema does not reveal the types of its fields. So each large integer is offered to it as a number, then as a
// bigint, then as a string, and the schema's issues and output show which of these it takes.
import { andThen, isPromise } from '../maybe-promise.ts';
import {
  findLargeIntegers,
  type IntegersInValue,
  integersIn,
  JsonInteger,
  mayHaveLargeIntegers,
  type Path,
} from './large-integers.ts';
import { keysOf, type SchemaIssue, type SchemaResult, type StandardSchema } from './standard-schema.ts';

/** All integers advance together, so only a schema that reports one issue at a time needs more validations. */
const VALIDATIONS_MAX = 16;
const ROUNDED =
  'the integer is too large for a JavaScript number, which would round it; let the schema take a bigint or a string here';

/** An integer that the schema takes in no exact form ends as a number again. */
const NEXT_FORM = { first: 'bigint', bigint: 'string', string: 'last', last: 'last' } as const;

interface Offer {
  readonly integer: JsonInteger;
  form: keyof typeof NEXT_FORM;
  /** Whether an issue has had exactly its path. An issue of an enclosing object then has another cause. */
  wasNamed?: boolean;
  /** How often its digits occurred in the output that first had it rounded. Unless that rises, the schema took a fallback. */
  copiesWhenRounded?: number;
}

type Outcome<Value> = SchemaResult<Value> & { readonly thrown?: { readonly error: unknown } };

/**
 * Validates `parsed`, the value of the JSON text `source`. The schema receives an integer as a bigint or a string where
 * it takes one, and the result has an issue for each integer that would reach the output rounded.
 */
export function validateExactly<Value>(
  schema: StandardSchema<unknown, Value>,
  source: string,
  parsed: unknown,
): SchemaResult<Value> | Promise<SchemaResult<Value>> {
  const integers = mayHaveLargeIntegers(source) ? findLargeIntegers(source) : [];
  if (integers.length > 0) return new Negotiation(schema, source, integers).validate();
  return andThen(schema['~standard'].validate(parsed), (result) =>
    result.issues?.some(wantsBigint) ? new Negotiation(schema, source, []).continueAfter(result) : result,
  );
}

class Negotiation<Value> {
  readonly #schema: StandardSchema<unknown, Value>;
  readonly #source: string;
  readonly #offers: Map<string, Offer>;
  /** The source may contain the digits of a rounded integer in its own right. */
  readonly #written: IntegersInValue['texts'];
  /** The numbers of the integers that JavaScript prints with their own digits. */
  readonly #faithful: ReadonlySet<number>;
  #validations = 0;
  #hasProbed = false;

  constructor(schema: StandardSchema<unknown, Value>, source: string, integers: readonly JsonInteger[]) {
    this.#schema = schema;
    this.#source = source;
    this.#offers = new Map(integers.map((integer) => [idOf(integer.path), { integer, form: 'first' }]));
    this.#written = integersIn(source).texts;
    this.#faithful = new Set(integers.filter(({ isRounded }) => !isRounded).map(({ number }) => Math.abs(number)));
  }

  validate(): SchemaResult<Value> | Promise<SchemaResult<Value>> {
    return andThen(this.#attempt(new Set()), (outcome) => this.continueAfter(outcome));
  }

  continueAfter(outcome: Outcome<Value>): SchemaResult<Value> | Promise<SchemaResult<Value>> {
    if (outcome.issues !== undefined) {
      this.#offerSafeIntegers(outcome.issues);
      if (this.#advance(this.#blamedBy(outcome.issues, [...this.#offers.values()]))) return this.validate();
      if (outcome.thrown !== undefined) throw outcome.thrown.error;
      return outcome;
    }
    const output = integersIn(outcome.value);
    const offers = [...this.#offers.values()].filter(({ integer }) => !Number.isSafeInteger(integer.number));
    const rounded = offers.filter((offer) => this.#isRoundedIn(output, offer));
    const copiesOf = ({ integer }: Offer) => output.texts.get(integer.digits) ?? 0;
    for (const offer of rounded) offer.copiesWhenRounded ??= copiesOf(offer);
    const dropped = offers.filter(
      (offer) => offer.form !== 'last' && copiesOf(offer) <= (offer.copiesWhenRounded ?? -1),
    );
    const wrong = [...new Set([...rounded, ...dropped])];
    if (this.#advance(wrong)) return this.validate();
    const lost = wrong.filter(({ integer }) => integer.isRounded);
    if (lost.length > 0) return { issues: lost.map(({ integer }) => ({ path: integer.path, message: ROUNDED })) };
    const unseen = offers.filter(
      ({ form, integer }) => form === 'first' && !output.numbers.has(Math.abs(integer.number)),
    );
    return unseen.length === 0 || this.#hasProbed ? outcome : this.#probe(unseen, outcome);
  }

  /**
   * The schema has either left these integers out, or computed something from them, such as a hexadecimal id. Only in
   * the second case does it reject a meaningless value in their place.
   */
  #probe(unseen: readonly Offer[], result: SchemaResult<Value>): SchemaResult<Value> | Promise<SchemaResult<Value>> {
    this.#hasProbed = true;
    return andThen(this.#attempt(new Set(unseen)), ({ issues = [] }) =>
      this.#advance(this.#blamedBy(issues, unseen)) ? this.validate() : result,
    );
  }

  /** A transformation may throw for a type that it does not expect, which counts as an issue of the whole value. */
  #attempt(meaningless: ReadonlySet<Offer>): Outcome<Value> | Promise<Outcome<Value>> {
    this.#validations++;
    const root = { value: JSON.parse(this.#source) as unknown };
    for (const offer of this.#offers.values()) {
      const path = ['value', ...offer.integer.path];
      const holder = partAt(root, path.slice(0, -1)) as Record<PropertyKey, unknown>;
      holder[path.at(-1)!] = meaningless.has(offer) ? Object.create(null) : offered(offer);
    }
    const failed = (error: unknown): Outcome<Value> => {
      if (Object(error).retriable === true) throw error;
      return { issues: [{ message: 'the schema threw' }], thrown: { error } };
    };
    try {
      const result = this.#schema['~standard'].validate(root.value);
      return isPromise(result) ? Promise.resolve(result).catch(failed) : result;
    } catch (error) {
      return failed(error);
    }
  }

  /** A field that takes a bigint must not depend on the size of its integer. */
  #offerSafeIntegers(issues: readonly SchemaIssue[]): void {
    const paths = issues.filter(wantsBigint).map(keysOf);
    const parsed: unknown = paths.length > 0 && JSON.parse(this.#source);
    for (const path of paths) {
      const part = partAt(parsed, path);
      if (!Number.isSafeInteger(part) || this.#offers.has(idOf(path))) continue;
      this.#offers.set(idOf(path), { integer: Object.assign(new JsonInteger(String(part)), { path }), form: 'first' });
    }
  }

  /** A union reports its own path, not that of the field which fits none of its alternatives. */
  #blamedBy(issues: readonly SchemaIssue[], offers: readonly Offer[]): Offer[] {
    const ids = new Set(issues.map((issue) => idOf(keysOf(issue))));
    return offers.filter((offer) => {
      const { path } = offer.integer;
      if (!ids.has(idOf(path))) return !offer.wasNamed && path.some((_, end) => ids.has(idOf(path.slice(0, end))));
      offer.wasNamed = true;
      return true;
    });
  }

  /** Returns whether there is anything new to offer. A safe integer is never offered as a string. */
  #advance(offers: readonly Offer[]): boolean {
    const open = offers.filter(
      ({ form, integer }) => form === 'first' || (form !== 'last' && !Number.isSafeInteger(integer.number)),
    );
    if (this.#validations >= VALIDATIONS_MAX) return false;
    for (const offer of open) offer.form = NEXT_FORM[offer.form];
    return open.length > 0;
  }

  #isRoundedIn({ numbers, texts }: IntegersInValue, { integer, form }: Offer): boolean {
    const size = Math.abs(integer.number);
    const isNeighbor = this.#faithful.has(size) && (form === 'bigint' || form === 'string');
    if (numbers.has(size) && integer.isRounded && !isNeighbor) return true;
    const printed = Number.isFinite(size) ? [String(size), String(BigInt(size))] : [];
    return printed.some((text) => texts.has(text) && !this.#written.has(text));
  }
}

function offered({ form, integer }: Offer): unknown {
  if (form === 'bigint') return BigInt(integer.text);
  return form === 'string' ? integer.text : integer.number;
}

function wantsBigint({ message }: SchemaIssue): boolean {
  return /bigint/i.test(message);
}

function idOf(path: Path): string {
  return JSON.stringify(path.map(String));
}

function partAt(value: unknown, path: Path): unknown {
  return path.reduce((part, key) => (Object.hasOwn(Object(part), key) ? Object(part)[key] : undefined), value);
}
