import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import decodeQR from "qr/decode.js";
import { payWords as t } from "../../text/pay/shared.ts";
import "./pay.css";

/** Milliseconds between two looks. */
const PAUSE_MS = 100;
/** Pixels of a picture's longer side that are searched. */
const MOST_PIXELS = 1_280;

export interface CameraProps {
  readonly onCode: (text: string) => void;
  readonly onRefused: () => void;
}

/** The text of the QR code that a video shows now. */
function codeIn(video: HTMLVideoElement, canvas: HTMLCanvasElement): string | undefined {
  const { videoWidth, videoHeight } = video;
  const drawing = canvas.getContext("2d", { willReadFrequently: true });
  if (videoWidth === 0 || drawing === null) return undefined;
  const scale = Math.min(1, MOST_PIXELS / Math.max(videoWidth, videoHeight));
  [canvas.width, canvas.height] = [videoWidth * scale, videoHeight * scale];
  drawing.drawImage(video, 0, 0, canvas.width, canvas.height);
  try {
    return decodeQR(drawing.getImageData(0, 0, canvas.width, canvas.height));
  } catch {
    return undefined; // most pictures have none
  }
}

/** What the camera sees, until it has read a code. It is on only while this is shown, and no picture leaves the page. */
export function Camera({ onCode, onRefused }: CameraProps): JSX.Element {
  const shown = useRef<HTMLVideoElement>(null);
  const told = useRef(onCode);
  told.current = onCode;
  useEffect(() => {
    let isOver = false;
    const watch = async (video: HTMLVideoElement): Promise<void> => {
      const wanted = { facingMode: "environment", width: { ideal: MOST_PIXELS } };
      const stream = await navigator.mediaDevices.getUserMedia({ video: wanted });
      try {
        video.srcObject = stream;
        const canvas = document.createElement("canvas");
        while (!isOver) {
          const text = codeIn(video, canvas);
          if (text !== undefined) return told.current(text);
          await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
        }
      } finally {
        for (const track of stream.getTracks()) track.stop();
      }
    };
    if (shown.current !== null) watch(shown.current).catch(onRefused);
    return () => {
      isOver = true;
    };
  }, []);
  return <video ref={shown} class="pay-camera" aria-label={t.cameraSees} autoplay muted playsInline />;
}
