/** Describes a lab's machines by its setting. */
export const trustText = (isTrusted: boolean): string =>
  isTrusted ? "trusted: results do not wait for spot checks" : "not declared trusted: jobs wait for their spot checks";
