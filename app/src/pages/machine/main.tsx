// What `conun-worker page` serves. It stands without the app's frame, which needs a network and leads to wallets.
import { render } from "preact";
import "../../style/base.css";
import "../../style/frame.css";
import "../../style/parts.css";
import icon from "../../../public/icon.svg";
import { Preferences } from "../../parts/preferences.tsx";
import { MachinePage } from "./machine.tsx";
import { follow } from "./owner.ts";

void follow();

const root = document.getElementById("app");
if (root !== null) {
  render(
    <>
      <header class="top">
        <span class="brand">
          <img src={icon} alt="" width="26" height="26" />
          CONUN
        </span>
      </header>
      <main>
        <MachinePage />
      </main>
      <footer class="bottom">
        <Preferences />
      </footer>
    </>,
    root,
  );
}
