/**
 * The sinks whose rejected write leaves nothing behind that `open` must clean up. The runner does not open them between the
 * halves of a rejected batch, because each write compares the stored offset itself.
 */
export const statelessSinks = new WeakSet<object>();
