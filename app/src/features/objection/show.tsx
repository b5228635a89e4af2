import { render } from "preact";
import { Objections } from "./objections.tsx";

let place: HTMLElement | undefined;

/** Shows the reader's objections below every page, and plays them for as long as the page is open. */
export function showObjections(): void {
  if (place !== undefined) return;
  place = document.createElement("aside");
  place.className = "objections";
  document.body.append(place);
  render(<Objections />, place);
}
