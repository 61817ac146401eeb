/** The class that `subarray` instantiates. Using it directly skips a lookup that costs as much as creating the view. */
export const BufferView = Reflect.get(Buffer, Symbol.species) as new (
  memory: ArrayBufferLike,
  at: number,
  length: number,
) => Buffer;
