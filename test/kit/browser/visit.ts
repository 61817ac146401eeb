import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { WAIT } from '@moldau/test-kit';
import { type Browser, chromium, type Locator, type Page } from 'playwright-core';

/** Whether to run the full suite, as `npm run verify` does. */
export const isWhole = process.env.MOLDAU_CONSOLE === 'whole';

export interface VisitOptions {
  readonly theme?: 'light' | 'dark';
  readonly width?: number;
  readonly height?: number;
  readonly zone?: string;
}

/** More tab stops than any page has. */
const TABS_MAX = 150;

const axeSource = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
/** A table detects that it scrolls only after layout, so the check waits for the next frame. */
const NEXT_FRAME = 'new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)))';
const AXE_RUN = `axe.run(document, { resultTypes: ['violations'], rules: { 'target-size': { enabled: true } } })
  .then(({ violations }) => violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => id + ': ' + html.slice(0, 200))))`;

let browser: Promise<Browser> | undefined;

/** Opens an address in a browser that has no cookie yet. */
export async function visitConsole(address: string, options: VisitOptions = {}): Promise<Visit> {
  const { theme = 'light', width = 1280, height = 800, zone = 'UTC' } = options;
  browser ??= chromium.connect(process.env.MOLDAU_BROWSER!);
  const context = await (await browser).newContext({
    colorScheme: theme,
    viewport: { width, height },
    timezoneId: zone,
  });
  context.setDefaultTimeout(WAIT.timeout);
  const visit = new Visit(await context.newPage(), new URL(address).origin);
  await visit.page.goto(address);
  return visit;
}

/** One browser context with one tab. */
export class Visit implements AsyncDisposable {
  readonly page: Page;
  /** Things that must never happen: uncaught errors, CSP violations, native dialogs and requests to other hosts. */
  readonly complaints: string[] = [];
  clicks = 0;
  readonly #origin: string;

  constructor(page: Page, origin: string) {
    this.page = page;
    this.#origin = origin;
    page.on('pageerror', (error) => this.complaints.push(`thrown: ${error.stack}`));
    page.on('console', (message) => {
      if (/Content.Security.Policy|Trusted/i.test(message.text())) this.complaints.push(`policy: ${message.text()}`);
    });
    page.on('dialog', (dialog) => {
      this.complaints.push(`dialog: ${dialog.message()}`);
      void dialog.dismiss();
    });
    page.on('request', (request) => {
      if (new URL(request.url()).origin !== origin) this.complaints.push(`request: ${request.url()}`);
    });
  }

  /** Opens another view, like an external link. */
  async open(fragment: string): Promise<void> {
    await this.page.goto(`${this.#origin}/${fragment}`);
  }

  async click(target: Locator): Promise<void> {
    this.clicks++;
    await target.click();
  }

  /** Presses Tab until the target has the focus. */
  async reach(target: Locator): Promise<void> {
    await target.waitFor();
    const focused = target.and(this.page.locator(':focus'));
    for (let tabs = 0; (await focused.count()) === 0; tabs++) {
      if (tabs === TABS_MAX) throw new Error(`the keyboard does not reach ${target}`);
      await this.page.keyboard.press('Tab');
    }
  }

  /** Returns the axe-core violations of the current page. */
  async axe(): Promise<string[]> {
    if (await this.page.evaluate('globalThis.axe === undefined')) await this.page.evaluate(axeSource);
    await this.page.evaluate(NEXT_FRAME);
    return await this.page.evaluate<string[]>(AXE_RUN);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.page.context().close();
  }
}
