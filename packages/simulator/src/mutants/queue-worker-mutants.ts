import type { Mutant } from './mutant.ts';

const machine = 'client/src/queue/queue-machine.ts';
const test = 'client/src/queue/queue-machine.test.ts';

/** Bugs with which a worker of the SDK loses a record or a lock. */
export const queueWorkerMutants: readonly Mutant[] = [
  {
    id: 370,
    name: 'a worker reports the records of a damaged batch as gaps',
    edits: [{ file: machine, from: 'AckType.return : AckType.release', to: 'AckType.return : AckType.gap' }],
    test,
  },
  {
    id: 371,
    name: 'a worker does not renew its locks at a new leader',
    edits: [{ file: machine, from: 'this.#locks.renewNow(partition);', to: '' }],
    test,
  },
  {
    id: 372,
    name: 'a worker waits for a former leader to confirm its acknowledgements',
    edits: [{ file: machine, from: 'this.#outbox.sendAllAgain(partition);', to: '' }],
    test,
  },
  {
    id: 373,
    name: 'one lost lock fails all acknowledgements of its range',
    edits: [{ file: 'client/src/queue/outbox.ts', from: 'acknowledgements.length > 1', to: 'false' }],
    test,
  },
  {
    id: 374,
    name: 'a suspect record starts while a second one may be on its way',
    edits: [{ file: machine, from: 'link.holdsSuspect && !link.hasBarrier', to: 'true' }],
    test,
  },
  {
    id: 375,
    name: 'a worker lists its partitions before it has checked the settings',
    edits: [{ file: machine, from: 'link.hasSettings ? link.partitions : []', to: 'link.partitions' }],
    test,
  },
];
