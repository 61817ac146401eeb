import type { AclRow } from '@moldau/operations/shapes';
import type { ComponentChildren } from 'preact';
import { visible } from '../../format.ts';
import { State } from '../../parts/state.tsx';
import { type Column, Table, textColumn } from '../../parts/table.tsx';

/** `topic web`, `group shop*`, `cluster`. */
function resourceWords({ resourceType, resourceName, pattern }: AclRow): string {
  return resourceType === 'cluster' ? 'cluster' : `${resourceType} ${resourceName}${pattern === 'prefixed' ? '*' : ''}`;
}

export function ruleWords(rule: AclRow): string {
  const from = rule.host === '*' ? '' : ` from ${rule.host}`;
  return visible(`${rule.permission} ${rule.principal} ${rule.operation} on ${resourceWords(rule)}${from}`);
}

interface Props {
  readonly rules: readonly AclRow[];
  readonly empty: ComponentChildren;
  readonly filter?: ((rule: AclRow) => boolean) | undefined;
  readonly onRemove?: ((rule: AclRow) => void) | undefined;
}

export function RuleTable({ rules, empty, filter, onRemove }: Props) {
  const columns: (Column<AclRow> | false)[] = [
    textColumn('principal', (rule) => rule.principal),
    {
      name: 'permission',
      cell: ({ permission }) => <State is={permission === 'deny' ? 'bad' : undefined}>{permission}</State>,
      sort: (rule) => rule.permission,
    },
    textColumn('operation', (rule) => rule.operation),
    textColumn('on', resourceWords),
    textColumn('from', ({ host }) => (host === '*' ? 'anywhere' : host)),
    onRemove !== undefined && {
      name: 'change',
      is: 'number',
      cell: (rule) => (
        <button type="button" class="plain" aria-label={`Remove: ${ruleWords(rule)}`} onClick={() => onRemove(rule)}>
          Remove
        </button>
      ),
    },
  ];
  return (
    <Table
      label="ACLs"
      rows={rules}
      keyOf={(rule) => JSON.stringify(rule)}
      sortName="rules"
      order="principal"
      filter={filter}
      columns={columns}
      empty={empty}
    />
  );
}
