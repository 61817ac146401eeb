import type { AclList, AclRow, ResourceKind, Warnings } from '@moldau/operations/shapes';
import { useState } from 'preact/hooks';
import { callApi } from '../../api.ts';
import { ChangeDialog } from '../../parts/change.tsx';
import { Choice, Field, useForm } from '../../parts/field.tsx';
import { useFind } from '../../parts/find-field.tsx';
import { Opener } from '../../parts/opener.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { may } from '../../session.ts';
import type { Word } from '../../shell-line.ts';
import { POLL_MS, useApi } from '../../use-query.ts';
import { RuleTable, ruleWords } from './rule-table.tsx';

/** The operations of each resource type. */
export const operations = {
  topic: ['read', 'write', 'describe', 'create', 'delete', 'alter', 'describe-configs', 'alter-configs'],
  group: ['read', 'describe', 'delete', 'describe-configs', 'alter-configs'],
  cluster: ['describe', 'create', 'alter', 'describe-configs', 'alter-configs', 'idempotent-write', 'cluster-action'],
  'transactional-id': ['write', 'describe'],
} as const satisfies Partial<Record<ResourceKind, readonly string[]>>;

export type Kind = keyof typeof operations;

export function Rules() {
  const result = useApi<AclList>('acls', 5 * POLL_MS);
  const { filter, field } = useFind<AclRow>('find a principal or resource', ruleWords);
  const [leaving, setLeaving] = useState<AclRow>();
  return (
    <>
      <div class="toolbar">
        {field}
        <div class="actions">
          {may('alter') && (
            <Opener label="New ACL" look="primary">
              {(close) => <NewRule onClose={close} />}
            </Opener>
          )}
        </div>
      </div>
      <Loaded result={result} what="the ACLs">
        {({ acls }) => (
          <RuleTable
            rules={acls}
            filter={filter}
            onRemove={may('alter') ? setLeaving : undefined}
            empty={acls.length === 0 ? 'No ACLs yet.' : 'No ACL matches.'}
          />
        )}
      </Loaded>
      {leaving && (
        <ChangeDialog
          title="Remove an ACL"
          action="Remove"
          command={['acls', 'remove', optionsOf(leaving)]}
          run={() => callApi('DELETE', 'acls', { acls: [leaving] }).then(() => 'The ACL was removed.')}
          isMade={async () => !(await holds(leaving))}
          onClose={() => setLeaving(undefined)}
        >
          <p>From the next request on, this ACL no longer applies: {ruleWords(leaving)}.</p>
        </ChangeDialog>
      )}
    </>
  );
}

function NewRule({ onClose }: { onClose: () => void }) {
  const { form, setForm, bound } = useForm({
    permission: 'allow',
    principal: '',
    operation: 'read',
    kind: 'topic',
    name: '',
    host: '',
  });
  const kind = form.kind as Kind;
  const isPrefix = kind !== 'cluster' && /.\*$/.test(form.name);
  const rule: AclRow = {
    permission: form.permission as AclRow['permission'],
    principal: principalOf(form.principal),
    host: form.host || '*',
    operation: form.operation,
    resourceType: kind,
    resourceName: kind === 'cluster' ? 'kafka-cluster' : isPrefix ? form.name.slice(0, -1) : form.name,
    pattern: isPrefix ? 'prefixed' : 'literal',
  };
  const setKind = (kind: string) => setForm({ ...form, kind, operation: operations[kind as Kind][0] });
  return (
    <ChangeDialog
      title="New ACL"
      action="Add"
      isReady={form.principal !== '' && rule.resourceName !== ''}
      command={['acls', 'add', optionsOf(rule)]}
      run={() =>
        callApi<Warnings>('POST', 'acls', { acls: [rule] }).then((response) =>
          withWarnings(`Added: ${ruleWords(rule)}.`, response),
        )
      }
      isMade={() => holds(rule)}
      onClose={onClose}
    >
      <div class="toolbar">
        <Field label="principal" placeholder="User:alice, Role:ops, User:*" isWide {...bound('principal')} />
        <Choice label="permission" options={['allow', 'deny']} {...bound('permission')} />
        <Choice label="operation" options={[...operations[kind], 'all']} {...bound('operation')} />
      </div>
      <div class="toolbar">
        <Choice label="on" options={Object.keys(operations)} value={kind} onChange={setKind} />
        {kind !== 'cluster' && <Field label="name; a prefix ends in *" isWide {...bound('name')} />}
        <Field label="from host" size={14} placeholder="anywhere" {...bound('host')} />
      </div>
    </ChangeDialog>
  );
}

export function withWarnings(outcome: string, { warnings = [] }: Warnings): string {
  return [outcome, ...warnings.map((warning) => `Warning: ${warning}.`)].join(' ');
}

/** A name without a type is a user. */
export function principalOf(text: string): string {
  return text.includes(':') ? text : `User:${text}`;
}

function optionsOf({ permission, principal, operation, resourceType, resourceName, pattern, host }: AclRow): Word[] {
  const resource = [
    `--${resourceType}`,
    resourceType !== 'cluster' && resourceName,
    pattern === 'prefixed' && '--prefixed',
  ];
  return [`--${permission}`, principal, '--operation', operation, resource, host !== '*' && ['--host', host]];
}

async function holds(rule: AclRow): Promise<boolean> {
  return (await callApi<AclList>('GET', 'acls')).acls.some((each) => ruleWords(each) === ruleWords(rule));
}
