import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { describeLanLab, map, PATIENCE, startServer, startWorker } from "../lib/lan-lab.ts";
import { until } from "../lib/until.ts";

describeLanLab("a lab whose machines are switched off", (lab) => {
  it("finishes a job whose desktop is switched off", async () => {
    const { laptop, desktops } = lab();
    const job = map(laptop, "power-cut", 4, 15);
    const desktop = await job.runningOn(desktops);
    await desktop.switchOff();
    await job.succeeds();
    const isShownAsOff = async () => new RegExp(`${desktop.name} +off`).test((await laptop.run("conun status")).out);
    await until("the status says so", isShownAsOff, PATIENCE);
    await desktop.switchOn();
    await startWorker(desktop, "start");
  });

  it("finishes a job while the server restarts", async () => {
    const { server, laptop, desktops } = lab();
    const job = map(laptop, "restart", 4, 15);
    await job.runningOn(desktops);
    await server.switchOff();
    await until("the tasks end without it", () => !desktops.some((desktop) => desktop.runs("restart")), PATIENCE);
    await server.switchOn();
    await startServer(server);
    await job.succeeds();
  });

  it("keeps its invitations when the server gets another address", async () => {
    const { server, laptop, desktops, forDesktops, forStudent } = lab();
    const moved = (text) => text.replaceAll("10.78.0.10", "10.78.0.99");
    for (const machine of [server, ...desktops]) await machine.switchOff();
    const settings = join(server.folder, "lab/server/member.toml");
    writeFileSync(settings, moved(readFileSync(settings, "utf8")));
    await server.switchOn("10.78.0.99");
    await startServer(server);
    for (const desktop of desktops) await desktop.switchOn();
    await Promise.all(desktops.map((desktop) => startWorker(desktop, "join --containers", moved(forDesktops))));
    await laptop.run("conun login", { input: moved(forStudent) });
    await map(laptop, "moved", 2, 0).succeeds();
    expect((await server.run("conun status")).out.match(/^\s*pc\S+/gm)).to.have.length(2);
  });
});
