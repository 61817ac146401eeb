// `methods.Quorum.Vote`: every method that nodes serve.
export { Admin, Data, Groups, Membership, Session, Transactions } from './generated/client.ts';
export { Lanes } from './generated/lane.ts';
export { Broker, Controller, Figures, Participants, Quorum, Replication } from './generated/peer.ts';
