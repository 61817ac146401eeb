// npm and pnpm run this where Moldau is installed from git: they take what it leaves in dist/. In a checkout there is nothing to
// prepare.
import { execFileSync, spawnSync } from 'node:child_process';
import { realpathSync, statSync } from 'node:fs';

// bootstrap.js names the checkout whose dependencies it installs.
if (process.env.BOOTSTRAPPED_CHECKOUT !== realpathSync('.') && !isPrepared()) {
  const pack = ['scripts/bootstrap.js', 'node', 'scripts/pack.ts', '--allow-slow-checksum'];
  const { status } = spawnSync(process.execPath, pack, { stdio: 'inherit' });
  process.exitCode = status ?? 1;
}

/** npm runs this twice: after it has installed what the clone needs, and before it packs the clone. */
function isPrepared() {
  try {
    const madeAt = statSync('dist/moldau/package.json').mtimeMs; // written last
    const files = execFileSync('git', ['ls-files', '-z'], { encoding: 'utf8' }).split('\0').filter(Boolean);
    return files.every((path) => statSync(path).mtimeMs <= madeAt);
  } catch {
    return false;
  }
}
