import type { Queryable } from '../sql.ts';

/** What decides a value's text form. A domain is described as its base type. */
export interface ValueType {
  /** The type's output function. */
  readonly output: string;
  /** Only for an array. */
  readonly element?: { readonly type: ValueType; readonly delimiter: string };
  /** Only for a composite type, in the order of its text form. */
  readonly fields?: ReadonlyMap<string, ValueType>;
}

type TypeRow = Record<'id' | 'output' | 'delimiter' | 'base' | 'element' | 'fieldType', string> & {
  readonly field: string | null;
};

const TYPES = `WITH RECURSIVE used (id) AS (
    SELECT unnest($1::oid[])
    UNION SELECT part FROM used JOIN pg_type ON pg_type.oid = id,
      unnest(ARRAY[typbasetype, typelem] || ARRAY(SELECT atttypid FROM pg_attribute WHERE attrelid = typrelid AND attnum > 0)) part)
  SELECT pg_type.oid::text AS id, typoutput::text AS output, typdelim::text AS delimiter, typbasetype::text AS base,
    typelem::text AS element, attname::text AS field, atttypid::text AS "fieldType"
  FROM pg_type LEFT JOIN pg_attribute ON attrelid = typrelid AND attnum > 0 AND NOT attisdropped
  WHERE pg_type.oid = ANY (ARRAY(TABLE used)) ORDER BY attnum`;

export function isJson({ output }: ValueType): boolean {
  return output === 'json_out' || output === 'jsonb_out';
}

/** Describes the types with these OIDs and output functions. Only arrays and composite types need a query. */
export async function readTypes(db: Queryable, types: readonly { id: string; output: string }[]): Promise<ValueType[]> {
  const isNested = ({ output }: ValueType) => output === 'array_out' || output === 'record_out';
  const ids = types.filter(isNested).map(({ id }) => id);
  const rows = ids.length === 0 ? [] : ((await db.query(TYPES, [`{${ids}}`])).rows as TypeRow[]);
  const byId = Map.groupBy(rows, ({ id }) => id);
  const describe = (id: string): ValueType => {
    const own = byId.get(id)!;
    const { output, base, element } = own[0]!;
    if (base !== '0') return describe(base);
    if (output === 'array_out')
      return { output, element: { type: describe(element), delimiter: byId.get(element)![0]!.delimiter } };
    if (output !== 'record_out') return { output };
    const fields = own.flatMap(({ field, fieldType }) =>
      field === null ? [] : [[field, describe(fieldType)] as const],
    );
    return { output, fields: new Map(fields) };
  };
  return types.map((type) => (isNested(type) ? describe(type.id) : { output: type.output }));
}
