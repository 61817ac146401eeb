// yargs imports string-width, which is slow to load because it handles emoji, and node:assert. Replacing both makes
// every command start a fifth sooner. The help is plain text, so its length is its width.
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
