import type { JsonBytes, WaitingJob } from '@moldau/operations';
import { connectOptions } from '../client/connect-options.ts';
import { type Arguments, jsonOption } from '../command.ts';
import { CommandFailure } from '../command-failure.ts';
import type { RecordDecoder } from '../records/record-decoder.ts';
import { registryOption } from '../records/registry-option.ts';
import { formatDuration } from '../terminal/parse-duration.ts';

export const showOptions = {
  ...connectOptions,
  decode: { type: 'boolean', default: false, describe: 'Show keys and values that have a schema id as JSON' },
  ...registryOption,
  ...jsonOption,
} as const;

export async function openDecoder(args: Arguments<typeof showOptions>): Promise<RecordDecoder | undefined> {
  if (!args.decode && args.schemaRegistry !== undefined)
    throw new CommandFailure('usage', '--schema-registry applies only with --decode');
  if (!args.decode) return undefined;
  const { openRegistryBesideBrokers } = await import('../schemas/open-registry.ts');
  const { RecordDecoder } = await import('../records/record-decoder.ts');
  return new RecordDecoder(await openRegistryBesideBrokers({ ...args, set: [] }), ['key', 'value']);
}

/** Such as `2027-03-01T08:30:00Z (in 2h)`. */
export function formatDue({ due }: WaitingJob): string {
  const date = new Date(due ?? Number.NaN);
  if (due === null || Number.isNaN(date.getTime())) return 'never';
  const leftMs = Math.round((due - Date.now()) / 1000) * 1000;
  const relative = leftMs < 0 ? `${formatDuration(-leftMs)} overdue` : `in ${formatDuration(leftMs)}`;
  return `${date.toISOString().replace(/\.\d+/, '')} (${relative})`;
}

export function formatRepetition({ cron, timeZone }: WaitingJob): string {
  return cron === null ? '-' : `${cron} (${timeZone})`;
}

export function formatContent(content: JsonBytes): string {
  return typeof content === 'string' ? content : JSON.stringify(content);
}
