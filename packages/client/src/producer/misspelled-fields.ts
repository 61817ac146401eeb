import { nearestName } from '@moldau/core';
import { jobOptionAdvice } from './ignored-options.ts';

export const RECORD_FIELDS: readonly string[] = ['topic', 'value', 'key', 'headers', 'partition', 'timestamp'];
/** At most this many distinct field names are checked, in case an application generates its field names. */
const NAMES_MAX = 1000;
const LONG_NAME = 8;

/**
 * Warns once about each field that is probably a misspelling of a record's field, or another library's job option. Other
 * extra fields are allowed, because applications pass consumed records on.
 */
export class MisspelledFields {
  readonly #warn: ((message: string) => void) | undefined;
  readonly #checked = new Set(RECORD_FIELDS);
  /** The field names of the previous record, in order. A record with the same names skips the spelling check. */
  readonly #shape: string[] = [];

  constructor(warn: ((message: string) => void) | undefined) {
    this.#warn = warn;
  }

  check(record: { readonly topic: unknown }): void {
    const shape = this.#shape;
    let position = 0;
    for (const name in record) {
      if (position === shape.length || shape[position] !== name) {
        shape[position] = name;
        this.#checkName(name, record);
      }
      position++;
    }
  }

  #checkName(name: string, { topic }: { readonly topic: unknown }): void {
    if (this.#checked.has(name) || this.#checked.size >= NAMES_MAX) return;
    this.#checked.add(name);
    const meant = nearestName(name.toLowerCase(), RECORD_FIELDS, name.length < LONG_NAME ? 1 : 2);
    const advice = jobOptionAdvice(name) ?? (meant && `did you mean ${meant}?`);
    if (advice !== undefined)
      this.#warn?.(`${describeRecord(topic)} has the field '${name}', which is ignored; ${advice}`);
  }
}

export function describeRecord(topic: unknown): string {
  return typeof topic === 'string' ? `a record for ${topic}` : 'a record';
}
