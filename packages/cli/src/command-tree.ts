import type { CommandEntry } from './command.ts';

/** All commands of `moldau`. Only the module of the command that runs is loaded. */
// biome-ignore format: a line for each command
export const commandTree: readonly CommandEntry[] = [
  { usage: 'up [file]', summary: 'Start a local cluster', load: () => import('./commands/up.ts') },
  { usage: 'down', summary: 'Stop a local cluster', load: () => import('./commands/down.ts') },
  { usage: 'node', summary: 'List, restart, remove and prepare nodes, or control those of a local cluster', commands: [
    { usage: 'list', summary: 'List all nodes, with their goals and whether a restart is safe', load: () => import('./commands/node/list.ts') },
    { usage: 'decommission [ids..]', summary: 'Remove nodes from the cluster for good', load: () => import('./commands/node/decommission.ts') },
    { usage: 'recommission <ids..>', summary: 'Cancel a decommission, or admit a decommissioned node again', load: () => import('./commands/node/recommission.ts') },
    { usage: 'maintenance <id>', summary: 'Get permission to stop a node', load: () => import('./commands/node/maintenance.ts') },
    { usage: 'roll [ids..]', summary: 'Restart the nodes one at a time', load: () => import('./commands/node/roll.ts') },
    { usage: 'stop <id>', summary: 'Stop a node with a controlled shutdown', load: () => import('./commands/node/stop.ts') },
    { usage: 'kill <id>', summary: 'Kill a node with SIGKILL', load: () => import('./commands/node/kill.ts') },
    { usage: 'start <id>', summary: 'Start a stopped node', load: () => import('./commands/node/start.ts') },
    { usage: 'pause <id>', summary: 'Freeze a node with SIGSTOP', load: () => import('./commands/node/pause.ts') },
    { usage: 'resume <id>', summary: 'Resume a paused node', load: () => import('./commands/node/resume.ts') },
    { usage: 'format [file]', summary: 'Found a cluster on this node alone, with --standalone', load: () => import('./commands/node/format.ts') },
    { usage: 'mark-restored <file>', summary: 'Mark a directory as a copy from a backup', load: () => import('./commands/node/mark-restored.ts') },
  ] },
  { usage: 'secure', summary: 'Enable TLS, authentication and ACLs on a running local cluster', load: () => import('./commands/secure.ts') },
  { usage: 'server [file]', summary: 'Run one node in the foreground', load: () => import('./commands/server.ts') },
  { usage: 'storage', summary: 'Manage tiered storage', commands: [
    { usage: 'status', summary: 'Show whether each broker reaches the object store, and what waits for upload', load: () => import('./commands/storage/status.ts') },
    { usage: 'check [topics..]', summary: 'Find missing, corrupt and unused objects in the store', load: () => import('./commands/storage/check.ts') },
    { usage: 'list', summary: 'List the topics in the store, also those of other clusters', load: () => import('./commands/storage/list.ts') },
    { usage: 'restore [topic]', summary: 'Create topics from their objects in the store', load: () => import('./commands/storage/restore.ts') },
    { usage: 'purge <id>', summary: 'Delete the objects of a topic that this cluster does not use', load: () => import('./commands/storage/purge.ts') },
    { usage: 'format [file]', summary: 'Same as moldau node format', isAlias: true, load: () => import('./commands/node/format.ts') },
    { usage: 'mark-restored <file>', summary: 'Same as moldau node mark-restored', isAlias: true, load: () => import('./commands/node/mark-restored.ts') },
  ] },

  { usage: 'topics', summary: 'Manage topics', commands: [
    { usage: 'create <name>', summary: 'Create a topic', load: () => import('./commands/topics/create.ts') },
    { usage: 'list', summary: 'List topic names', load: () => import('./commands/topics/list.ts') },
    { usage: 'describe [name]', summary: 'Show the leader, ISR and offsets of each partition', load: () => import('./commands/topics/describe.ts') },
    { usage: 'alter <name>', summary: 'Add partitions to a topic', load: () => import('./commands/topics/alter.ts') },
    { usage: 'delete <names..>', summary: 'Delete topics and their records', load: () => import('./commands/topics/delete.ts') },
    { usage: 'offsets <name>', summary: 'Look up the offsets at the log start, the log end or a time', load: () => import('./commands/topics/offsets.ts') },
  ] },
  { usage: 'produce <topic>', summary: 'Produce each line of stdin as a record', load: () => import('./commands/produce.ts') },
  { usage: 'consume <topic>', summary: 'Consume records and print one per line', load: () => import('./commands/consume.ts') },
  { usage: 'copy', summary: 'Copy topics and group offsets from one cluster to another, exactly once', load: () => import('./commands/copy.ts') },
  { usage: 'redrive <topic>', summary: 'Send dead letters back to their original topics', load: () => import('./commands/redrive.ts') },

  { usage: 'schemas', summary: 'Manage the schemas of a schema registry', commands: [
    { usage: 'check <files..>', summary: 'Check that the schemas of typed topics break no consumer', load: () => import('./commands/schemas/check.ts') },
    { usage: 'push <files..>', summary: 'Check the schemas of typed topics, and register them', load: () => import('./commands/schemas/push.ts') },
    { usage: 'list [prefix]', summary: 'List the subjects and their latest versions', load: () => import('./commands/schemas/list.ts') },
    { usage: 'get [subject] [number]', summary: 'Print a schema', load: () => import('./commands/schemas/get.ts') },
    { usage: 'config [subject]', summary: 'Show or set a compatibility level', load: () => import('./commands/schemas/config.ts') },
    { usage: 'delete <subject> [number]', summary: 'Delete a subject or one of its versions', load: () => import('./commands/schemas/delete.ts') },
    { usage: 'copy', summary: 'Copy one registry to another, with the same ids', load: () => import('./commands/schemas/copy.ts') },
    { usage: 'skip-ids', summary: 'Skip the ids that lost schemas may have had', load: () => import('./commands/schemas/skip-ids.ts') },
  ] },

  { usage: 'groups', summary: 'Manage consumer groups', commands: [
    { usage: 'list', summary: 'List consumer groups and queues', load: () => import('./commands/groups/list.ts') },
    { usage: 'describe <group>', summary: "Show a consumer group's lag and members", load: () => import('./commands/groups/describe.ts') },
    { usage: 'reset-offsets <group>', summary: "Reset a consumer group's offsets", load: () => import('./commands/groups/reset-offsets.ts') },
    { usage: 'delete <groups..>', summary: 'Delete consumer groups or queues, and their offsets', load: () => import('./commands/groups/delete.ts') },
    { usage: 'delete-offsets <group>', summary: "Delete a consumer group's offsets for topics it no longer consumes", load: () => import('./commands/groups/delete-offsets.ts') },
  ] },

  { usage: 'queues', summary: 'Manage queues, which are share groups', commands: [
    { usage: 'create <group>', summary: 'Create a queue and its dead-letter topic, or change its settings', load: () => import('./commands/queues/create.ts') },
    { usage: 'list', summary: 'List the queues, their workers and their backlogs', load: () => import('./commands/queues/list.ts') },
    { usage: 'describe <group>', summary: "Show a queue's progress, its workers, and why it is stalled", load: () => import('./commands/queues/describe.ts') },
    { usage: 'inflight <group>', summary: 'List the records that the workers of a queue hold', load: () => import('./commands/queues/inflight.ts') },
    { usage: 'reset <group>', summary: 'Make a queue start again at other offsets', load: () => import('./commands/queues/reset.ts') },
    { usage: 'delete-offsets <group>', summary: "Delete a queue's progress in topics that it no longer reads", load: () => import('./commands/queues/delete-offsets.ts') },
    { usage: 'delete <group>', summary: 'Delete a queue with its progress and its settings', load: () => import('./commands/queues/delete.ts') },
  ] },

  { usage: 'apps', summary: 'Show the state of topologies, schedulers, sources and sinks', commands: [
    { usage: 'list', summary: 'List the applications and their states', load: () => import('./commands/apps/list.ts') },
    { usage: 'describe <name>', summary: "Show an application's tasks, steps, topics and errors", load: () => import('./commands/apps/describe.ts') },
    { usage: 'forget <name>', summary: "Delete an application's status reports", load: () => import('./commands/apps/forget.ts') },
  ] },
  { usage: 'jobs', summary: 'Inspect, cancel and run scheduled jobs', commands: [
    { usage: 'list <name>', summary: "List a scheduler's waiting jobs by their next time", load: () => import('./commands/jobs/list.ts') },
    { usage: 'get <name> <id>', summary: 'Show a waiting job and the record that it will write', load: () => import('./commands/jobs/get.ts') },
    { usage: 'cancel <name> <id>', summary: 'Cancel a job', load: () => import('./commands/jobs/cancel.ts') },
    { usage: 'run <name> <id>', summary: 'Write a waiting job now', load: () => import('./commands/jobs/run.ts') },
  ] },

  { usage: 'transactions', summary: 'Inspect and abort transactions', commands: [
    { usage: 'list', summary: 'List transactional ids and their states', load: () => import('./commands/transactions/list.ts') },
    { usage: 'describe <id>', summary: "Show a transaction's producer, state and partitions", load: () => import('./commands/transactions/describe.ts') },
    { usage: 'abort <id>', summary: 'Abort an open transaction and fence its producer', load: () => import('./commands/transactions/abort.ts') },
    { usage: 'find-hanging [topic]', summary: 'Find hanging transactions', load: () => import('./commands/transactions/find-hanging.ts') },
  ] },

  { usage: 'mirror', summary: 'Copy topics from another cluster, with the same offsets', commands: [
    { usage: 'create <name>', summary: 'Start copying topics and group offsets from another cluster', load: () => import('./commands/mirror/create.ts') },
    { usage: 'list', summary: 'List the mirrors', load: () => import('./commands/mirror/list.ts') },
    { usage: 'describe <name>', summary: 'Show the state, lag and faults of a mirror', load: () => import('./commands/mirror/describe.ts') },
    { usage: 'alter <name>', summary: 'Change the options or credentials of a mirror', load: () => import('./commands/mirror/alter.ts') },
    { usage: 'pause <name> [topics..]', summary: 'Stop copying topics', load: () => import('./commands/mirror/pause.ts') },
    { usage: 'resume <name> [topics..]', summary: 'Continue copying after a pause or a fault', load: () => import('./commands/mirror/resume.ts') },
    { usage: 'verify <name> [topics..]', summary: 'Compare the records with those of the source', load: () => import('./commands/mirror/verify.ts') },
    { usage: 'promote <name> [topics..]', summary: 'Make topics writable once their copy is complete', load: () => import('./commands/mirror/promote.ts') },
    { usage: 'failover <name> [topics..]', summary: 'Make topics writable at once, because the source is lost', load: () => import('./commands/mirror/failover.ts') },
    { usage: 'resync <name> <topic>', summary: 'Discard the records in which a topic differs from the source', load: () => import('./commands/mirror/resync.ts') },
    { usage: 'acls <name>', summary: 'Show or copy the ACLs of the source', load: () => import('./commands/mirror/acls.ts') },
    { usage: 'delete <name>', summary: 'Delete a mirror whose topics are promoted', load: () => import('./commands/mirror/delete.ts') },
  ] },

  { usage: 'users', summary: 'Manage SCRAM users and their roles', commands: [
    { usage: 'add <name>', summary: 'Create a user, or change its password or roles', load: () => import('./commands/users/add.ts') },
    { usage: 'list', summary: 'List users with their SCRAM mechanisms and roles', load: () => import('./commands/users/list.ts') },
    { usage: 'remove <name>', summary: 'Remove a user and close its connections', load: () => import('./commands/users/remove.ts') },
  ] },
  { usage: 'acls', summary: 'Manage ACLs', commands: [
    { usage: 'list', summary: 'List all ACLs, or those that match a filter', load: () => import('./commands/acls/list.ts') },
    { usage: 'add', summary: 'Add ACLs that allow or deny operations', load: () => import('./commands/acls/add.ts') },
    { usage: 'remove', summary: 'Remove the ACLs that match a filter', load: () => import('./commands/acls/remove.ts') },
    { usage: 'grant <template>', summary: 'Add the ACLs of a reader, writer, sink, owner, operator or auditor', load: () => import('./commands/acls/grant.ts') },
    { usage: 'explain', summary: 'Explain why an operation is allowed or denied', load: () => import('./commands/acls/explain.ts') },
  ] },
  { usage: 'quotas', summary: 'Manage client quotas', commands: [
    { usage: 'list', summary: 'List quotas', load: () => import('./commands/quotas/list.ts') },
    { usage: 'use', summary: 'Show current quota usage and throttle times', load: () => import('./commands/quotas/use.ts') },
    { usage: 'set <limits..>', summary: 'Set quotas for a user, client id or IP address', load: () => import('./commands/quotas/set.ts') },
    { usage: 'remove [names..]', summary: 'Remove quotas from a user, client id or IP address', load: () => import('./commands/quotas/remove.ts') },
  ] },

  { usage: 'brokers', summary: 'Inspect brokers', commands: [
    { usage: 'list', summary: 'List brokers with their addresses, states and partition counts', load: () => import('./commands/brokers/list.ts') },
  ] },
  { usage: 'quorum', summary: 'Inspect and recover the metadata quorum', commands: [
    { usage: 'describe', summary: "Show the quorum's leader, voters and observers", isDefault: true, load: () => import('./commands/quorum/describe.ts') },
    { usage: 'recover <file>', summary: 'Rebuild the quorum after a majority of its voters is lost for good', load: () => import('./commands/quorum/recover.ts') },
  ] },
  { usage: 'configs', summary: 'Manage the settings of topics, groups and brokers', commands: [
    { usage: 'describe <type> [name]', summary: 'Show the settings of a topic, group or broker', load: () => import('./commands/configs/describe.ts') },
    { usage: 'alter <type> [name]', summary: 'Change the settings of a topic, group or broker atomically', load: () => import('./commands/configs/alter.ts') },
  ] },
  { usage: 'reassign', summary: 'Reassign partitions between brokers', commands: [
    { usage: 'drain', summary: 'Move all replicas off a broker', load: () => import('./commands/reassign/drain.ts') },
    { usage: 'balance', summary: 'Spread replicas and leaders evenly across brokers', load: () => import('./commands/reassign/balance.ts') },
    { usage: 'topic <name>', summary: 'Reassign one topic, or change its replication factor', load: () => import('./commands/reassign/topic.ts') },
    { usage: 'apply <file>', summary: 'Apply a reassignment plan from a file', load: () => import('./commands/reassign/apply.ts') },
    { usage: 'list', summary: 'List the reassignments in progress', load: () => import('./commands/reassign/list.ts') },
    { usage: 'wait', summary: 'Wait for all reassignments, then remove their throttle', load: () => import('./commands/reassign/wait.ts') },
    { usage: 'cancel [names..]', summary: 'Cancel reassignments', load: () => import('./commands/reassign/cancel.ts') },
  ] },
  { usage: 'logdirs', summary: 'Inspect log directories, and move replicas between them', commands: [
    { usage: 'list', summary: 'Show the state and use of each log directory', isDefault: true, load: () => import('./commands/logdirs/list.ts') },
    { usage: 'move <replicas..>', summary: 'Move replicas to another log directory of their broker', load: () => import('./commands/logdirs/move.ts') },
  ] },
  { usage: 'balance', summary: 'Show what the balancer moves and what it waits for', load: () => import('./commands/balance.ts') },
  { usage: 'elect-leaders [topic]', summary: 'Run a preferred or unclean leader election', load: () => import('./commands/elect-leaders.ts') },

  { usage: 'log', summary: 'Inspect log files on disk', commands: [
    { usage: 'dump <path>', summary: 'Print a segment, an index or all files of a replica', load: () => import('./commands/log/dump.ts') },
  ] },
  { usage: 'grpc', summary: 'Inspect and call the gRPC API', commands: [
    { usage: 'describe [method]', summary: 'List the gRPC methods, or show the messages of one', load: () => import('./commands/grpc/describe.ts') },
    { usage: 'call <method> [request]', summary: 'Call a gRPC method with a JSON request', load: () => import('./commands/grpc/call.ts') },
  ] },
  { usage: 'console [file]', summary: 'Print the link that opens the web console', load: () => import('./commands/console.ts') },
  { usage: 'doctor', summary: 'Check a cluster for problems and suggest remedies', load: () => import('./commands/doctor.ts') },
  { usage: 'perf', summary: 'Run performance tests', commands: [
    { usage: 'topics', summary: 'Measure topic creation at a fixed rate', load: () => import('./commands/perf/topics.ts') },
    { usage: 'produce <topic>', summary: 'Measure producer throughput and latency', load: () => import('./commands/perf/produce.ts') },
    { usage: 'consume <topic>', summary: 'Measure consumer throughput', load: () => import('./commands/perf/consume.ts') },
  ] },
];
