import type { Help } from '../../command.ts';
import { Exit } from '../../command-failure.ts';
import { type CheckArguments, checkModules, checkOptions, FILES, printCheck } from '../../schemas/check-modules.ts';

export const options = checkOptions;

export const help: Help = {
  positionals: { files: FILES },
  examples: [
    ['Check before a deployment', 'moldau schemas check src/topics.ts --url https://registry:8081'],
    ['Check an Avro file', 'moldau schemas check orders-value=avro/order.avsc'],
    ['Skip two retired versions', 'moldau schemas check src/topics.ts --since orders-value=3'],
  ],
};

export async function run(args: CheckArguments): Promise<number> {
  const report = await checkModules(args);
  printCheck(report, args.json);
  return report.schemas.some(({ breaks }) => breaks.length > 0) ? Exit.failed : 0;
}
