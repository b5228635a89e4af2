/** An image has only the fonts of its packages, and plotting libraries replace a missing one without an error. */
import { type CodeLine, quotedLine } from "./code.ts";

const USING_SYSTEM_FONTS: Partial<Record<CodeLine["language"], RegExp>> = {
  r: /\b(png|jpeg|tiff|bmp|svg|cairo_pdf|ggsave)\(/,
  // matplotlib brings its default font.
  python: /font\.(family|sans-serif|serif)|\bfont(name|family) *=|\brc\(["']font["'].*family/,
};

export function fontWarnings(code: readonly CodeLine[]): string[] {
  const drawing = code.find(({ language, text }) => USING_SYSTEM_FONTS[language]?.test(text));
  if (drawing === undefined) return [];
  return [
    `tasks lack this machine's fonts, so the text of ${quotedLine(drawing)} may look different or miss characters. List the fonts that it needs in the file of --env`,
  ];
}
