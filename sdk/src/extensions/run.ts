// The composition root of a job's run. It is apart from the requester's, because the status reads most of the requester.
import type { JobView } from "../requester/types/job-view.ts";
import { WaitingWatch } from "../status/waiting-watch.ts";
import type { WaitingListeners, WaitingObserver } from "./lab.ts";

export const observeWaiting = (job: Pick<JobView, "client" | "hint">, listeners: WaitingListeners): WaitingObserver =>
  new WaitingWatch(job, listeners);
