import type { CommandEntry } from './command.ts';

/** Everything `moldau` can do. Only the file of the command in use is loaded. */
// biome-ignore format: a line for each command
export const commandTree: readonly CommandEntry[] = [
  { usage: 'up [file]', summary: 'Start a cluster on this machine', load: () => import('./commands/up.ts') },
  { usage: 'down', summary: 'Stop the cluster of a directory', load: () => import('./commands/down.ts') },
  { usage: 'node', summary: 'Stop, kill, start or pause single nodes of it', commands: [
    { usage: 'stop <id>', summary: 'Controlled shutdown', load: () => import('./commands/node/stop.ts') },
    { usage: 'kill <id>', summary: 'SIGKILL', load: () => import('./commands/node/kill.ts') },
    { usage: 'start <id>', summary: 'Start it again', load: () => import('./commands/node/start.ts') },
    { usage: 'pause <id>', summary: 'Freeze its process', load: () => import('./commands/node/pause.ts') },
    { usage: 'resume <id>', summary: 'Let it go on', load: () => import('./commands/node/resume.ts') },
  ] },
  { usage: 'secure', summary: 'Give it TLS, logins and rights while it runs', load: () => import('./commands/secure.ts') },
  { usage: 'server [file]', summary: 'Be one node, in the foreground', load: () => import('./commands/server.ts') },

  { usage: 'topics', summary: 'Create, list, describe, alter and delete topics', commands: [
    { usage: 'create <name>', summary: 'Create a topic', load: () => import('./commands/topics/create.ts') },
    { usage: 'list', summary: 'Names, one a line', load: () => import('./commands/topics/list.ts') },
    { usage: 'describe [name]', summary: 'Leaders, replicas, offsets', load: () => import('./commands/topics/describe.ts') },
    { usage: 'alter <name>', summary: 'Add partitions', load: () => import('./commands/topics/alter.ts') },
    { usage: 'delete <names..>', summary: 'Delete topics and their records', load: () => import('./commands/topics/delete.ts') },
    { usage: 'offsets <name>', summary: 'First, next, or at a time', load: () => import('./commands/topics/offsets.ts') },
  ] },
  { usage: 'produce <topic>', summary: 'Send the lines of stdin', load: () => import('./commands/produce.ts') },
  { usage: 'consume <topic>', summary: 'Print records as lines', load: () => import('./commands/consume.ts') },
  { usage: 'redrive <topic>', summary: 'Send dead letters back to where they came from', load: () => import('./commands/redrive.ts') },

  { usage: 'groups', summary: 'Consumer groups: members, offsets, lag', commands: [
    { usage: 'list', summary: 'All groups', load: () => import('./commands/groups/list.ts') },
    { usage: 'describe <group>', summary: 'How far it is behind, who reads what', load: () => import('./commands/groups/describe.ts') },
    { usage: 'reset-offsets <group>', summary: 'Set where a group goes on', load: () => import('./commands/groups/reset-offsets.ts') },
    { usage: 'delete <groups..>', summary: 'Delete groups and their offsets', load: () => import('./commands/groups/delete.ts') },
    { usage: 'delete-offsets <group>', summary: 'Forget topics that it reads no more', load: () => import('./commands/groups/delete-offsets.ts') },
  ] },

  { usage: 'transactions', summary: 'Transactions: what is open, and what hangs', commands: [
    { usage: 'list', summary: 'All transactional ids', load: () => import('./commands/transactions/list.ts') },
    { usage: 'describe <id>', summary: 'Producer, state, partitions', load: () => import('./commands/transactions/describe.ts') },
    { usage: 'abort <id>', summary: 'Abort what is open, and shut its producer out', load: () => import('./commands/transactions/abort.ts') },
    { usage: 'find-hanging [topic]', summary: 'Those that nobody will end', load: () => import('./commands/transactions/find-hanging.ts') },
  ] },

  { usage: 'users', summary: 'Who can log in with a password', commands: [
    { usage: 'add <name>', summary: 'Make a user, or change its password', load: () => import('./commands/users/add.ts') },
    { usage: 'list', summary: 'Users, their mechanisms and roles', load: () => import('./commands/users/list.ts') },
    { usage: 'remove <name>', summary: 'Remove a user, and end its connections', load: () => import('./commands/users/remove.ts') },
  ] },
  { usage: 'acls', summary: 'Who may do what', commands: [
    { usage: 'list', summary: 'Entries, all or those that fit', load: () => import('./commands/acls/list.ts') },
    { usage: 'add', summary: 'Allow or deny operations', load: () => import('./commands/acls/add.ts') },
    { usage: 'remove', summary: 'Remove the entries that fit', load: () => import('./commands/acls/remove.ts') },
    { usage: 'grant <template>', summary: 'All entries of a reader, writer, owner, operator or auditor', load: () => import('./commands/acls/grant.ts') },
    { usage: 'explain', summary: 'Whether somebody may do something, and why', load: () => import('./commands/acls/explain.ts') },
  ] },
  { usage: 'quotas', summary: 'How much users, client ids and addresses may use', commands: [
    { usage: 'list', summary: 'The limits', load: () => import('./commands/quotas/list.ts') },
    { usage: 'use', summary: 'Who uses how much of them now', load: () => import('./commands/quotas/use.ts') },
    { usage: 'set <limits..>', summary: 'As producer_byte_rate=10MB', load: () => import('./commands/quotas/set.ts') },
    { usage: 'remove [names..]', summary: 'These limits, or all of an entity', load: () => import('./commands/quotas/remove.ts') },
  ] },

  { usage: 'brokers', summary: 'The brokers of a cluster', commands: [
    { usage: 'list', summary: 'Where they are and what they carry', load: () => import('./commands/brokers/list.ts') },
  ] },
  { usage: 'quorum', summary: 'The metadata quorum', commands: [
    { usage: 'describe', summary: 'Leader, voters, observers', load: () => import('./commands/quorum/describe.ts') },
  ] },
  { usage: 'configs', summary: 'Settings of topics, groups and brokers', commands: [
    { usage: 'describe <type> [name]', summary: 'topic NAME, group NAME, broker ID, or broker for all', load: () => import('./commands/configs/describe.ts') },
    { usage: 'alter <type> [name]', summary: 'Set and remove, at once', load: () => import('./commands/configs/alter.ts') },
  ] },
  { usage: 'reassign', summary: 'Move partitions between brokers', commands: [
    { usage: 'drain', summary: 'Empty a broker, so that it can go', load: () => import('./commands/reassign/drain.ts') },
    { usage: 'balance', summary: 'Make brokers equally full', load: () => import('./commands/reassign/balance.ts') },
    { usage: 'topic <name>', summary: 'Move one topic, or change its replication factor', load: () => import('./commands/reassign/topic.ts') },
    { usage: 'apply <file>', summary: 'Move partitions to where a file says', load: () => import('./commands/reassign/apply.ts') },
    { usage: 'list', summary: 'Moves under way', load: () => import('./commands/reassign/list.ts') },
    { usage: 'wait', summary: 'Return when they are done', load: () => import('./commands/reassign/wait.ts') },
    { usage: 'cancel [names..]', summary: 'Call them off: TOPIC, TOPIC-PARTITION, or all', load: () => import('./commands/reassign/cancel.ts') },
  ] },
  { usage: 'elect-leaders [topic]', summary: 'Give partitions back to their preferred leaders', load: () => import('./commands/elect-leaders.ts') },

  { usage: 'log', summary: 'Files on disk', commands: [
    { usage: 'dump <path>', summary: 'Print a segment, an index, or a whole replica', load: () => import('./commands/log/dump.ts') },
  ] },
  { usage: 'grpc', summary: 'The gRPC methods of a node, by their .proto files', commands: [
    { usage: 'describe [method]', summary: 'All methods, or the messages of one', load: () => import('./commands/grpc/describe.ts') },
    { usage: 'call <method> [request]', summary: 'Call one with JSON', load: () => import('./commands/grpc/call.ts') },
  ] },
  { usage: 'console [file]', summary: 'Print the link that opens the console', load: () => import('./commands/console.ts') },
  { usage: 'doctor', summary: 'Look for trouble in a cluster', load: () => import('./commands/doctor.ts') },
  { usage: 'perf', summary: 'Measure a cluster', commands: [
    { usage: 'topics', summary: 'Create topics at a steady rate', load: () => import('./commands/perf/topics.ts') },
    { usage: 'produce <topic>', summary: 'Send random records', load: () => import('./commands/perf/produce.ts') },
    { usage: 'consume <topic>', summary: 'Read and forget', load: () => import('./commands/perf/consume.ts') },
  ] },
];
