import { withoutCredentials } from "@conun/sdk/internal";

/** What a pipeline's file says of a step's place among others. */
interface NamedStep {
  readonly name?: string | undefined;
  readonly program: string;
  readonly from?: string | readonly string[] | undefined;
}

/** What a step is called. */
export const nameOf = ({ name, program }: NamedStep): string => name ?? withoutCredentials(program);

/**
 * The places of the steps whose outputs each step reads; none where it reads the pipeline's inputs.
 *
 * @param fail Makes the error for a name that is no step above, or that several have.
 */
export function sourcesOf(steps: readonly NamedStep[], fail: (message: string) => Error): number[][] {
  const given = steps.flatMap(({ name }) => name?.toLowerCase() ?? []);
  const twice = given.find((name, at) => given.indexOf(name) !== at);
  if (twice !== undefined) throw fail(`Two steps have the name "${twice}".`);
  return steps.map(({ from }, place) => {
    if (from === undefined) return place === 0 ? [] : [place - 1];
    const above = steps.slice(0, place).map(nameOf);
    return [from].flat().map((name) => {
      const [found, ...others] = above.flatMap((one, at) => (one === name ? [at] : []));
      if (found !== undefined && others.length === 0) return found;
      const known = above.length === 0 ? "There is no earlier step" : `The earlier steps are ${above.join(", ")}`;
      const why = found === undefined ? `${known}.` : "Several earlier steps have that name: give them unique names.";
      throw fail(`Step ${place + 1} reads outputs from "${name}". ${why}`);
    });
  });
}
