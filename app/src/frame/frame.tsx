import { useSignal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { useEffect } from "preact/hooks";
import { relativeTime } from "../core/format.ts";
import { OLD, source } from "../data/history.ts";
import { chooseNetwork, networks } from "../data/network.ts";
import { routes } from "../pages/routes.ts";
import { Mark } from "../parts/account.tsx";
import { now } from "../parts/now.ts";
import { common as t } from "../text/common.ts";
import { language } from "../text/language.ts";
import { account } from "../wallet/account.ts";
import { MissingNetwork } from "./missing-network.tsx";
import { href, place } from "./place.ts";
import { Preferences } from "./preferences.tsx";
import { Routes } from "./routes.tsx";

const LINKS = [
  ["/jobs", "jobs"],
  ["/workers", "workers"],
  ["/activity", "activity"],
  ["/economy", "economy"],
  ["/earn", "earn"],
] as const;

function Link({
  path,
  label,
  kind = "",
}: {
  readonly path: string;
  readonly label: ComponentChildren;
  readonly kind?: string;
}): JSX.Element {
  const here = place.value.path === path || place.value.path.startsWith(`${path}/`);
  return (
    <a href={href(path)} class={kind} aria-current={here ? "page" : undefined}>
      {label}
    </a>
  );
}

/** The way to one's own money, with the picture of the account that is used. */
function Me(): JSX.Element {
  const used = account.value;
  return (
    <span class="account" title={used?.address}>
      {used === undefined ? null : <Mark address={used.address} />}
      {t.me}
    </span>
  );
}

function Header(): JSX.Element {
  const open = useSignal(false);
  const [at, known] = [place.value, networks.value];
  useEffect(() => {
    open.value = false;
  }, [at]);
  return (
    <header class="top">
      <a class="brand" href={href("/")}>
        <img src="./icon.svg" alt="" width="26" height="26" />
        CONUN
      </a>
      <Link path="/earn" label={t.earn} kind="menu" />
      <button
        type="button"
        class="plain menu"
        aria-expanded={open.value}
        aria-controls="pages"
        onClick={() => {
          open.value = !open.value;
        }}
      >
        {t.menu}
      </button>
      <nav id="pages" class={open.value ? "open" : ""} aria-label={t.menu}>
        {LINKS.map(([path, name]) => (
          <Link key={path} path={path} label={t[name]} />
        ))}
        {known.state === "ready" && known.chosen.members ? <Link path="/members" label={t.members} /> : null}
        <span class="grow" />
        <Link path="/pay" label={t.pay} />
        <Link path="/me" label={<Me />} />
        <Link path="/new" label={t.post} kind="button small" />
      </nav>
    </header>
  );
}

function Footer(): JSX.Element {
  const known = networks.value;
  const { time = 0, age = 0 } = source.value ?? {};
  return (
    <footer class="bottom">
      {age < OLD ? null : <span>{t.asOf(relativeTime(time, now.value, language.value))}</span>}
      <a href={href("/about")}>{t.about}</a>
      <a href={href("/disputes")}>{t.disputes}</a>
      {known.state === "ready" ? (
        <label>
          {t.network}{" "}
          <select value={known.chosen.id} onChange={(event) => chooseNetwork(event.currentTarget.value)}>
            {known.networks.map((one) => (
              <option key={one.id} value={one.id}>
                {one.id === "local" ? t.ownNetwork : one.name}
              </option>
            ))}
          </select>
        </label>
      ) : null}
      <Preferences />
    </footer>
  );
}

/** The whole app: what stands around every page, and the page. */
export function Frame(): JSX.Element {
  const { state } = networks.value;
  return (
    <>
      <button type="button" class="skip" onClick={() => document.getElementById("main")?.focus()}>
        {t.skip}
      </button>
      <Header />
      <main id="main" tabIndex={-1}>
        {state === "ready" ? <Routes key={networks.value.chosen.id} routes={routes} /> : <MissingNetwork />}
      </main>
      <Footer />
    </>
  );
}
