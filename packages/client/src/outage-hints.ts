/** The remedies for an outage. On Kafka they name no command or behavior of Moldau. */
export interface OutageHints {
  /** For errors that have no hint of their own. */
  readonly diagnosis: string;
  readonly unavailable: string;
  readonly commitTimeout: string;
  readonly throttled: string;
}

const moldau: OutageHints = {
  diagnosis: "run moldau doctor, or check the brokers' logs",
  unavailable:
    'check that a majority of the controllers is running and that this is a client port; list several brokers, because one may be down',
  commitTimeout: 'check that a majority of the controllers is running',
  throttled: 'send less, or raise the quota: see moldau quotas list',
};

const kafka: OutageHints = {
  diagnosis: "check the brokers' logs, and that this client can reach their advertised.listeners",
  unavailable:
    'check that the brokers are running and that this is a client port; list several brokers, because one may be down',
  commitTimeout: "check that the group's coordinator is running",
  throttled: 'send less, or raise the quota with kafka-configs.sh',
};

export function outageHints({ isKafka }: { readonly isKafka?: boolean | undefined }): OutageHints {
  return isKafka ? kafka : moldau;
}
