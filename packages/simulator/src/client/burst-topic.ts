/** The topic that the clients of the pressure faults flood and read. */
export const BURST_TOPIC = 'bursts';
