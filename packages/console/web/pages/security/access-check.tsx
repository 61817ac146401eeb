import type { Explanation } from '@moldau/operations/shapes';
import { callApi } from '../../api.ts';
import { visible } from '../../format.ts';
import { AimedCommand } from '../../parts/command.tsx';
import { Choice, Field } from '../../parts/field.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { State } from '../../parts/state.tsx';
import { address, route, setQuery } from '../../route.ts';
import { useQuery } from '../../use-query.ts';
import { RuleTable, ruleWords } from './rule-table.tsx';
import { type Kind, operations, principalOf } from './rules.tsx';

const reasons: Readonly<Record<string, string>> = {
  SuperUser: 'the principal is in super.users',
  DefaultAllow: 'the resource has no ACL, and allow.everyone.if.no.acl.found is on',
  DefaultDeny: 'no ACL allows it',
};

/** Describes the ACL or default that determined a decision. */
export function reasonWords({ rule, entry }: Explanation): string {
  return entry === null ? (reasons[rule] ?? visible(rule)) : ruleWords(entry);
}

/** Checks whether a principal may perform an operation. The decision comes from the authorizer itself. */
export function AccessCheck() {
  const given = (name: string) => route.value.query.get(name) ?? '';
  const bound = (name: string) => ({ value: given(name), onChange: (text: string) => setQuery({ [name]: text }) });
  const kind = (Object.hasOwn(operations, given('on')) ? given('on') : 'topic') as Kind;
  const operation = given('operation') || operations[kind][0];
  const resource =
    kind === 'cluster'
      ? { cluster: 'true' }
      : { [kind === 'transactional-id' ? 'transactionalId' : kind]: given('name') };
  const isWhole = given('principal') !== '' && (kind === 'cluster' || given('name') !== '');
  const path = address(['acls', 'explain'], {
    principal: principalOf(given('principal')),
    operation,
    ...resource,
    host: given('host'),
  });
  const load = (signal: AbortSignal) => callApi<Explanation>('GET', path, undefined, signal);
  const result = useQuery(isWhole ? path : undefined, load, { delayMs: 200 });
  return (
    <>
      <div class="toolbar">
        <Field label="principal" placeholder="User:alice" {...bound('principal')} />
        <Choice label="operation" options={operations[kind]} {...bound('operation')} value={operation} />
        <Choice
          label="resource type"
          options={Object.keys(operations)}
          value={kind}
          onChange={(on) => setQuery({ on, operation: undefined })}
        />
        {kind !== 'cluster' && <Field label="name" {...bound('name')} />}
        <Field label="from host" size={14} placeholder="any" {...bound('host')} />
      </div>
      {isWhole ? (
        <Loaded result={result} what="the decision">
          {(explanation) => (
            <>
              <p role="status">
                <State is={explanation.allowed ? 'good' : 'bad'}>{explanation.allowed ? 'Allowed' : 'Denied'}:</State>{' '}
                {reasonWords(explanation)}.
              </p>
              {explanation.warning && <p>Warning: {explanation.warning}.</p>}
              {explanation.change && <p>This command would change the decision:</p>}
              {explanation.change && <AimedCommand text={explanation.change} />}
              <h2>ACLs that cover the resource</h2>
              <RuleTable rules={explanation.covering} empty="No ACLs." />
              {explanation.nearMatches && <h2>Similar ACLs that do not apply</h2>}
              {explanation.nearMatches && <RuleTable rules={explanation.nearMatches} empty="" />}
            </>
          )}
        </Loaded>
      ) : (
        <div class="empty">Enter a principal and a resource to see the decision and the ACL that determines it.</div>
      )}
    </>
  );
}
