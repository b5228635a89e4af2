import { isDeepStrictEqual } from "node:util";
import { Command, type Option } from "commander";

/** A command that refuses a repeated option if a value would be lost. Commander itself keeps only the last one. */
export class StrictCommand extends Command {
  override createCommand(name?: string): Command {
    return new StrictCommand(name);
  }

  override addOption(option: Option): this {
    const name = option.attributeName();
    const refuse = (): never => {
      const flag = option.long?.replace(/^--no-/, "--") ?? option.short;
      return this.error(`error: option '${flag}' was given twice with different values; give it once`);
    };
    const isRepeated = (): boolean => this.getOptionValueSource(name) === "cli";
    if (option.negate) {
      this.on(`option:${option.name()}`, () => isRepeated() && this.getOptionValue(name) !== false && refuse());
    } else if ((option.required || option.optional) && !option.variadic) {
      const parse = option.parseArg ?? ((text: string): unknown => text);
      option.argParser((text, earlier: unknown) => {
        const value = parse(text, earlier);
        if (!isRepeated() || isDeepStrictEqual(value, earlier)) return value;
        // A parser that collects values gives another result without the earlier ones.
        return isDeepStrictEqual(value, parse(text, option.defaultValue)) ? refuse() : value;
      });
    }
    return super.addOption(option);
  }
}
