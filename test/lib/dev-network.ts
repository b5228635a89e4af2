/** Starts `conun dev` on free ports, with challenge windows of seconds, because many tests wait until results are final. */
export const TEST_DEV = ["dev", "--port", "0", "--storage-port", "0", "--min-window", "1"] as const;
