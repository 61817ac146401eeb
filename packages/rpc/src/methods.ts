// All RPC methods that nodes serve, grouped by service. Example: `methods.Quorum.Vote`.
export { Admin, Data, Groups, Membership, Operations, Session, Transactions } from './generated/client.ts';
export { Lanes } from './generated/lane.ts';
export { Broker, Controller, Discovery, Figures, Participants, Quorum, Replication } from './generated/peer.ts';
