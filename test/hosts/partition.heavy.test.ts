import { describeHosts } from "./network.ts";

const CUT_SECONDS = Number(process.env.CONUN_CUT_SECONDS ?? 300);

describeHosts("four hosts in a network partition", ({ hosts, amidJobs, standsStill }) => {
  it(`stands still while it is cut in halves for ${CUT_SECONDS} s, and goes on by itself`, function () {
    this.timeout((CUT_SECONDS + 360) * 1000);
    return amidJobs(async () => {
      const mend = hosts().cut([0, 1]);
      await standsStill(CUT_SECONDS).finally(mend);
    });
  });
});
