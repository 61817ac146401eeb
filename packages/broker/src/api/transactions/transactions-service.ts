import { methods } from '@moldau/rpc';
import {
  abortHanging,
  commitTransactionOffsets,
  describeTransactions,
  endTransaction,
  listTransactions,
  openTransactions,
} from '@moldau/translation';
import type { ClientMethods, ServedMethod } from '../../grpc/client-methods.ts';
import type { ApiBroker } from '../api-broker.ts';

/** The gRPC service `moldau.client.v1.Transactions`. Each method translates to a Kafka API. */
export function transactionsService(broker: ApiBroker, clients: ClientMethods): ServedMethod[] {
  const { Transactions } = methods;
  return [
    clients.unary(Transactions.CommitOffsets, commitTransactionOffsets),
    clients.unary(Transactions.End, endTransaction),
    clients.unary(Transactions.List, (request, client, reply) => {
      const coverage = broker.transactions.coordinator.shards.watchCoverage();
      listTransactions(request, client, (response) => reply({ ...response, ...coverage() }));
    }),
    clients.unary(Transactions.Describe, describeTransactions),
    clients.unary(Transactions.Open, openTransactions),
    clients.unary(Transactions.AbortHanging, abortHanging),
  ];
}
