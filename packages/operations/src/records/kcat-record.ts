/** A line of `kcat -J`, which has names of its own for some fields. */
interface KcatRecord {
  readonly payload: unknown;
  readonly broker: number;
  readonly tstype?: 'create' | 'logappend' | 'unknown';
  readonly ts?: number;
  /** Alternating names and values or, with one of kcat's options, a list of values per name. */
  readonly headers?: readonly unknown[] | Readonly<Record<string, readonly unknown[]>>;
}

export function isKcatRecord(fields: object): fields is KcatRecord {
  return 'payload' in fields && 'broker' in fields;
}

/** Renames kcat's fields to Moldau's. Other fields are unchanged. */
export function fromKcat({ payload, broker: _, tstype, ts, headers = [], ...rest }: KcatRecord): object {
  const hasTime = tstype !== undefined && tstype !== 'unknown';
  return { ...rest, value: payload, headers: pairsOf(headers), ...(hasTime && { timestamp: ts }) };
}

function pairsOf(headers: NonNullable<KcatRecord['headers']>): unknown[] {
  if (!isList(headers))
    return Object.entries(headers).flatMap(([name, values]) => values.map((value: unknown) => [name, value]));
  return headers.flatMap((name, index) => (index % 2 === 0 ? [[name, headers[index + 1] ?? null]] : []));
}

function isList(headers: NonNullable<KcatRecord['headers']>): headers is readonly unknown[] {
  return Array.isArray(headers);
}
