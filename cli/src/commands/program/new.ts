import { readdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { cliError } from "../../errors.ts";
import { makeFolder, writeNamed } from "../../files.ts";
import type { Context } from "../../globals.ts";
import { COMMAND } from "../../name.ts";
import { argumentText } from "../../output/words.ts";
import { SAMPLES, TEMPLATES, type Template } from "./templates.ts";

/** `conun program new FOLDER --lang LANGUAGE`: a program to begin with. */
export async function newCommand(
  context: Context,
  folder: string,
  { lang }: { readonly lang: keyof typeof TEMPLATES },
): Promise<void> {
  const there = await readdir(folder).catch(() => []);
  if (there.length > 0) {
    throw cliError("OUTPUT_EXISTS", `${folder} is not empty.`, { hint: "Choose a new or empty folder." });
  }
  const template: Template = TEMPLATES[lang];
  const at = (name: string): string => argumentText(join(folder, name));
  const steps = [
    ...(template.build === undefined ? [] : [`(cd ${at("")} && ${template.build})`]),
    `${COMMAND} program check ${at(template.program)} --input ${at("inputs/1.txt")} --expect ${at("expected.txt")}`,
    `${COMMAND} job map ${at(template.program)} ${at("inputs")}`,
  ];
  const what = "Prints the mean of the numbers that it reads. From the folder in which you created this one, run:";
  const readme = `# Mean\n\n${what}\n\n\`\`\`sh\n${steps.join("\n")}\n\`\`\`\n`;
  const files = Object.entries({ ...template.files, ...SAMPLES, "README.md": readme });
  for (const [name, text] of files) {
    await makeFolder(dirname(join(folder, name)));
    await writeNamed(join(folder, name), text);
  }
  context.out.result(
    { ok: true, folder, files: files.map(([name]) => name), steps },
    [`created ${folder}; next steps:`, ...steps.map((step) => `  ${step}`)].join("\n"),
  );
}
