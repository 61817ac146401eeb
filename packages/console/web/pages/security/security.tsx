import { Command } from '../../parts/command.tsx';
import { Heading } from '../../parts/heading.tsx';
import { State } from '../../parts/state.tsx';
import { Tabs } from '../../parts/tabs.tsx';
import { href, type PageProps } from '../../route.ts';
import { may, session } from '../../session.ts';
import { AccessCheck } from './access-check.tsx';
import { Audit } from './audit.tsx';
import { Quotas } from './quotas.tsx';
import { Rules } from './rules.tsx';
import { TopicAccess } from './topic-access.tsx';
import { Roles, Users } from './users.tsx';

export function Security({ route: { path } }: PageProps) {
  const { authorizer } = session.value!;
  const views = [
    { name: 'Topics', path: '', View: TopicAccess, isThere: true },
    { name: 'ACLs', path: 'rules', View: Rules, isThere: authorizer },
    { name: 'Check access', path: 'ask', View: AccessCheck, isThere: authorizer },
    { name: 'Users', path: 'users', View: Users, isThere: true },
    { name: 'Roles', path: 'roles', View: Roles, isThere: authorizer && may('describeConfigs') },
    { name: 'Quotas', path: 'quotas', View: Quotas, isThere: may('describeConfigs') },
    { name: 'Audit', path: 'audit', View: Audit, isThere: true },
  ].filter(({ isThere }) => isThere);
  const open = views.find((view) => view.path === path[1]) ?? views[0]!;
  const tabs = views.map((view) => ({
    name: view.name,
    href: href(['security', ...(view.path ? [view.path] : [])]),
    isOpen: view === open,
  }));
  return (
    <>
      <Heading title="Security">
        <Tabs label="Security sections" tabs={tabs} />
      </Heading>
      {!authorizer && open.path === '' && (
        <div class="narrow">
          <p>
            <State is="warn">This cluster has no authorizer.</State> Every client may perform every operation. For a
            cluster of <code>moldau up</code> this command sets up TLS, authentication and ACLs:
          </p>
          <Command text="moldau secure --dir data" />
        </div>
      )}
      <open.View />
    </>
  );
}
