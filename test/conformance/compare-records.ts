import type { ReadRecord, SentRecord } from '../kit/clients/third-party-client.ts';

/** Throws at the first consumed record that differs from the produced one, and names the field. */
export function compareRecords(sent: readonly SentRecord[], read: readonly ReadRecord[]): void {
  for (const [offset, record] of sent.entries()) {
    const found = read[offset];
    const location = `partition ${record.partition}, offset ${offset}`;
    if (found === undefined) throw new Error(`${location}: ${sent.length} records sent, ${read.length} read`);
    const expected = describe({ ...record, offset });
    const actual = describe(record.timestamp === undefined ? { ...found, timestamp: undefined } : found);
    for (const [field, value] of Object.entries(expected))
      if (actual[field] !== value)
        throw new Error(`${location}: ${field} is ${shorten(actual[field])}, was ${shorten(value)}`);
  }
  if (read.length > sent.length) throw new Error(`${sent.length} records sent, ${read.length} read`);
}

function describe({ offset, timestamp, key, value, headers }: ReadRecord): Record<string, string | undefined> {
  return {
    offset: String(offset),
    timestamp: String(timestamp),
    key: key?.toString('hex'),
    value: value?.toString('hex'),
    headers: headers.map(([name, content]) => `${name}=${content?.toString('hex') ?? 'null'}`).join(),
  };
}

function shorten(text: string | undefined): string {
  if (text === undefined) return 'null';
  return text.length > 60 ? `${text.slice(0, 60)}… (${text.length})` : text;
}
