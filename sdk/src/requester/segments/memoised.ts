/** A pure function that runs once for each object. Most of a long run stays the same from one reading to the next. */
export function memoised<From extends object, To extends object>(derive: (from: From) => To): (from: From) => To {
  const known = new WeakMap<From, To>();
  return (from) => {
    let derived = known.get(from);
    if (derived === undefined) {
      derived = derive(from);
      known.set(from, derived);
    }
    return derived;
  };
}
