import { fileURLToPath } from 'node:url';
import { serverProgram } from '../cluster/server-program.ts';
import { type Arguments, type Help, repeatable } from '../command.ts';

export const options = {
  set: { ...repeatable, describe: 'A node setting, as name=value; it overrides the file' },
  join: {
    ...repeatable,
    describe:
      'The peer address of any node of the cluster to join, as host:port; it sets controller.quorum.bootstrap.servers',
  },
  'add-scram': {
    ...repeatable,
    describe: 'A SCRAM user for a new cluster, as SCRAM-SHA-512=[name=alice,password=…] or @FILE',
    defaultDescription: '$MOLDAU_ADD_SCRAM',
  },
} as const;

export const help: Help = {
  positionals: { file: "The node's .properties file" },
  examples: [
    ['Run a node, overriding one setting of its file', 'moldau server node-4.properties --set broker.rack=b'],
    ['Add a node to a running cluster', 'moldau server --join one:9093 --set listeners=PLAINTEXT://two:9092'],
  ],
};

/** Runs the server in this process. The server reads `process.argv`, so its arguments are put there first. */
export async function run(args: Arguments<typeof options, { readonly file?: string }>): Promise<never> {
  const program = serverProgram();
  const sets = [
    ...args.set.flatMap((set) => ['--set', set]),
    ...args.join.flatMap((seed) => ['--join', seed]),
    ...args.addScram.flatMap((user) => ['--add-scram', user]),
  ];
  process.argv = [process.execPath, fileURLToPath(program), ...(args.file === undefined ? [] : [args.file]), ...sets];
  await import(program.href);
  return new Promise(() => {});
}
