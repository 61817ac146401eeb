// The column names and number formats that offsets files use, both in tables and in JSON.
import type { NewGroupOffset } from '@moldau/client';

/** One partition in an offsets file. */
export interface OffsetRow extends NewGroupOffset {
  /** The group that the row belongs to, or undefined if the file does not say. */
  readonly group: string | undefined;
  /** Whether the row is in a format of Kafka's tools. Such a row is not copied to another group unless requested. */
  readonly isKafkaFormat?: boolean;
}

/** What the reader of a format needs besides the text. */
export interface OffsetsFile {
  /** The group whose offsets are wanted. */
  readonly group: string;
  /** Returns the error to throw. */
  fail(cause: string): Error;
  warn(text: string): void;
}

/** Reduces a column name to lowercase letters, so that `Group ID`, `group_id` and `groupId` are the same. */
export function lettersOf(name: string): string {
  return name.toLowerCase().replace(/\P{L}/gu, '');
}

export const Column = {
  group: /^(?:consumer)?group(?:id|name)?$/,
  topic: /^topic(?:name)?$/,
  partition: /^partition(?:id|index|number|no|nr)?$/,
  /** The target offset. A reset plan also lists the current offset, so this column takes precedence. */
  newOffset: /^(?:(?:new|target|desired|wanted|reset(?:to)?|to)offset|offset(?:new|target|after)|after|new|resetto)$/,
  currentOffset: /^(?:current|committed|consumer)offset$/,
  offset: /^offset$/,
} as const;

/**
 * Parses an offset or partition as a spreadsheet or script writes it. For invalid text, returns the reason as a string.
 */
export function wholeNumberIn(cell: string, isCommaSeparated = false): number | string {
  const text = cell.trim();
  const [, mark, moreGroups] = /^[1-9]\d{0,2}([,.'\u2019_ \u00a0\u202f])\d{3}((?:\1\d{3})*)$/.exec(text) ?? [];
  if (moreGroups === '' && (mark === '.' || (mark === ',' && !isCommaSeparated)))
    return `'${text}' may have a thousands separator or decimals; write digits only`;
  const digits = mark === undefined ? /^(\d+)(?:[.,]00?)?$/.exec(text)?.[1] : text.replaceAll(mark, '');
  if (digits !== undefined) return Number.isSafeInteger(Number(digits)) ? Number(digits) : `'${text}' is too large`;
  return /^\d+(?:[.,]\d+)?e[+-]?\d+$/i.test(text)
    ? `'${text}' is in scientific notation, so digits may be lost; export the column as whole numbers`
    : `'${text}' is not a whole number`;
}
