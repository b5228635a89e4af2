import { type Clock, install } from "@sinonjs/fake-timers";

/** Replaces timers, `Date` and `performance` in each test of the enclosing suite. Not for tests that open sockets. */
export function useFakeClock(): { advance(ms: number): Promise<unknown> } {
  let clock: Clock;
  beforeEach(() => {
    const timers = ["setTimeout", "clearTimeout", "setInterval", "clearInterval"] as const;
    clock = install({ now: Date.now(), toFake: [...timers, "Date", "performance"], shouldClearNativeTimers: true });
  });
  afterEach(() => clock.uninstall());
  return { advance: (ms) => clock.tickAsync(ms) };
}
