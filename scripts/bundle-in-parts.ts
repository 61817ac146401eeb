// Builds a program as many small CommonJS files, so that a node can load one per event-loop iteration.
import { basename, resolve } from 'node:path';
import type { BuildOptions, Metafile, Plugin } from 'esbuild';

/** Node reads, compiles and runs this many bytes in about 1 ms. A larger module is a part by itself. */
const PART_BYTES = 10_000;

export interface Parts {
  /** By name. The program's own file is the last, and requires the others. */
  readonly files: ReadonlyMap<string, string>;
  /** Modules of Node and parts, as `require` takes them. Each needs only those before it. */
  readonly order: readonly string[];
  readonly metafile: Metafile;
}

/**
 * esbuild puts the modules that the same entry points reach into one file. So the modules are listed in the order in which they run,
 * and each part gets an entry point that imports that list up to the part's end.
 */
export async function buildInParts(program: string, options: BuildOptions & { absWorkingDir: string }): Promise<Parts> {
  const { build, transform } = await import('esbuild');
  const name = basename(program, '.ts');
  const plugins = [withoutLateImports, ...(options.plugins ?? [])];
  const common = { ...options, plugins, format: 'esm', metafile: true, write: false } as const;
  const { metafile } = await build({ ...common, entryPoints: [program] });
  const { inputs, imports } = Object.values(metafile.outputs)[0]!;
  const late = imports.find(({ kind }) => kind === 'dynamic-import');
  if (late !== undefined) throw new Error(`${program} would import ${late.path} late: import it at the top`);
  const modules = inRunningOrder(program, metafile);
  const ends = endsOfParts(modules.map((path) => inputs[path]?.bytesInOutput ?? 0));
  const split = await build({
    ...common,
    entryPoints: [{ in: program, out: name }, ...ends.map((end) => ({ in: `first:${end}`, out: `first-${end}` }))],
    splitting: true,
    chunkNames: `${name}-[hash]`,
    plugins: [firstModules(modules, options.absWorkingDir), ...plugins],
  });
  const lastModuleOf = ({ inputs }: Metafile['outputs'][string]) =>
    Math.max(-1, ...Object.keys(inputs).map((path) => modules.indexOf(path)));
  const outputs = Object.entries(split.metafile.outputs)
    .filter(([path]) => basename(path).startsWith(name))
    .sort(([, one], [, other]) => lastModuleOf(one) - lastModuleOf(other));
  const files = new Map<string, string>();
  for (const [path] of outputs) {
    const { text } = split.outputFiles.find((file) => basename(file.path) === basename(path))!;
    files.set(basename(path), (await transform(text, { format: 'cjs', target: options.target! })).code);
  }
  const ofNode = new Set(imports.map(({ path }) => path).filter((path) => path.startsWith('node:')));
  return { files, order: [...ofNode, ...files.keys().map((file) => `./${file}`)], metafile };
}

/** Each module comes after those that it imports. */
function inRunningOrder(path: string, metafile: Metafile, seen = new Set<string>()): string[] {
  if (seen.has(path)) return [];
  seen.add(path);
  const imported = metafile.inputs[path]!.imports.filter(({ external }) => !external);
  return [...imported.flatMap((each) => inRunningOrder(each.path, metafile, seen)), path];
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
