/** The short help of the commands that post or plan a job. */
import { type Command, Help, type Option } from "commander";

/** The options that `--help` shows, by heading. A command shows those that it has. */
const EVERYDAY: Readonly<Record<string, readonly string[]>> = {
  "Inputs:": ["--input", "--lines", "--csv", "--encoding", "--arg", "--files", "--seed", "--failed"],
  "Results:": ["--out", "--join", "--final", "--no-wait"],
  "Cost and limits:": ["--budget", "--memory", "--seconds"],
  "Containers:": ["--native", "--env", "--image", "--threads", "--gpus"],
  "Privacy and checks:": ["--pool", "--private", "--check"],
};
const EVERYDAY_GLOBAL: readonly string[] = ["--network", "--output", "--dry-run", "--yes"];

/** Limits a command's `--help` to the everyday options, and adds `--help-all`. Call it after adding all other help texts. */
export function shortenHelp(command: Command): void {
  let showsAll = false;
  const everyday = Object.entries(EVERYDAY).flatMap(([heading, flags]) =>
    flags.flatMap((flag) => command.options.find(({ long }) => long === flag)?.helpGroup(heading) ?? []),
  );
  const others = (): Option[] =>
    new Help()
      .visibleOptions(command)
      .filter((option) => !everyday.includes(option))
      .map((option) => option.helpGroup("Other options:"));
  command
    .configureHelp({
      ...command.configureHelp(),
      visibleOptions: () => (showsAll ? [...everyday, ...others()] : everyday),
      visibleGlobalOptions(this: Help) {
        const all = Help.prototype.visibleGlobalOptions.call(this, command);
        return showsAll ? all : all.filter(({ long = "" }) => EVERYDAY_GLOBAL.includes(long));
      },
      // Commander would order the groups as their options were added.
      groupItems: (_all, visible, headingOf) => Map.groupBy(visible, headingOf),
    })
    .addHelpText("after", () => (showsAll ? "" : `\nRun \`conun job ${command.name()} --help-all\` for all options.`))
    .option("--help-all", "display help with all options")
    .on("option:help-all", () => {
      showsAll = true;
      command.help();
    });
}
