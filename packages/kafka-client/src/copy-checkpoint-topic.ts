/** The topic in which `moldau copy` keeps its positions. They are valid only in that cluster, so it is never copied. */
export const COPY_CHECKPOINT_TOPIC = '_moldau-copy';
