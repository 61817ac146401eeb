import type { Mutant } from './mutant.ts';

const LOG = 'server/src/quorum/metadata-log.ts';
const LOG_TEST = 'server/src/io/metadata-voters.test.ts';
const PLAN = 'controller/src/voters/voter-plan.ts';
const CONTROL_TEST = 'controller/src/voters/voter-control.test.ts';
const REQUESTS_TEST = 'controller/src/voters/voter-requests.test.ts';

/** Bugs in how a node stores the voter sets, and in how the controller changes them. */
export const voterMutants: readonly Mutant[] = [
  {
    id: 155,
    name: 'the metadata log keeps a voter set after its truncation',
    edits: [{ file: LOG, from: 'this.voterHistory.truncateTo(this.endOffset);', to: '' }],
    test: LOG_TEST,
  },
  {
    id: 156,
    name: 'a metadata snapshot holds the newest voter set instead of the committed one',
    edits: [
      {
        file: 'server/src/quorum/metadata-follower.ts',
        from: 'this.#writing = true;',
        to: 'this.#writing = true; loader.image.setVoters(this.#options.log.voterHistory.latest?.voters.voters);',
      },
    ],
    test: LOG_TEST,
  },
  {
    id: 157,
    name: 'a starting node reads only the committed voter sets',
    edits: [{ file: LOG, from: 'while (from < this.endOffset) {', to: 'while (from < this.committedOffset) {' }],
    test: LOG_TEST,
  },
  {
    id: 158,
    name: "a node keeps its voter sets when the leader's snapshot replaces its log",
    edits: [{ file: LOG, from: 'this.#resetVoters(endOffset);', to: '' }],
    test: LOG_TEST,
  },
  {
    id: 159,
    name: "a voter change does not advance the controller's image",
    edits: [
      {
        file: 'controller/src/runtime/active-controller.ts',
        from: 'image.advance({ offset: appended.offset, epoch: this.#epoch });',
        to: '',
      },
    ],
    test: CONTROL_TEST,
  },
  {
    id: 160,
    name: 'the controller records the voters without raising operations.version first',
    edits: [{ file: 'controller/src/voters/voter-control.ts', from: 'this.#gate.isOpen ?', to: 'true ?' }],
    test: CONTROL_TEST,
  },
  {
    id: 161,
    name: 'a lost voter is removed although no standby is ready',
    edits: [{ file: PLAN, from: 'ready.length > 0 ? lost[0]', to: 'standbys.length > 0 ? lost[0]' }],
    test: CONTROL_TEST,
  },
  {
    id: 162,
    name: 'a live voter is removed before its replacement is added',
    edits: [{ file: PLAN, from: 'leaving.find(({ isFetching }) => !isFetching)', to: 'leaving[0]' }],
    test: CONTROL_TEST,
  },
  {
    id: 163,
    name: 'a second directory with the id of a running voter replaces it',
    edits: [
      {
        file: 'controller/src/voters/quorum-members.ts',
        from: "silentMs > configuration['broker.session.timeout.ms'] &&",
        to: '',
      },
    ],
    test: CONTROL_TEST,
  },
  {
    id: 164,
    name: 'brokers are unfenced before the founders vote',
    edits: [{ file: 'controller/src/brokers/broker-control.ts', from: ' && isFounded', to: '' }],
    test: CONTROL_TEST,
  },
  {
    id: 165,
    name: 'AddRaftVoter and RemoveRaftVoter respond before the change is committed',
    edits: [{ file: 'controller/src/voters/voter-waits.ts', from: 'if (!ackWhenCommitted) return', to: 'return' }],
    test: REQUESTS_TEST,
  },
  {
    id: 166,
    name: 'RemoveRaftVoter counts voters that another request is removing',
    edits: [
      {
        file: 'controller/src/voters/voter-requests.ts',
        from: 'id !== voterId && exclusion === undefined',
        to: 'id !== voterId',
      },
    ],
    test: REQUESTS_TEST,
  },
];
