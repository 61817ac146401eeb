// All RPC methods that nodes serve, grouped by service. Example: `methods.Quorum.Vote`.
export {
  Admin,
  Data,
  Diagnostics,
  Groups,
  Membership,
  Mirrors,
  Operations,
  Queues,
  RemoteStorage,
  Session,
  Transactions,
} from './generated/client.ts';
export { Lanes } from './generated/lane.ts';
export {
  Broker,
  Controller,
  Diagnosis,
  Discovery,
  Figures,
  MirrorReports,
  NodeSettings,
  Participants,
  Quorum,
  Recovery,
  Replication,
  Shares,
} from './generated/peer.ts';
