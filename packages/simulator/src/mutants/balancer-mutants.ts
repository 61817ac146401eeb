import type { Mutant } from './mutant.ts';

const BALANCER = 'controller/src/balancer';
const HEALING_TEST = `${BALANCER}/healing.test.ts`;
const EVENING_TEST = `${BALANCER}/evening.test.ts`;

/** Bugs in the balancer, its throttle, and the elections during a move. */
export const balancerMutants: readonly Mutant[] = [
  {
    id: 200,
    name: 'the last copy is dropped without consent',
    edits: [
      {
        file: `${BALANCER}/healing.ts`,
        from: 'const isAccepted = (id: NodeId) => conditions.acceptsLoss(id, state);',
        to: "const isAccepted = (id: NodeId) => conditions.is(id, 'isDecommissioning');",
      },
    ],
    test: HEALING_TEST,
  },
  {
    id: 201,
    name: 'replacing the target of a move drops the last copy',
    edits: [
      {
        file: 'controller/src/partitions/reassignment-control.ts',
        from: '.length >= needed) return undefined;',
        to: '.length >= 0) return undefined;',
      },
    ],
    test: HEALING_TEST,
  },
  {
    id: 202,
    name: "the balancer's throttle ignores the produce rate",
    edits: [
      {
        file: 'replication/src/leader/copy-throttle.ts',
        from: 'this.#creditBytes + producedBytes - this.#producedBytes',
        to: '0',
      },
    ],
    test: 'replication/src/replication-throttle.test.ts',
  },
  {
    id: 203,
    name: 'moves under way do not count toward the use of a disk',
    edits: [{ file: `${BALANCER}/plan.ts`, from: 'freeBytes.set(id, free - missing);', to: '' }],
    test: EVENING_TEST,
  },
  {
    id: 204,
    name: 'moves under way hold no slot',
    edits: [{ file: `${BALANCER}/move-slots.ts`, from: 'slots.take(partition, continued);', to: '' }],
    test: HEALING_TEST,
  },
  {
    id: 205,
    name: 'healing continues while a third of the brokers is absent',
    edits: [
      {
        file: `${BALANCER}/conditions.ts`,
        from: 'this.absent.length * 3 >= staying.length',
        to: 'this.absent.length * 3 > staying.length',
      },
    ],
    test: HEALING_TEST,
  },
  {
    id: 206,
    name: 'the balancer moves pinned partitions',
    edits: [{ file: `${BALANCER}/plan.ts`, from: ' && !state.pinned', to: '' }],
    test: EVENING_TEST,
  },
  {
    id: 207,
    name: 'a plan is applied to a partition that has changed meanwhile',
    edits: [{ file: `${BALANCER}/actions.ts`, from: '!isUnchanged || ', to: '' }],
    test: EVENING_TEST,
  },
  {
    id: 208,
    name: 'a plan is applied although the brokers have changed meanwhile',
    edits: [{ file: `${BALANCER}/balancer.ts`, from: 'round.conditions.equals(this.#conditions(now))', to: 'true' }],
    test: EVENING_TEST,
  },
  {
    id: 209,
    name: 'an unclean election prefers the empty target of a reassignment',
    edits: [
      {
        file: 'controller/src/partitions/partition-change.ts',
        from: 'intact.find((id) => !adding.includes(id)) ??',
        to: '',
      },
    ],
    test: 'controller/src/partitions/node-goals.test.ts',
  },
  {
    id: 210,
    name: 'new partitions are placed on a cordoned broker',
    edits: [
      {
        file: 'controller/src/partitions/assignments.ts',
        from: '.filter(({ id }) => mayReceiveReplicas(image, id))',
        to: '',
      },
    ],
    test: 'controller/src/partitions/node-goals.test.ts',
  },
];
