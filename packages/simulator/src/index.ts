// Runs the real nodes and clients in simulated time, with faults that follow from a seed. Start with run/run-seed.ts,
// which main.ts calls for each seed. It draws options, builds a cluster, runs workloads under faults, repairs
// everything, and checks the result. No product code is here. See docs/development/simulation.md.
//
// run/        The options of a seed: draw-options.ts, features.ts. Flags: command-line.ts. Required coverage:
//             seed-result.ts.
// kernel/     Virtual time and the order of events: scheduler.ts. A run's hash: trace.ts.
// machine/    A machine and its processes. Their other I/O ports are in ../disk/, ../network/ and ../store/.
// source/     A scripted Kafka cluster from which mirrors copy.
// cluster/    The nodes of a run: cluster-world.ts. Those of a scripted test: scripted-nodes.ts.
// client/     The workloads, beginning with workload.ts, and with a folder for each larger feature.
// faults/     fault-plan.ts injects the faults of fault.ts.
// checks/     Invariants of the nodes' state, beginning with cluster-monitor.ts.
// history/    Invariants of what clients have observed, beginning with client-history.ts.
// scenarios/  Tests of fixed sequences, in a folder for each feature.
// models/     Exhaustive searches of small systems: explore.ts.
// mutants/    Deliberate bugs that the checks must detect.
// recording/  Records a run for the console's replication page.
// io/         Runs seeds on several threads.

export { GroupMember, type MemberPorts } from './client/group/group-member.ts';
export { Workload, type WorkloadOptions } from './client/workload.ts';
export { ClusterWorld } from './cluster/cluster-world.ts';
export type { ClusterOptions } from './cluster/node-options.ts';
export { ClientHistory, type HistoryCheck } from './history/client-history.ts';
export { GroupHistory } from './history/group-history.ts';
export { historyChecks } from './history/history-checks.ts';
export { SeededRandom } from './kernel/seeded-random.ts';
export type { SeedOptions } from './run/run-seed.ts';
export type { SeedResult } from './run/seed-result.ts';
