// Builds programs as many small CommonJS files, so that a node can load one per event-loop iteration.
import { basename, resolve } from 'node:path';
import type { BuildOptions, Metafile, Plugin } from 'esbuild';

/** Node reads, compiles and runs this many bytes in about 1 ms. A larger module is a part by itself. */
const PART_BYTES = 10_000;

export interface Parts {
  /** By name. A program's own file requires its parts. Programs share the parts that they have in common. */
  readonly files: ReadonlyMap<string, string>;
  /** For each program's name: modules of Node and parts, as `require` takes them. Each needs only those before it. */
  readonly orders: ReadonlyMap<string, readonly string[]>;
  readonly metafile: Metafile;
}

/**
 * esbuild puts the modules that the same entry points reach into one file. So the modules are listed in the order in which they run,
 * and each part gets an entry point that imports that list up to the part's end.
 */
export async function buildInParts(
  programs: readonly string[],
  options: BuildOptions & { absWorkingDir: string },
): Promise<Parts> {
  const { build, transform } = await import('esbuild');
  const own = programs.map((program) => ({ in: program, out: basename(program, '.ts') }));
  const plugins = [withoutLateImports, ...(options.plugins ?? [])];
  const common = { ...options, plugins, format: 'esm', metafile: true, write: false } as const;
  const { metafile } = await build({ ...common, entryPoints: own });
  const wholes = Object.values(metafile.outputs);
  const late = wholes.flatMap(({ imports }) => imports).find(({ kind }) => kind === 'dynamic-import');
  if (late !== undefined)
    throw new Error(`${programs.join(' or ')} would import ${late.path} late: import it at the top`);
  const modules = [...new Set(programs.flatMap((program) => inRunningOrder(program, metafile.inputs)))];
  const sizeOf = (path: string) => Math.max(...wholes.map(({ inputs }) => inputs[path]?.bytesInOutput ?? 0));
  const ends = endsOfParts(modules.map(sizeOf));
  const split = await build({
    ...common,
    entryPoints: [...own, ...ends.map((end) => ({ in: `first:${end}`, out: `first-${end}` }))],
    splitting: true,
    chunkNames: 'serve-part-[hash]',
    plugins: [firstModules(modules, options.absWorkingDir), ...plugins],
  });
  const { outputs } = split.metafile;
  const lastModuleOf = (part: string) =>
    Math.max(-1, ...Object.keys(outputs[part]!.inputs).map((path) => modules.indexOf(path)));
  const files = new Map<string, string>();
  const orders = new Map<string, string[]>();
  for (const program of own) {
    const entry = Object.keys(outputs).find((path) => outputs[path]!.entryPoint === program.in)!;
    const parts = inRunningOrder(entry, outputs)
      .slice(0, -1)
      .sort((one, other) => lastModuleOf(one) - lastModuleOf(other));
    const names = [...parts, entry].map((path) => basename(path));
    for (const name of names.filter((each) => !files.has(each))) {
      const { text } = split.outputFiles.find((file) => basename(file.path) === name)!;
      files.set(name, (await transform(text, { format: 'cjs', target: options.target! })).code);
    }
    const { imports } = wholes.find(({ entryPoint }) => entryPoint === program.in)!;
    const ofNode = new Set(imports.map(({ path }) => path).filter((path) => path.startsWith('node:')));
    orders.set(program.out, [...ofNode, ...names.map((name) => `./${name}`)]);
  }
  return { files, orders, metafile };
}

/** Each module comes after those that it imports. */
function inRunningOrder(path: string, files: Metafile['inputs' | 'outputs'], seen = new Set<string>()): string[] {
  if (seen.has(path)) return [];
  seen.add(path);
  const imported = files[path]!.imports.filter(({ external }) => !external);
  return [...imported.flatMap((each) => inRunningOrder(each.path, files, seen)), path];
}

/** The index of the first module of each part, except the first part. */
function endsOfParts(sizes: readonly number[]): number[] {
  const ends: number[] = [];
  let bytes = 0;
  for (const [index, size] of sizes.entries()) {
    if (bytes > 0 && bytes + size > PART_BYTES) {
      ends.push(index);
      bytes = 0;
    }
    bytes += size;
  }
  return ends;
}

/** esbuild would otherwise emit files for dynamic imports in unused code. */
const withoutLateImports: Plugin = {
  name: 'without-late-imports',
  setup({ onResolve }) {
    onResolve({ filter: /^@moldau\// }, ({ kind }) => (kind === 'dynamic-import' ? { external: true } : undefined));
  },
};

/** `first:7` imports the first seven modules. */
function firstModules(modules: readonly string[], root: string): Plugin {
  return {
    name: 'first-modules',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^first:/ }, ({ path }) => ({ path: path.slice('first:'.length), namespace: 'first' }));
      onLoad({ filter: /./, namespace: 'first' }, ({ path }) => {
        const lines = modules.slice(0, Number(path)).map((each) => `import ${JSON.stringify(resolve(root, each))};`);
        return { contents: lines.join('\n'), resolveDir: root };
      });
    },
  };
}
