/** A picture that can be drawn on a canvas. It goes through <img>, which runs no script and loads nothing. */
export async function decodePicture({
  bytes,
  type,
}: {
  readonly bytes: Uint8Array;
  readonly type: string;
}): Promise<HTMLImageElement> {
  const picture = new Image();
  picture.src = URL.createObjectURL(new Blob([bytes as Uint8Array<ArrayBuffer>], { type }));
  try {
    await picture.decode();
    return picture;
  } finally {
    URL.revokeObjectURL(picture.src);
  }
}

/** @throws RangeError where the browser has no room for it. */
export const pngOf = (canvas: HTMLCanvasElement): Promise<Blob> =>
  new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob === null ? reject(new RangeError("No room for the picture.")) : resolve(blob)));
  });
