// Installs the browser ahead of `npm run console`, so that CI can download it while other stages run.
import { installChromium } from '../kit/browser/chromium.ts';

await installChromium();
