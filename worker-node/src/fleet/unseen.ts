/**
 * How machines compute all the same that cannot see whether somebody uses them.
 *
 * @param group Theirs; empty for the hub's own machine, which goes by the hub's configuration.
 */
export function unseenTodo(group: string): string {
  return group === ""
    ? 'If nobody uses the coordinator\'s own machine, set mode = "always" in section [run] of its worker.toml, and start it again.'
    : `If nobody uses machines of the group ${group}, set mode = "always" in [groups.${group}] of the coordinator's fleet.toml.`;
}
