/** The option of the commands that delete a queue's progress. */
export const discardOption = {
  'discard-dead-letters': {
    type: 'boolean',
    default: false,
    describe:
      'Delete even if failed records of a queue still wait for their dead letters, which are then never written',
  },
} as const;
