// Rules for the arguments of untyped callers. Protobuf sends `undefined`, `null` and `NaN` as 0 or as an empty string, so
// a broker cannot distinguish them from partition 0, from "all" or from "the default".
import { checkAreOptions, checkIsList, INT32_MAX, invalidCall, type MoldauError } from '@moldau/core';
import { isSignal } from './check-signal.ts';
import { shownOffset } from './record.ts';
import { isTopic } from './topic/topic.ts';

/** A part of an argument, such as `offsets[0].partition`, and the method that has received it. */
export interface ArgumentName {
  readonly path: string;
  readonly method: string;
}

/** Returns the value in its declared type, or throws INVALID_REQUEST. */
export type Rule = (given: unknown, name: ArgumentName) => unknown;

type Rules = Readonly<Record<string, Rule>>;

/** For each method of a class, the rules of its parameters, in their order. */
type MethodRules<Class> = {
  readonly [Method in keyof Class as Class[Method] extends (...args: never) => unknown ? Method : never]: Rules;
};

/** Makes each method reject an invalid argument before it does anything. All methods must return promises. */
export function checkArgumentsOf<Class extends object>(prototype: Class, methods: MethodRules<Class>): void {
  for (const [method, parameters] of Object.entries(methods as Readonly<Record<string, Rules>>)) {
    const original = Reflect.get(prototype, method) as (...args: unknown[]) => Promise<unknown>;
    const rules = Object.entries(parameters);
    const checked = function (this: Class, ...given: unknown[]) {
      try {
        const args = rules.map(([path, rule], index) => rule(given[index], { path, method }));
        return original.apply(this, args);
      } catch (error) {
        return Promise.reject(error);
      }
    };
    Object.defineProperty(prototype, method, { value: Object.defineProperty(checked, 'name', { value: method }) });
  }
}

export function invalidArgument(given: unknown, { path, method }: ArgumentName, hint: string): MoldauError {
  return invalidCall(`${path} of ${method}() is ${shown(given)}`, { hint });
}

/** The contents of an object are left out, because they may be secret. */
function shown(given: unknown): string {
  if (typeof given === 'function') return 'a function';
  if (typeof given === 'bigint') return `${given}n`;
  if (typeof given !== 'object' || given === null) return shownOffset(given);
  return Array.isArray(given) ? 'a list' : 'an object';
}

export function satisfying(isValid: (given: unknown) => boolean, hint: string): Rule {
  return (given, name) => {
    if (isValid(given)) return given;
    throw invalidArgument(given, name, hint);
  };
}

/** Reads a bigint or a string of digits as a number, since other Kafka libraries have their offsets in those types. */
export function numberOf(given: unknown): unknown {
  const isDigits = typeof given === 'string' && /^\s*-?\d+\s*$/.test(given);
  return isDigits || typeof given === 'bigint' ? Number(given) : given;
}

export function integer(min: number, max: number, hint: string): Rule {
  return (given, name) => {
    const number = numberOf(given) as number;
    if (Number.isSafeInteger(number) && number >= min && number <= max) return number;
    throw invalidArgument(given, name, hint);
  };
}

export function optional(rule: Rule): Rule {
  return (given, name) => (given === undefined ? given : rule(given, name));
}

/** For an option in which `null` is harmless, or has a meaning of its own. */
export function nullable(rule: Rule): Rule {
  return (given, name) => (given === undefined || given === null ? given : rule(given, name));
}

/** Accepts any iterable but a string, and returns an array. `example` shows the argument. */
export function listOf(item: Rule, example: string): Rule {
  return (given, { path, method }) => {
    checkIsList(given, `${example} for the ${path} of ${method}()`);
    return Array.from(given as Iterable<unknown>, (each, index) => item(each, { path: `${path}[${index}]`, method }));
  };
}

/** Leaves other fields alone. It copies the object only if a field changes, since it may be an instance of a class. */
export function objectOf(rules: Rules): Rule {
  const form = `{ ${Object.keys(rules).join(', ')} }`;
  return (given, name) => {
    if (typeof given !== 'object' || given === null || Array.isArray(given))
      throw invalidArgument(given, name, `write ${form}`);
    const fields = Object.entries(rules).map(([field, rule]) => {
      return [field, rule(Reflect.get(given, field), { ...name, path: `${name.path}.${field}` })] as const;
    });
    if (fields.every(([field, value]) => Object.is(value, Reflect.get(given, field)))) return given;
    return { ...given, ...Object.fromEntries(fields.filter(([, value]) => value !== undefined)) };
  };
}

/** Like `objectOf`, with the error that `checkOptions` has for a value that is not an object. */
export function optionsOf(rules: Rules): Rule {
  const rule = objectOf(rules);
  return (given, name) => {
    checkAreOptions(given, `{ ${Object.keys(rules).join(', ')} }`);
    if (isSignal(given)) throw invalidArgument(given, name, 'write { signal }');
    return rule(given, name);
  };
}

/** An object with any keys. A Map is rejected, because it would be read as empty. */
export function recordOf(value: Rule): Rule {
  return (given, name) => {
    if (typeof given !== 'object' || given === null || Symbol.iterator in given)
      throw invalidArgument(given, name, 'pass a plain object');
    for (const [key, each] of Object.entries(given)) value(each, { ...name, path: `${name.path}['${key}']` });
    return given;
  };
}

/** For a value that its method checks by itself. */
export const unchecked: Rule = (given) => given;
export const text = satisfying((given) => typeof given === 'string', 'pass a string');
export const topicName = satisfying((given) => typeof given === 'string' || isTopic(given), 'pass the name of a topic');
export const callback = nullable(satisfying((given) => typeof given === 'function', 'pass a function'));
export const wholeNumber = integer(0, Number.MAX_SAFE_INTEGER, 'pass a whole number of at least 0');
export const partitionNumber = integer(0, INT32_MAX, 'pass the number of one partition, such as 0');

export const flag = nullable((given, name) => {
  if (typeof given === 'boolean' || given === 0 || given === 1) return Boolean(given);
  throw invalidArgument(given, name, 'pass true or false');
});

/** A time to look up. -1 is the timestamp of a lookup without a record, and would select the first record. */
export const lookupTime: Rule = (given, name) => {
  const time = given instanceof Date ? given.getTime() : numberOf(given);
  if (typeof time === 'number' && time <= Number.MAX_SAFE_INTEGER && time !== -1) return time;
  throw invalidArgument(given, name, 'pass milliseconds since 1970');
};
