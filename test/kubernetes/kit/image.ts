import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stop } from 'esbuild';
import { type Processor, writeRoot } from '../../../scripts/image/write-root.ts';

const DOCKERFILE = join(import.meta.dirname, '../../../deploy/Dockerfile');

/**
 * Writes `image.tar` with `moldau/moldau:dev` and `pause:dev`, without Docker. The image has the files and the
 * environment of the real one, but Node, the shell and their libraries come from this machine.
 */
export async function writeImage(directory: string): Promise<void> {
  const root = join(directory, 'root');
  await writeRoot(root, process.arch as Processor);
  await stop();
  copyProgram(process.execPath, root, 'usr/local/bin/node');
  for (const name of ['sh', 'grep', 'sleep']) copyProgram(`/bin/${name}`, root, `usr/bin/${name}`);
  const tar = (...words: string[]) => execFileSync('tar', words, { cwd: directory });
  tar('-cf', 'layer.tar', '-C', root, '.');
  const layer = createHash('sha256').update(readFileSync(join(directory, 'layer.tar')));
  const rootfs = { type: 'layers', diff_ids: [`sha256:${layer.digest('hex')}`] };
  const dockerfile = readFileSync(DOCKERFILE, 'utf8').replaceAll('\\\n', '');
  const configs = {
    'moldau/moldau:dev': {
      User: /^USER (.*)/m.exec(dockerfile)![1],
      WorkingDir: '/opt/moldau',
      Env: /^ENV (.*)/m.exec(dockerfile)![1]!.split(/ +/),
    },
    'pause:dev': { Entrypoint: ['/usr/bin/sleep', 'infinity'] },
  };
  const architecture = process.arch === 'x64' ? 'amd64' : process.arch;
  const manifest = Object.entries(configs).map(([tag, config], index) => {
    writeFileSync(join(directory, `${index}.json`), JSON.stringify({ os: 'linux', architecture, config, rootfs }));
    return { Config: `${index}.json`, RepoTags: [tag], Layers: ['layer.tar'] };
  });
  writeFileSync(join(directory, 'manifest.json'), JSON.stringify(manifest));
  tar('-cf', 'image.tar', '--remove-files', 'manifest.json', 'layer.tar', ...manifest.map(({ Config }) => Config));
  rmSync(root, { recursive: true });
}

function copyProgram(program: string, root: string, target: string): void {
  cpSync(realpathSync(program), join(root, target));
  for (const [library, name] of execFileSync('ldd', [program], { encoding: 'utf8' }).matchAll(/\/\S+\/(\S+)/g))
    cpSync(realpathSync(library), join(root, 'usr/lib', name!));
}
