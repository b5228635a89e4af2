import { render } from "preact";
import { OBJECTIONS, remembered } from "./browser/remembered.ts";
import { loadNetworks } from "./data/network.ts";
import { Frame } from "./frame/frame.tsx";
import { keepForOffline } from "./offline/register.ts";
import { routes } from "./pages/routes.ts";
import { preload } from "./parts/routes.tsx";
import "./style/base.css";
import "./style/frame.css";
import "./style/parts.css";

function start(): void {
  void loadNetworks();
  preload(routes);
  const root = document.getElementById("app");
  if (root !== null) render(<Frame />, root);
  keepForOffline();
  // Whoever objected to a result has a game to play, whatever page is open.
  if (remembered.get(OBJECTIONS))
    void import("./features/objection/show.tsx").then(({ showObjections }) => showObjections());
}

// What is missing came to Chrome with the first one at last, to other browsers with the second.
if ("canParse" in URL && "any" in AbortSignal) start();
else void import("./older.ts").then(start);
