/** Turns positions into increments. Work that is repeated is not reported twice. */
export function asIncrements(onBytes: ((bytes: number) => void) | undefined): (position: number) => void {
  let reported = 0;
  return (position) => {
    if (position <= reported) return;
    onBytes?.(position - reported);
    reported = position;
  };
}
