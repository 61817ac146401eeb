import type { NewGroupOffset } from '@moldau/client';
import { shellWord } from '@moldau/operations';
import { CommandFailure } from '../command-failure.ts';
import type { OffsetRow, OffsetsFile } from './offset-rows.ts';
import { hasJson, offsetsInJson } from './offsets-in-json.ts';
import { offsetsInTable } from './offsets-in-table.ts';

export interface ParseOptions {
  /** Never takes the offsets of another group, even if that is the only one in the file. */
  readonly isExactGroup?: boolean;
  readonly warn?: (text: string) => void;
}

/**
 * Parses a group's offsets from a file: the CSV of Kafka's `--export`, also after a spreadsheet has saved it; the
 * tables of `describe` and `reset-offsets`, from Kafka or Moldau; or their `--json` output. Throws a CommandFailure
 * that names the line.
 */
export function parseOffsets(
  path: string,
  text: string,
  group: string,
  { isExactGroup = false, warn = () => {} }: ParseOptions = {},
): NewGroupOffset[] {
  const warnings = new Set<string>();
  const file: OffsetsFile = {
    group,
    fail: (cause) => new CommandFailure('rejected', `${path}: ${cause}`),
    warn: (warning) => void warnings.add(`${path}: ${warning}`),
  };
  const rows = hasJson(text) ? offsetsInJson(text, file) : offsetsInTable(text, file);
  const offsets = rows.filter((row) => (row.group ?? group) === group);
  const copied = offsets.length === 0 && !isExactGroup ? groupToCopy(rows) : undefined;
  if (copied !== undefined) {
    warn(`${path}: copying the offsets of group '${copied}'`);
    return parseOffsets(path, text, copied, { isExactGroup: true, warn });
  }
  for (const warning of warnings) warn(warning);
  if (offsets.length === 0) throw file.fail(`it has no offsets of group '${group}'${otherGroups(rows)}`);
  // Group ids are compared exactly, and a row with a mistyped one would otherwise be left out unnoticed.
  const others = new Set(rows.flatMap((row) => ((row.group ?? group) === group ? [] : row.group!)));
  const similar = [...others].find((other) => comparable(other).includes(comparable(group)));
  if (similar !== undefined) warn(`${path}: the rows of group '${similar}' are left out, because it is not '${group}'`);
  const seen = new Set<string>();
  for (const { topic, partition } of offsets) {
    const name = `${topic}-${partition}`;
    if (seen.has(name)) throw file.fail(`${name} is listed twice`);
    seen.add(name);
  }
  return offsets.map(({ topic, partition, offset }) => ({ topic, partition, offset }));
}

/**
 * Returns the file's only group, whose offsets may then be applied to another group. Returns undefined if the file has
 * several groups or is in a format of Kafka's tools.
 */
function groupToCopy(rows: readonly OffsetRow[]): string | undefined {
  const only = rows[0]?.group;
  return rows.every(({ group, isKafkaFormat }) => group === only && !isKafkaFormat) ? only : undefined;
}

function otherGroups(rows: readonly OffsetRow[]): string {
  const [first, ...others] = new Set(rows.map(({ group }) => group));
  if (first === undefined) return '';
  const more = others.length === 0 ? '' : ` and ${others.length} more`;
  return `, only of '${first}'${more}; --from-group ${shellWord(first)} copies those`;
}

function comparable(group: string): string {
  return group.normalize('NFKC').toLowerCase();
}
