import { isDeepStrictEqual } from "node:util";

/** Two values of each kind that an option may take. */
const SAMPLES = [
  ...[
    "2",
    "3",
    "0.6",
    "0.7",
    "600",
    "700",
    "5000",
    "6000",
    "200000",
    "300000",
    "3.12",
    "3.13",
    "a/b",
    "c/d",
    "one",
    "two",
  ],
  ...["1", "2"].flatMap((digit) => [`0x${digit.repeat(40)}`, `0x${digit.repeat(64)}`, `https://host${digit}.example`]),
  ...["1h", "2h", "1GB", "2GB", "2030-01-01", "2030-01-02", "2030-01", "2030-02", "votes", "proofs"],
];

/** The value of an option after these arguments, or the error. */
function parsed(command, option, texts) {
  command.setOptionValueWithSource(option.attributeName(), option.defaultValue, "default");
  try {
    for (const text of texts) command.emit(`option:${option.name()}`, text);
    return command.getOptionValue(option.attributeName());
  } catch (error) {
    return error;
  }
}

/** Gives each option of these commands two different values. Returns the flags by what came of it. */
export function repeatEveryOption(commands) {
  const outcomes = { collected: [], refused: [], dropped: [], untried: [] };
  for (const command of commands) {
    command.configureOutput({ writeErr: () => undefined });
    for (const option of command.options.filter((one) => one.required || one.optional)) {
      const alone = (text) => parsed(command, option, [text]);
      const valid = (option.argChoices ?? SAMPLES).values().filter((text) => !(alone(text) instanceof Error));
      const texts = valid.take(2).toArray();
      const both = parsed(command, option, texts);
      const isLost = texts.some((text) => isDeepStrictEqual(both, alone(text)));
      const kept = /given twice/.test(both?.message)
        ? "refused"
        : isLost || both instanceof Error
          ? "dropped"
          : "collected";
      outcomes[texts.length < 2 ? "untried" : kept].push(`${command.name()} ${option.long}`);
    }
  }
  return outcomes;
}
