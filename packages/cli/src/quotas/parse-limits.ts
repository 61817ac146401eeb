import { quotaProblem, quotaWarning } from '@moldau/operations';
import { limitFault, type Quota, type QuotaEntity, quotaKeyFault } from '@moldau/security';
import { CommandFailure } from '../command-failure.ts';
import { parseByteSize } from '../terminal/byte-size.ts';
import { rejectThousandsSeparator } from '../terminal/parse-number.ts';
import { printNotice } from '../terminal/print.ts';
import { countsBytes } from './print-quotas.ts';

/** Limits such as `producer_byte_rate=10MB`. Throws a CommandFailure if one is invalid, or if the entity matches no client. */
export function parseLimits(entity: QuotaEntity, texts: readonly string[]): Quota['limits'] {
  const given = texts.map(parseLimit);
  const fault = quotaProblem(entity) ?? given.map(([key, limit]) => limitFault(entity, key, limit)).find(Boolean);
  if (fault !== undefined) throw new CommandFailure('usage', fault);
  const doubt = quotaWarning(entity);
  if (doubt !== undefined) printNotice(`warning: ${doubt}`);
  return Object.fromEntries(given);
}

function parseLimit(text: string): [key: string, limit: number] {
  const [, key, amount = ''] = /^([^=]+)=(.+?)(?:\/s| ?%)?$/.exec(text) ?? [];
  if (key === undefined)
    throw new CommandFailure('usage', `${text}: expected name=limit, such as producer_byte_rate=10MB`);
  const fault = quotaKeyFault(key);
  if (fault !== undefined) throw new CommandFailure('usage', fault);
  if (countsBytes(key) || key === 'connection_creation_rate') rejectThousandsSeparator(text, amount);
  try {
    if (countsBytes(key)) return [key, parseByteSize(key, amount)];
  } catch {
    throw new CommandFailure('usage', `${text}: expected bytes per second, such as 20MB or 20MiB`);
  }
  if (Number.isNaN(Number(amount))) throw new CommandFailure('usage', `${text}: expected a number as the quota limit`);
  return [key, Number(amount)];
}
