import type { AuditTrail } from '@moldau/operations/shapes';
import { useMemo } from 'preact/hooks';
import { count, moment, visible } from '../../format.ts';
import { useFind } from '../../parts/find-field.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { Silent } from '../../parts/silent.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { POLL_MS, useApi } from '../../use-query.ts';

type Line = AuditTrail['lines'][number];

/** The table virtualizes longer lists, which needs rows of equal height, but audit lines wrap. */
const SHOWN_MAX = 60;

const columns: Column<Line>[] = [
  { name: 'time', cell: ({ time }) => moment(time) },
  { name: 'node', cell: ({ node }) => node, is: 'number' },
  { name: 'what', cell: ({ line }) => visible(line), is: 'wraps' },
];

export function Audit() {
  const result = useApi<AuditTrail>('audit', POLL_MS);
  const { filter, field } = useFind<Line>('find a principal, topic or host', ({ line }) => line);
  const lines = useMemo(() => result.value?.lines.filter(filter ?? (() => true)) ?? [], [result.value, filter]);
  return (
    <>
      <div class="toolbar">{field}</div>
      <Loaded result={result} what="the audit log">
        {({ silent }) => (
          <>
            <Silent nodes={silent} things="lines" />
            <Table
              label="Audit"
              rows={lines.slice(0, SHOWN_MAX)}
              keyOf={(line) => JSON.stringify(line)}
              columns={columns}
              empty="No matching lines. Denied requests and changes appear here; the nodes' logs have the full history."
            />
            {lines.length > SHOWN_MAX && (
              <p class="quiet">
                {count(lines.length - SHOWN_MAX)} older lines are not shown. Use the search field to narrow them down.
              </p>
            )}
          </>
        )}
      </Loaded>
    </>
  );
}
