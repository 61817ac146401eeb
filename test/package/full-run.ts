/** `npm run verify` sets this. Without it, the tests leave out the combinations that repeat most of another. */
export const isFullRun = process.env.PACKAGE_TESTS === 'all';
