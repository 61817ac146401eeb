import { main } from './main.ts';

if (process.argv[2] === 'server') (await import('./cluster/v8-flags.ts')).restartWithV8Flags();
await main(process.argv.slice(2));
