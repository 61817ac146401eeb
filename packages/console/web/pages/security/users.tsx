import type { RoleList, UserList, UserRow } from '@moldau/operations/shapes';
import { useState } from 'preact/hooks';
import { callApi, named } from '../../api.ts';
import { visible } from '../../format.ts';
import { ChangeDialog } from '../../parts/change.tsx';
import { MoldauCommand } from '../../parts/command.tsx';
import { Field } from '../../parts/field.tsx';
import { useFind } from '../../parts/find-field.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { type Column, Table, textColumn } from '../../parts/table.tsx';
import { may } from '../../session.ts';
import { operands } from '../../shell-line.ts';
import { POLL_MS, useApi } from '../../use-query.ts';

type Role = RoleList['roles'][number];

export function Users() {
  const result = useApi<UserList>('users', 5 * POLL_MS);
  const { filter, field } = useFind<UserRow>('find a user', ({ name }) => name);
  const [open, setOpen] = useState<{ name: string; removes?: true }>();
  const close = () => setOpen(undefined);
  const columns: (Column<UserRow> | false)[] = [
    textColumn('user', ({ name }) => name),
    may('describeConfigs') && textColumn('roles', ({ roles }) => roles?.join(', ') || 'none'),
    textColumn('mechanisms', ({ credentials }) => credentials.map(({ mechanism }) => mechanism).join(', ')),
    may('alter') && {
      name: 'change',
      is: 'number',
      cell: ({ name }) => (
        <>
          <button type="button" class="plain" onClick={() => setOpen({ name })}>
            New password
          </button>{' '}
          <button type="button" class="plain" onClick={() => setOpen({ name, removes: true })}>
            Remove
          </button>
        </>
      ),
    },
  ];
  return (
    <>
      <div class="toolbar">
        {field}
        <div class="actions">
          {may('alter') && (
            <button type="button" class="primary" onClick={() => setOpen({ name: '' })}>
              New user
            </button>
          )}
        </div>
      </div>
      <Loaded result={result} what="the users">
        {({ users }) => (
          <>
            <Table
              label="Users"
              rows={users}
              keyOf={({ name }) => name}
              order="user"
              filter={filter}
              columns={columns}
              empty={users.length === 0 ? 'No users yet.' : 'No user has this name.'}
            />
            {open &&
              (open.removes ? (
                <RemoveUser name={open.name} onClose={close} />
              ) : (
                <Password known={open.name} users={users} onClose={close} />
              ))}
          </>
        )}
      </Loaded>
    </>
  );
}

function Password({ known, users, onClose }: { known: string; users: readonly UserRow[]; onClose: () => void }) {
  const [name, setName] = useState(known);
  const [password, setPassword] = useState('');
  const isTaken = known === '' && users.some((user) => user.name === name);
  return (
    <ChangeDialog
      title={known === '' ? 'New user' : `New password for ${known}`}
      action="Save"
      fault={
        isTaken
          ? { what: `User ${name} exists`, do: 'choose another name, or give that user a new password' }
          : undefined
      }
      isReady={name !== '' && password !== ''}
      command={['users', 'add', operands(name || 'NAME')]}
      run={() => callApi('PUT', `users/${named(name)}`, { password }).then(() => `Saved the password of user ${name}.`)}
      isMade="it is safe to save the same password again"
      onClose={onClose}
    >
      {known === '' ? (
        <Field label="name" value={name} onChange={setName} />
      ) : (
        <p>The user's connections are closed immediately.</p>
      )}
      <Field label="password" type="password" autocomplete="new-password" value={password} onChange={setPassword} />
    </ChangeDialog>
  );
}

function RemoveUser({ name, onClose }: { name: string; onClose: () => void }) {
  return (
    <ChangeDialog
      title={`Remove user ${name}`}
      action="Remove"
      confirmation={name}
      command={['users', 'remove', operands(name)]}
      run={() => callApi('DELETE', `users/${named(name)}`).then(() => `Removed user ${name}.`)}
      isMade={async () => (await callApi<UserList>('GET', 'users')).users.every((user) => user.name !== name)}
      onClose={onClose}
    >
      <p>The user's connections are closed immediately, and it loses its roles. ACLs that name the user are kept.</p>
    </ChangeDialog>
  );
}

export function Roles() {
  const result = useApi<RoleList>('roles', 5 * POLL_MS);
  const [open, setOpen] = useState<Role>();
  const columns: (Column<Role> | false)[] = [
    textColumn('role', ({ role }) => `Role:${role}`),
    textColumn('members', ({ members }) => members.join(', '), 'rest'),
    may('alter') && {
      name: 'change',
      is: 'number',
      cell: (role) => (
        <button type="button" class="plain" onClick={() => setOpen(role)}>
          Members
        </button>
      ),
    },
  ];
  return (
    <>
      <div class="toolbar even">
        <span class="quiet">An ACL for a role applies to all its members.</span>
        <div class="actions">
          {may('alter') && (
            <button type="button" class="primary" onClick={() => setOpen({ role: '', members: [] })}>
              New role
            </button>
          )}
        </div>
      </div>
      <Loaded result={result} what="the roles">
        {({ roles }) => (
          <>
            <Table
              label="Roles"
              rows={roles}
              keyOf={({ role }) => role}
              order="role"
              columns={columns}
              empty="No roles yet."
            />
            {open && <Members known={open} roles={roles} onClose={() => setOpen(undefined)} />}
          </>
        )}
      </Loaded>
    </>
  );
}

/** Applies the edit to the role's present members, so that it does not undo a change made while the dialog was open. */
async function saveMembers(role: string, shown: readonly string[], edited: readonly string[]): Promise<string> {
  const { roles } = await callApi<RoleList>('GET', 'roles');
  const present = roles.find((each) => each.role === role)?.members ?? [];
  const kept = present.filter((user) => edited.includes(user) || !shown.includes(user));
  const members = [...kept, ...edited.filter((user) => !shown.includes(user))];
  await callApi('PUT', `roles/${named(role)}`, { members });
  return `Role ${visible(role)} ${members.length === 0 ? 'was deleted' : 'was saved'}.`;
}

function Members({ known, roles, onClose }: { known: Role; roles: readonly Role[]; onClose: () => void }) {
  const [role, setRole] = useState(known.role);
  const [text, setText] = useState(known.members.join('\n'));
  const members = text.split('\n').flatMap((line) => line.trim() || []);
  const [before, after] = [new Set(known.members), new Set(members)];
  const inRole = `--role=${role || 'NAME'}`;
  const commands = [
    ...Array.from(before.difference(after), (user) => ['users', 'remove', operands(user), inRole]),
    ...Array.from(after.difference(before), (user) => ['users', 'add', operands(user), '--keep-password', inRole]),
  ];
  const isTaken = known.role === '' && roles.some((each) => each.role === role);
  return (
    <ChangeDialog
      title={known.role === '' ? 'New role' : `Members of ${known.role}`}
      action="Save"
      fault={isTaken ? { what: `Role ${role} exists`, do: 'choose another name, or change its members' } : undefined}
      isReady={role !== '' && (known.role !== '' || members.length > 0)}
      run={() => saveMembers(role, known.members, members)}
      isMade="it is safe to save the same members again"
      onClose={onClose}
    >
      {known.role === '' && <Field label="name" value={role} onChange={setRole} />}
      <Field label="users, one per line" lines={5} value={text} onChange={setText} />
      {commands.map((words) => (
        <MoldauCommand key={words.join(' ')} words={words} />
      ))}
    </ChangeDialog>
  );
}
