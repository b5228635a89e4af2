export type Listener = (...values: unknown[]) => void;

/** The common methods of Node's `EventEmitter`. */
export class Emitter {
  private readonly registered = new Map<string, readonly { listener: Listener; once: boolean }[]>();

  on(event: string, listener: Listener, once = false): this {
    this.registered.set(event, [...(this.registered.get(event) ?? []), { listener, once }]);
    return this;
  }

  once(event: string, listener: Listener): this {
    return this.on(event, listener, true);
  }

  off(event: string, listener: Listener): this {
    this.registered.set(event, this.registered.get(event)?.filter((one) => one.listener !== listener) ?? []);
    return this;
  }

  removeListener(event: string, listener: Listener): this {
    return this.off(event, listener);
  }

  emit(event: string, ...values: unknown[]): boolean {
    const all = this.registered.get(event) ?? [];
    for (const { listener, once } of all) {
      if (once) this.off(event, listener);
      listener.apply(this, values);
    }
    return all.length > 0;
  }
}
