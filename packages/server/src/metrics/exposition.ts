// Prometheus' text format, version 0.0.4.
import { hash } from 'node:crypto';
import type { Labels } from '@moldau/core';
import type { Family } from './family.ts';
import { metricTable } from './table/metric-table.ts';

export const CONTENT_TYPE = 'text/plain; version=0.0.4; charset=utf-8';

/** About one millisecond of work. */
const LINES_PER_SLICE = 1000;
/** Long enough for any topic name. */
export const LABEL_LENGTH_MAX = 256;

const PLAIN = /^[\w.:/-]*$/;
/** Control characters except the line feed, bidirectional controls, and lone surrogates. */
const UNPRINTABLE = /(?!\n)[\p{Cc}\p{Bidi_Control}\p{Cs}]/gu;
const MARK_DIGITS = 16;
const MARKED = new RegExp(`~[\\da-f]{${MARK_DIGITS}}$`);

/** Yields the page in slices, so that the caller can yield to the event loop. A family without samples is omitted. */
export function* slicesOf(families: Iterable<Family>): Generator<string> {
  let [slice, lines] = ['', 0];
  for (const { name, samples } of families) {
    let head = headerOf(name);
    for (const [value, labels, suffix = ''] of samples) {
      slice += `${head}${name}${suffix}${labels === undefined ? '' : labelsText(labels)} ${numberText(value)}\n`;
      head = '';
      if (++lines < LINES_PER_SLICE) continue;
      yield slice;
      [slice, lines] = ['', 0];
    }
  }
  yield slice;
}

/** A metric that is missing from the table is exported untyped, so that the mistake does not break the whole page. */
function headerOf(name: string): string {
  const definition = metricTable.get(name);
  return definition === undefined ? '' : `# HELP ${name} ${definition.help}\n# TYPE ${name} ${definition.type}\n`;
}

function labelsText(labels: Labels): string {
  let text = '';
  for (const name in labels) text += `${text === '' ? '{' : ','}${name}="${valueText(labels[name]!)}"`;
  return text === '' ? text : `${text}}`;
}

function valueText(value: string | number): string | number {
  if (typeof value === 'number' || (value.length <= LABEL_LENGTH_MAX && PLAIN.test(value))) return value;
  return labelValue(value).replace(/[\\"]/g, '\\$&').replaceAll('\n', '\\n');
}

/**
 * Turns a name that a client chose into a label value. A name that is too long or unprintable gets its hash as a
 * suffix, so that two names never share a series. So does a name that already appears to have such a suffix.
 */
export function labelValue(name: string): string {
  const shown = name.slice(0, LABEL_LENGTH_MAX).replace(UNPRINTABLE, '\ufffd');
  if (shown === name && !MARKED.test(name)) return name;
  const mark = hash('sha256', Buffer.from(name, 'utf16le')).slice(0, MARK_DIGITS);
  return `${shown.slice(0, LABEL_LENGTH_MAX - MARK_DIGITS - 1).replace(UNPRINTABLE, '\ufffd')}~${mark}`;
}

function numberText(value: number): string | number {
  if (value === Number.POSITIVE_INFINITY) return '+Inf';
  return value === Number.NEGATIVE_INFINITY ? '-Inf' : value;
}
