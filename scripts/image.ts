// `npm run image`: the container image moldau/moldau:dev, for the processor of the engine or another `--platform`.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { stop } from 'esbuild';
import { debianLicenses } from './image/debian-licenses.ts';
import { type Processor, writeRoot } from './image/write-root.ts';

const processors: Readonly<Record<string, Processor>> = { 'linux/amd64': 'x64', 'linux/arm64': 'arm64' };

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const engine = execFileSync('docker', ['version', '--format', '{{.Server.Version}} linux/{{.Server.Arch}}'], {
  encoding: 'utf8',
});
const [version = '', native = ''] = engine.trim().split(' ');
const { platform, tag } = parseArgs({
  options: {
    platform: { type: 'string', default: native },
    tag: { type: 'string', default: 'moldau/moldau:dev' },
  },
}).values;
const processor = processors[platform];
if (processor === undefined)
  throw new Error(`--platform ${platform}: give it one of ${Object.keys(processors).join(', ')}`);

/** Uses BuildKit if it is installed, and otherwise the engine's legacy builder. */
const hasBuildx = spawnSync('docker', ['buildx', 'version']).status === 0;

const folder = mkdtempSync(join(tmpdir(), 'moldau-image-'));
try {
  await writeRoot(join(folder, 'root'), processor);
  await stop();
  const texts = join(folder, 'root/usr/share/doc/debian');
  mkdirSync(texts, { recursive: true });
  writeFileSync(join(texts, 'copyright'), debianLicenses());
  const dockerfile = join(folder, 'Dockerfile');
  cpSync(join(root, 'deploy/Dockerfile'), dockerfile);
  // Engines before version 25 lack this option, and run the first health check after a whole interval.
  if (Number.parseInt(version, 10) < 25)
    writeFileSync(dockerfile, readFileSync(dockerfile, 'utf8').replace(/--start-interval=\S+ /, ''));
  execFileSync('docker', ['build', ...(hasBuildx ? ['--load'] : []), '--platform', platform, '--tag', tag, '.'], {
    cwd: folder,
    stdio: ['ignore', 'inherit', 'inherit'],
    env: { ...process.env, DOCKER_BUILDKIT: hasBuildx ? '1' : '0' },
  });
} finally {
  rmSync(folder, { recursive: true, force: true });
}
process.stdout.write(`built ${tag} for ${platform}\n`);
