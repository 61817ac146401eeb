/** One step of `npm run verify`. Parts that share a name are selected together. */
export interface Part {
  readonly name: string;
  /** A script of package.json, and its arguments. */
  readonly command: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

/** Read by the tests that draw cases at random. */
const fullCounts = {
  MOLDAU_MESSAGES: '10000',
  RAFT_SEEDS: '10000',
  CONTROLLER_RUNS: '5000',
  GROUP_RUNS: '10000',
  STORAGE_SEEDS: '1000',
  KILLED_WORKER_RECORDS: '20000',
  MEMBER_RUNS: '1000',
};

const everyRound = '--only rounds --only rounds-acks-1 --only rounds-unflushed';
const groups = '--client group-churn --client consumer-group-churn --seconds 180';
const transactions = '--client exactly-once --client kafka-streams --seconds 300';

/** Everything that `npm run verify` runs, in order. `freshSeed` is the first of the seeds that no earlier commit has seen. */
export function verifyParts(freshSeed: string): Part[] {
  const part = (name: string, command: string): Part => ({ name, command: command.split(' ') });
  return [
    {
      ...part('tests', 'test:all --testTimeout=3600000'),
      env: { ...fullCounts, CLI_PROCESSES: '1', CHART_NODES: '1', DELETED_OBJECTS: '1000000' },
    },
    part('sim', 'sim --seeds 1000 --start 1 --hashes test/simulation/hashes.json'),
    part('sim', `sim --seeds 100 --start ${freshSeed}`),
    part('models', 'models'),
    part('sim', `sim --profile operations --seeds 100 --start ${freshSeed}`),
    part('sim', `sim --profile disaster --seeds 50 --start ${freshSeed}`),
    part('sim', `sim --profile transactional-run --seeds 100 --start ${freshSeed}`),
    part('sim', `sim --profile log-dirs --seeds 50 --start ${freshSeed}`),
    part('sim', `sim --profile mirror --seeds 50 --start ${freshSeed}`),
    part('sim', `sim --profile queue --seeds 50 --start ${freshSeed}`),
    part('sim', `sim --profile tiered --seeds 50 --start ${freshSeed}`),
    part('mutants', 'sim:mutants'),
    part('mutants', 'models --mutants'),
    part('mutants', 'costs:plants'),
    part('differential', 'differential'),
    part('differential', 'differential:rights'),
    part('fuzz', 'fuzz --frames 1000000'),
    part('conformance', 'conformance'),
    part('conformance', `conformance ${groups}`),
    part('conformance', `conformance ${groups} --secure`),
    part('conformance', `conformance ${transactions}`),
    part('conformance', `conformance ${transactions} --secure`),
    part('conformance', 'conformance --client quota-tools --quota-seconds 30'),
    part('conformance', 'conformance --client compaction --megabytes 500 --kills 100'),
    { ...part('handover', 'test:all test/handover/planned-changes'), env: { HANDOVER_FULL: '1' } },
    part('mirroring', 'mirroring'),
    part('queues', 'bench queues'),
    part('tiering', 'bench tiering'),
    part('chaos', 'chaos'),
    part('chaos', `chaos ${everyRound} --rounds 40 --seconds 180`),
    part('chaos', 'chaos --only history --seconds 1200'),
    part('dns', 'dns'),
    part('kubernetes', 'kubernetes'),
    part('console', 'console:whole'),
    { ...part('package', 'test:package'), env: { PACKAGE_TESTS: 'all' } },
    part('containers', 'image'),
    part('containers', 'containers'),
  ];
}
