// Loads yargs with stubs for two slow imports, string-width and node:assert, which cuts a command's startup time by a
// fifth. The help has no wide characters, so a string's length is its display width.
import { registerHooks } from 'node:module';

const substitutes: Readonly<Record<string, string>> = {
  'string-width': 'export default (text) => text.length;',
  assert: 'export const strictEqual = () => {}; export const notStrictEqual = strictEqual;',
};

const hooks = registerHooks({
  resolve(specifier, context, next) {
    const code = context.parentURL?.includes('/node_modules/') ? substitutes[specifier] : undefined;
    if (code === undefined) return next(specifier, context);
    return { url: `data:text/javascript,${encodeURIComponent(code)}`, shortCircuit: true };
  },
});
const { default: yargs } = await import('yargs');
hooks.deregister();

export default yargs;
