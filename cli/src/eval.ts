/** First argument that has a single executable run the code in the second. */
export const EVAL = ":eval";
