/** The few things of a service worker that ours uses: TypeScript knows them only where there is no `document`. */
export interface LifeEvent extends Event {
  waitUntil(work: Promise<unknown>): void;
}

export interface FetchEvent extends Event {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}

export interface MessageEvent extends LifeEvent {
  readonly ports: readonly MessagePort[];
}

export interface WorkerScope {
  readonly location: Location;
  addEventListener(name: "install" | "activate", listen: (event: LifeEvent) => void): void;
  addEventListener(name: "message", listen: (event: MessageEvent) => void): void;
  addEventListener(name: "fetch", listen: (event: FetchEvent) => void): void;
}
