/** One call may list all objects of a topic, which takes longer than other admin requests. */
export const STORE_CALL = { timeoutMs: 600_000 } as const;
