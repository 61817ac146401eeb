import { typeName } from '@moldau/client/internal';
import { checkAreOptions, invalidConfig } from '@moldau/core';

/** The sum of a time and a few durations of this length is still a safe integer. */
const DURATION_MAX_MS = 1e14;
/** Two names of this length still fit into the name of a topic. */
const APPLICATION_NAME = /^[A-Za-z0-9][\w.-]{0,99}$/;

export function checkApplicationName(name: string, kind: string): void {
  if (typeof name !== 'string' || !APPLICATION_NAME.test(name))
    throw invalidConfig(
      `the ${kind} name ${JSON.stringify(name)}`,
      'begin with a letter or a digit, and use up to 100 letters, digits, dots, underscores and hyphens',
    );
}

export function checkFunction(given: unknown, what: string): void {
  if (typeof given !== 'function') throw invalidConfig(`${what} is ${typeName(given)}`, 'pass a function');
}

/** Throws INVALID_CONFIG unless each option is an integer of at least `min`. */
export function checkIntegers(options: Readonly<Record<string, unknown>>, min: number, call: string): void {
  for (const [name, value] of Object.entries(options))
    if (!Number.isInteger(value) || (value as number) < min || (value as number) > DURATION_MAX_MS)
      throw invalidConfig(`${call} with ${name}=${String(value)}`, `use an integer from ${min} to 10^14`);
}

export function checkProducerOptions(producer: unknown, call: string): void {
  checkAreOptions(producer, "producer: { compressionType: 'lz4' }");
  for (const option of ['transactionalId', 'partitioner'])
    if (Object(producer)[option] !== undefined)
      throw invalidConfig(`${call} with producer.${option}`, 'remove it, because the run chooses it');
}

/** Throws INVALID_CONFIG unless each option is undefined or a string that is not empty. */
export function checkTexts(options: Readonly<Record<string, unknown>>, call: string): void {
  for (const [name, value] of Object.entries(options))
    if (value !== undefined && (typeof value !== 'string' || value === ''))
      throw invalidConfig(`the \`${name}\` of ${call}`, 'pass a string that is not empty');
}
