import { expect } from "chai";
import { describeLanLab, invite, map, PATIENCE } from "../lib/lan-lab.ts";
import { until } from "../lib/until.ts";

describeLanLab("a lab on separate machines", (lab) => {
  it("gives a first result after seven commands and three pasted invitations", async () => {
    const { laptop, forStudent } = lab();
    expect(forStudent).to.match(/^https:\/\/10\.78\.0\.10:8600\/tls-/);
    await map(laptop, "photos", 3, 0).succeeds();
  });

  it("serves a user who is added during a job", async () => {
    const { server, laptop, guest, desktops } = lab();
    const job = map(laptop, "before", 4, 15);
    await job.runningOn(desktops);
    await guest.run("conun login", { input: await invite(server, "guest") });
    await map(guest, "newcomer", 2, 0).succeeds();
    await job.succeeds();
  });

  it("ends a revoked user's tasks, and serves the others", async () => {
    const { server, laptop, guest, desktops } = lab();
    const endless = map(guest, "endless", 1, 9999);
    await endless.runningOn(desktops);
    const job = map(laptop, "other", 2, 5);
    await server.run("conun network revoke guest");
    expect(await endless.ended()).not.to.equal(0);
    expect(endless.command.log).to.contain("revoked");
    await until("its tasks have ended", () => !desktops.some((desktop) => desktop.runs("endless")), PATIENCE);
    await job.succeeds();
  });
});
