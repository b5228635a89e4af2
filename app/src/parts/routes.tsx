import { useSignal } from "@preact/signals";
import type { ComponentType, JSX } from "preact";
import { useEffect, useErrorBoundary } from "preact/hooks";
import { href, place } from "../browser/place.ts";
import { useScrollMemory } from "../browser/scroll-memory.ts";
import { match, type PageParameters } from "../core/match.ts";
import { common as t } from "../text/common.ts";
import { Loading, Trouble } from "./answer.tsx";

export type PageComponent = ComponentType<{ readonly of: PageParameters }>;
/** A page and how to get its code, which is loaded when somebody goes there. */
export type Route = readonly [
  pattern: string,
  load: () => Promise<{ readonly default: PageComponent }>,
  folder?: string,
];

const routeTo = (routes: readonly Route[], path: string): Route | undefined =>
  routes.find(([pattern]) => match(pattern, path) !== undefined);

/** The folder of a page, by which its style sheet knows it. */
const folderOf = ([pattern, , folder]: Route): string => folder ?? (pattern.split("/")[1] || "front");

/** Has the code of the reader's page on its way while the networks are still asked for. */
export function preload(routes: readonly Route[]): void {
  routeTo(routes, place.value.path)?.[1]().catch(() => undefined); // it is asked for again, and then told
}

interface DrawnProps {
  readonly page: PageComponent;
  readonly of: PageParameters;
}

function Drawn({ page: Page, of }: DrawnProps): JSX.Element {
  useScrollMemory();
  return <Page of={of} />;
}

/** The page of the place that the reader is at. */
export function Routes({ routes }: { readonly routes: readonly Route[] }): JSX.Element {
  const { path } = place.value;
  const route = routeTo(routes, path);
  const shown = useSignal<{ readonly route: Route; readonly Component: PageComponent } | undefined>(undefined);
  const failed = useSignal<unknown>(undefined);
  // A page that breaks takes neither the others with it nor the way to them.
  const [broken, mend] = useErrorBoundary();
  useEffect(mend, [path]);
  useEffect(() => {
    if (route === undefined) return;
    let over = false;
    failed.value = undefined;
    route[1]().then(
      ({ default: Component }) => {
        if (over) return;
        document.documentElement.dataset.page = folderOf(route);
        shown.value = { route, Component };
      },
      (error: unknown) => {
        if (!over) failed.value = error;
      },
    );
    return () => {
      over = true;
    };
  }, [route]);
  if (route === undefined) {
    return (
      <div class="notice empty">
        <h1>{t.notFound}</h1>
        <p>{t.notFoundHint}</p>
        <a class="button" href={href("/")}>
          {t.home}
        </a>
      </div>
    );
  }
  const trouble = failed.value ?? broken;
  if (trouble !== undefined) return <Trouble error={trouble} retry={() => location.reload()} />;
  if (shown.value?.route !== route) return <Loading lines={6} />;
  return <Drawn key={path} page={shown.value.Component} of={match(route[0], path) ?? {}} />;
}
