/** The topic in which every record is checked from its send to the end of the run. Nothing in it is ever deleted. */
export const CHECKED_TOPIC = 'web';
