// The entry point of scripts such as `kafka-topics.sh`, which are translated to `moldau` commands.
import { main } from '../main.ts';
import { translate } from './translate.ts';

await main(process.argv.slice(2), translate);
