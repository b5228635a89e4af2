import { useSignal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { useEffect } from "preact/hooks";
import { href, place } from "../browser/place.ts";
import { relativeTime } from "../core/format.ts";
import { OLD, source } from "../data/history.ts";
import { chooseNetwork, networks } from "../data/network.ts";
import { now } from "../data/now.ts";
import { routesOf, showsMembers } from "../pages/routes.ts";
import { Mark } from "../parts/account.tsx";
import { Preferences } from "../parts/preferences.tsx";
import { Routes } from "../parts/routes.tsx";
import { common as t } from "../text/common.ts";
import { language } from "../text/language.ts";
import { account } from "../wallet/account.ts";
import { MissingNetwork } from "./missing-network.tsx";

const LINKS = ["jobs", "workers", "activity", "economy", "earn"] as const;

type LinkName = (typeof LINKS)[number] | "pay" | "status";

function isClosed(): boolean | undefined {
  const known = networks.value;
  return known.state === "ready" ? known.chosen.closed : known.state === "missing" && known.isClosed;
}

/** Without an invitation, a closed network's kind is unknown, and none of its pages can be opened. */
function isLab(): boolean | undefined {
  const known = networks.value;
  return known.state === "ready" ? known.chosen.lab : isClosed();
}

const linkTo = (name: LinkName): JSX.Element => (
  <Link key={name} path={name === "status" ? "/" : `/${name}`} label={t[name]} />
);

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
      {isClosed() ? <span class="menu grow" /> : <Link path="/earn" label={t.earn} kind="menu" />}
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
        {isClosed() ? linkTo("status") : null}
        {isLab() ? linkTo("jobs") : LINKS.map(linkTo)}
        {known.state === "ready" && showsMembers(known.chosen) ? <Link path="/members" label={t.members} /> : null}
        <span class="grow" />
        {isLab() ? null : linkTo("pay")}
        {isLab() ? null : <Link path="/me" label={<Me />} />}
        {isLab() ? null : <Link path="/new" label={t.post} kind="button small" />}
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
      {isLab() ? null : <a href={href("/about")}>{t.about}</a>}
      {isLab() ? null : <a href={href("/disputes")}>{t.disputes}</a>}
      {known.state === "ready" && (!isLab() || known.networks.length > 1) ? (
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
  const chosen = networks.value.state === "ready" ? networks.value.chosen : undefined;
  useEffect(() => {
    const over = new AbortController();
    if (chosen?.closed) void import("../data/directory.ts").then(({ watchDirectory }) => watchDirectory(over.signal));
    return () => over.abort();
  }, [chosen]);
  return (
    <>
      <button type="button" class="skip" onClick={() => document.getElementById("main")?.focus()}>
        {t.skip}
      </button>
      <Header />
      <main id="main" tabIndex={-1}>
        {chosen ? <Routes key={chosen.id} routes={routesOf(chosen)} /> : <MissingNetwork />}
      </main>
      <Footer />
    </>
  );
}
