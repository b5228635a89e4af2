import encodeQR from "qr";

/** A text as a code for cameras: two of its rows in a line, white on black whatever colours the terminal has. */
export function qrText(text: string): string {
  return encodeQR(text, "ascii").trimEnd().replace(/^.*$/gm, "\x1b[40;97m$&\x1b[0m");
}
