/** Where a text stands below a mark of a bar: in the middle under it, and never beyond the bar's ends. */
export const placed = (at: number): { readonly left: string; readonly transform: string } => ({
  left: `${at * 100}%`,
  transform: `translateX(${at * -100}%)`,
});
