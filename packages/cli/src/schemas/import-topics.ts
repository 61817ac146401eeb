import { statSync } from 'node:fs';
import { type ResolveHookSync, registerHooks } from 'node:module';
import { pathToFileURL } from 'node:url';
import type { Topic } from '@moldau/client';
import { isTopic } from '@moldau/client/internal';
import { CommandFailure, Exit } from '../command-failure.ts';
import { printNotice } from '../terminal/print.ts';

/** Runs a module, and returns the typed topics that it exports, also within plain objects, collections and static fields. */
export async function importTopics(file: string): Promise<Topic[]> {
  if (!statSync(file, { throwIfNoEntry: false })?.isFile())
    throw new CommandFailure('rejected', `${file} is not a file; name the modules that export your topics`);
  const values = new Set<unknown>(Object.values(await importModule(file)));
  for (const value of values) for (const inner of contentsOf(value)) values.add(inner);
  return [...values].filter(isTopic);
}

/** An instance of a class, such as a client, is not searched. */
function contentsOf(value: unknown): Iterable<unknown> {
  if (value instanceof Map || value instanceof Set) return value.values();
  if (!value || isTopic(value)) return [];
  const isPlain = [null, Object.prototype, Array.prototype].includes(Object.getPrototypeOf(value));
  if (isPlain) return Object.values(value);
  return typeof value === 'function'
    ? Object.values(Object.getOwnPropertyDescriptors(value)).map((field) => field.enumerable && field.value)
    : [];
}

async function importModule(file: string): Promise<object> {
  const onExit = () => {
    printNotice(`moldau: ${file} ended the process while it was imported; move the topics to a module of their own`);
    process.exitCode = Exit.rejected;
  };
  const hooks = registerHooks({ resolve: resolveLikeTypeScript });
  const { write } = process.stdout;
  // What the module logs must not become part of the command's JSON.
  process.stdout.write = process.stderr.write.bind(process.stderr);
  process.on('exit', onExit);
  try {
    return await import(pathToFileURL(file).href);
  } catch (error) {
    const { message = error, code = '' } = Object(error);
    const mayNeedCompiler = error instanceof SyntaxError || /MODULE_NOT_FOUND|FILE_EXTENSION/.test(code);
    const hint = mayNeedCompiler ? '; if the module needs a compiler, name its compiled file' : '';
    throw new CommandFailure('rejected', `${file} cannot be imported: ${message}${hint}`);
  } finally {
    process.off('exit', onExit);
    process.stdout.write = write;
    hooks.deregister();
  }
}

/** A project with a compiler imports `./order.ts` as `./order.js` or `./order`, which Node does not find. */
const resolveLikeTypeScript: ResolveHookSync = (specifier, context, resolve) => {
  const others = [specifier.replace(/js$/, 'ts'), `${specifier}.ts`, `${specifier}/index.ts`];
  let firstError: unknown;
  for (const candidate of [specifier, ...(specifier.startsWith('.') ? others : [])]) {
    try {
      return resolve(candidate, context);
    } catch (error) {
      firstError ??= error;
    }
  }
  throw firstError;
};
