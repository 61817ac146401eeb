import type { Locator, Page } from 'playwright-core';
import type { Visit } from '../kit/browser/visit.ts';
import { button, dialog, field, ready, rows, typeInDialog } from './parts.ts';

/** A page of the shop, or a dialog on it. */
export interface View {
  readonly name: string;
  readonly fragment: string;
  /** Opens a dialog. */
  readonly act?: (page: Page) => Promise<unknown>;
  /** An element that appears once the view has loaded. */
  readonly sign: (page: Page) => Locator;
}

const table =
  (name: string, hasText: string | RegExp = '') =>
  (page: Page) =>
    rows(page, name).filter({ hasText });
const text = (words: string | RegExp) => (page: Page) => page.getByText(words);
const press =
  (name: string, typed = '') =>
  async (page: Page) => {
    await button(page, name).click();
    await typeInDialog(page, typed);
  };

export const views: readonly View[] = [
  { name: 'overview', fragment: '#/', sign: table('Brokers', '%') },
  { name: 'topics', fragment: '#/topics', sign: table('Topics', '1,200') },
  {
    name: 'new-topic',
    fragment: '#/topics',
    act: press('New topic', 'web'),
    sign: (page) => dialog(page).getByRole('alert'),
  },
  { name: 'topic', fragment: '#/topics/web', sign: table('Partitions', 'kB') },
  { name: 'partition', fragment: '#/topics/web?open=1', sign: table('Leader epochs') },
  {
    name: 'delete',
    fragment: '#/topics/web',
    act: press('Delete', 'web'),
    sign: (page) => ready(dialog(page), 'Delete'),
  },
  { name: 'settings', fragment: '#/topics/web/settings', sign: table('Settings') },
  { name: 'setting', fragment: '#/topics/web/settings?open=retention.ms', sign: (page) => field(page, /^value/) },
  { name: 'records', fragment: '#/topics/web/records', sign: table('Records') },
  { name: 'record', fragment: '#/topics/web/records?where=value.status>=500&open=1:2', sign: table('Headers') },
  { name: 'produce', fragment: '#/topics/web/records', act: press('Produce', 'tea'), sign: text('moldau produce') },
  {
    name: 'redrive',
    fragment: '#/topics/orders.dead/records',
    act: press('Redrive'),
    sign: table('Destinations'),
  },
  { name: 'groups', fragment: '#/groups', sign: table('Groups', '302') },
  { name: 'group', fragment: '#/groups/billing', sign: (page) => button(page, 'Reset offsets') },
  {
    name: 'reset',
    fragment: '#/groups/billing',
    act: press('Reset offsets', '2026-03-01 10:00'),
    sign: table('Planned offsets'),
  },
  { name: 'brokers', fragment: '#/brokers', sign: table('Load', 'MB') },
  { name: 'broker', fragment: '#/brokers/2', sign: table('Partitions') },
  { name: 'reassignments', fragment: '#/moves', sign: text('No reassignment is running') },
  { name: 'new-reassignment', fragment: '#/moves/new?what=drain&broker=2', sign: table('Plan') },
  { name: 'connections', fragment: '#/clients', sign: table('Connections') },
  { name: 'security', fragment: '#/security', sign: table('Topics', 'User:alice') },
  { name: 'permissions', fragment: '#/security?open=web', sign: table('Permissions') },
  { name: 'acls', fragment: '#/security/rules', sign: table('ACLs') },
  { name: 'new-acl', fragment: '#/security/rules', act: press('New ACL', 'carol'), sign: text('moldau acls add') },
  { name: 'check-access', fragment: '#/security/ask?principal=bob&name=web', sign: table('ACLs') },
  { name: 'users', fragment: '#/security/users', sign: text('No users yet') },
  { name: 'roles', fragment: '#/security/roles', sign: text('No roles yet') },
  { name: 'quotas', fragment: '#/security/quotas', act: press('New quota', 'alice'), sign: text('moldau quotas') },
  { name: 'audit', fragment: '#/security/audit', sign: table('Audit') },
  {
    name: 'find',
    fragment: '#/moves',
    act: (page) => page.keyboard.press('/'),
    sign: (page) => dialog(page).getByText('orders.dead'),
  },
  { name: 'shortcuts', fragment: '#/moves', act: (page) => page.keyboard.press('?'), sign: text('go to Topics') },
];

/** Closes any open dialog and shows the view. */
export async function show(visit: Visit, { fragment, act, sign }: View): Promise<void> {
  const { page } = visit;
  if ((await page.getByRole('dialog').count()) > 0) await page.keyboard.press('Escape');
  await visit.open(fragment);
  await page.getByRole('navigation', { name: 'Pages' }).waitFor();
  await act?.(page);
  await sign(page).first().waitFor();
}
