// Finds the parts of a page as users do: by role and label.
import type { Locator, Page } from 'playwright-core';

type Within = Page | Locator;

export const link = (within: Within, name: string | RegExp) => within.getByRole('link', { name, exact: true });
export const button = (within: Within, name: string | RegExp) => within.getByRole('button', { name, exact: true });
export const field = (within: Within, name: string | RegExp) => within.getByRole('textbox', { name, exact: true });
export const choice = (within: Within, name: string) => within.getByRole('combobox', { name, exact: true });

/** The topmost dialog. */
export const dialog = (page: Page) => page.getByRole('dialog').last();

export const rows = (within: Within, table: string) =>
  within.getByRole('table', { name: table, exact: true }).locator('tbody tr[aria-rowindex]');

/** A submit button, once it is enabled. */
export const ready = (within: Within, name: string) =>
  within.getByRole('button', { name, exact: true, disabled: false });

/** Types into the focused field of the dialog that just opened. A tab character presses Tab. */
export async function typeInDialog(page: Page, text: string): Promise<void> {
  await dialog(page).waitFor();
  for (const part of text.split(/(\t)/)) await (part === '\t' ? page.keyboard.press('Tab') : page.keyboard.type(part));
}

/** Waits until some element within shows the text. */
export async function shows(within: Within, text: string | RegExp): Promise<void> {
  await within.getByText(text).first().waitFor();
}

/** The text of each cell, row by row. */
export async function cells(table: Locator): Promise<string[][]> {
  return (await table.allInnerTexts()).map((row) => row.split('\t').map((cell) => cell.trim()));
}
