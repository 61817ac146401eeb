// The `moldau` command. Start with command-tree.ts, which lists the commands. main.ts has command-line.ts parse the
// arguments, runs the command, and prints its error. Usage errors: explain-usage.ts. A command calls the SDK, and
// operations/src/ for the logic that it shares with the console.
//
// commands/     Each command's options, help and output are in the file of its name: `moldau up` in up.ts, and
//               `moldau topics describe` in topics/describe.ts. The other folders have the parts that commands share or
//               that are long.
// client/       Options for connecting: connect-options.ts. Client properties files: client-settings.ts,
//               kafka-client-file.ts. `--as-node`: as-node.ts. Commands that Apache Kafka cannot serve: moldau-only.ts.
// cluster/      The local cluster of `moldau up`: start-cluster.ts, node-process.ts, supervise-cluster.ts,
//               stop-nodes.ts. Its settings: plan-settings.ts, common-settings.ts. Its ports: free-ports.ts.
//               `cluster.json`: cluster-file.ts.
// glass/        The console port of `moldau up` (console-server.ts), and the faults that its page injects
//               (cluster-faults.ts).
// records/      `produce` parses lines in line-reader.ts, sends them in send-lines.ts, and reports failures in
//               failed-lines.ts. `consume` prints in print-records.ts, with the formats of record-template.ts.
//               With schemas: record-encoder.ts, record-decoder.ts.
// groups/       Files of offsets for `reset-offsets`: parse-offsets.ts, offsets-in-table.ts.
// queues/       Consuming a queue: print-jobs.ts. Its description: print-queue.ts. Selecting dead letters:
//               select-letters.ts.
// jobs/         Reading a scheduler's changelog: open-job-log.ts. Waiting for the scheduler: await-request.ts.
// reassign/     Printing and starting a plan: run-plan.ts. `--wait`: await-reassignments.ts.
// nodes/        `node roll`: roll-node.ts, restart-methods.ts, roll-progress.ts.
// mirror/       `mirror create` and `alter`: apply-mirror-change.ts. `--adopt`: adopt-topics.ts. The progress bar:
//               await-copy.ts.
// copy/         The progress of `copy`: print-copy.ts. Copying promoted topics back: promoted-topics.ts.
// schemas/      `schemas check` and `push` load modules (import-topics.ts) and compare them (check-schema.ts).
//               `schemas copy`: plan-copy.ts, plan-imports.ts, registry-copy.ts. Finding the registry:
//               open-registry.ts.
// secure/       `moldau secure`: certificates.ts, migrate-to-secured.ts, and the printed snippets in client-lines.ts.
// doctor/       The checks that `doctor` makes as a client: client-findings.ts. `--bundle`: support-bundle.ts.
// kafka-tools/  Kafka's scripts: translate.ts, topics-tool.ts, groups-tool.ts, configs-tool.ts, console-tools.ts,
//               acl-actions.ts.
// terminal/     Tables (format-table.ts), prompts, and the values of options, such as parse-time.ts and
//               parse-duration.ts.
//
// acls/, quotas/, storage/, transactions/, dump/ and grpc/ serve the commands of these subjects.

export {};
