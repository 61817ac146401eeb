import type { QuotaChange, QuotaEntity, QuotaList, Warnings } from '@moldau/operations/shapes';
import { useState } from 'preact/hooks';
import { callApi } from '../../api.ts';
import { rate, share, UNKNOWN, visible } from '../../format.ts';
import { ChangeDialog } from '../../parts/change.tsx';
import { Choice, Field, useForm } from '../../parts/field.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { Silent } from '../../parts/silent.tsx';
import { State } from '../../parts/state.tsx';
import { type Column, Table, textColumn } from '../../parts/table.tsx';
import { may } from '../../session.ts';
import { tryParse, typedSize } from '../../typed.ts';
import { POLL_MS, useApi } from '../../use-query.ts';
import { withWarnings } from './rules.tsx';

interface Limit {
  readonly entity: QuotaEntity;
  readonly key: string;
  readonly limit?: number;
  readonly use?: number | undefined;
}

const keys = [
  'producer_byte_rate',
  'consumer_byte_rate',
  'request_percentage',
  'controller_mutation_rate',
  'connection_creation_rate',
];
const parts = { user: 'user', clientId: 'client', ip: 'ip' } as const;
/** The name of the default entity, as Kafka's tools write it. */
const DEFAULT = '<default>';

type Part = keyof typeof parts;

const quotaColumns: Column<Limit>[] = [
  textColumn('of', ({ entity }) => entityWords(entity)),
  textColumn('quota', ({ key }) => key),
  { name: 'limit', cell: ({ key, limit }) => amount(key, limit), is: 'number' },
  {
    name: 'current use',
    title: 'The highest use by one entity on one broker',
    cell: ({ key, use }) => amount(key, use),
    is: 'number',
  },
  {
    name: 'share',
    cell: ({ use = Number.NaN, limit = 0 }) => (
      <State is={use >= 0.9 * limit ? 'warn' : undefined}>{share(use / limit)}</State>
    ),
    sort: ({ use = 0, limit = 1 }) => use / limit,
    is: 'number',
  },
];

export function Quotas() {
  const result = useApi<QuotaList>('quotas', POLL_MS);
  const [open, setOpen] = useState<Limit>();
  const rows = result.value?.quotas.flatMap(({ entity, limits, use }) =>
    Object.entries(limits).map(([key, limit]): Limit => ({ entity, key, limit, use: use?.[key] })),
  );
  const columns: (Column<Limit> | false)[] = [
    ...quotaColumns,
    may('alterConfigs') && {
      name: 'change',
      is: 'number',
      cell: (row) => (
        <button type="button" class="plain" onClick={() => setOpen(row)}>
          Change
        </button>
      ),
    },
  ];
  return (
    <>
      <div class="toolbar even">
        <span class="quiet">Quotas apply per broker. A client above its limit is throttled.</span>
        <div class="actions">
          {may('alterConfigs') && (
            <button type="button" class="primary" onClick={() => setOpen({ entity: {}, key: keys[0]! })}>
              New quota
            </button>
          )}
        </div>
      </div>
      <Silent nodes={result.value?.silent} things="rates" />
      <Loaded result={result} what="the quotas">
        {() => (
          <Table
            label="Quotas"
            rows={rows!}
            keyOf={({ entity, key }) => JSON.stringify([entity, key])}
            order="of"
            columns={columns}
            empty="No quotas yet."
          />
        )}
      </Loaded>
      {open && <Edit known={open} onClose={() => setOpen(undefined)} />}
    </>
  );
}

function Edit({ known, onClose }: { known: Limit; onClose: () => void }) {
  const isNew = known.limit === undefined;
  const { form, bound } = useForm({
    user: '',
    clientId: '',
    ip: '',
    key: known.key,
    limit: String(known.limit ?? ''),
  });
  const { key } = form;
  const fields: Part[] = key === 'connection_creation_rate' ? ['ip'] : ['user', 'clientId'];
  const typed = fields
    .filter((part) => form[part] !== '')
    .map((part) => [part, form[part] === DEFAULT ? null : form[part]]);
  const entity: QuotaEntity = isNew ? Object.fromEntries(typed) : known.entity;
  const { value: limit, fault } = tryParse(() => (form.limit === '' ? undefined : typedLimit(key, form.limit)));
  const change: QuotaChange = limit === undefined ? { entity, remove: [key] } : { entity, set: { [key]: limit } };
  const subcommand = limit === undefined && !isNew ? ['remove', key] : ['set', `${key}=${limit ?? 'N'}`];
  const entityOptions = partsOf(entity).map(([part, name]) =>
    name === null ? `--default-${parts[part]}` : [`--for-${parts[part]}`, name],
  );
  return (
    <ChangeDialog
      title={isNew ? 'New quota' : `${key} of ${entityWords(entity)}`}
      action={isNew || form.limit !== '' ? 'Save' : 'Remove'}
      fault={fault}
      isReady={!isNew || (typed.length > 0 && limit !== undefined)}
      command={['quotas', subcommand, entityOptions]}
      run={() =>
        callApi<Warnings>('PATCH', 'quotas', change).then((response) =>
          withWarnings(
            `${key} of ${entityWords(entity)} is ${limit === undefined ? 'removed' : amount(key, limit)}.`,
            response,
          ),
        )
      }
      isMade="it is safe to save again"
      onClose={onClose}
    >
      {isNew && (
        <div class="toolbar">
          {fields.map((part) => (
            <Field key={part} label={`${parts[part]}, or ${DEFAULT}`} isWide {...bound(part)} />
          ))}
        </div>
      )}
      <div class="toolbar">
        {isNew && <Choice label="quota" options={keys} {...bound('key')} />}
        <Field
          label={isNew ? 'limit' : 'limit; empty removes the quota'}
          placeholder={key.endsWith('byte_rate') ? '10 MB' : '50'}
          isWide
          {...bound('limit')}
        />
      </div>
    </ChangeDialog>
  );
}

function typedLimit(key: string, text: string): number {
  const limit = key.endsWith('byte_rate') ? typedSize(text) : Number(text);
  if (limit > 0 && Number.isFinite(limit)) return limit;
  throw new Error(`"${text}" is not a valid limit: write a number above 0`);
}

function amount(key: string, value: number | undefined): string {
  if (value === undefined) return UNKNOWN;
  if (key.endsWith('byte_rate')) return rate(value);
  return `${Number(value.toPrecision(3))}${key === 'request_percentage' ? ' %' : '/s'}`;
}

function partsOf(entity: QuotaEntity): [Part, string | null][] {
  return (Object.keys(parts) as Part[]).flatMap((part) => (entity[part] === undefined ? [] : [[part, entity[part]]]));
}

function entityWords(entity: QuotaEntity): string {
  return visible(
    partsOf(entity)
      .map(([part, name]) => `${parts[part]} ${name ?? DEFAULT}`)
      .join(', '),
  );
}
