import type { JobRow } from "@conun/sdk/internal";
import { expect } from "chai";
import { fewCells, isListed, withJobs } from "../src/core/jobs.ts";
import { JobsFeed, type JobsSource } from "../src/data/jobs-feed.ts";

const job = (change: Partial<JobRow> = {}): JobRow => ({
  id: "0x01",
  requester: "0xAb",
  name: "Circles",
  tasks: 20,
  batches: 10,
  settled: 0,
  refunded: 0,
  working: 0,
  shown: 0,
  spent: 0n,
  funded: 1n,
  returned: 0n,
  isClosed: false,
  deadline: 1000,
  postedAt: 0,
  block: 1,
  ...change,
});
const cells = (change: Partial<JobRow>): string =>
  fewCells(job(change), 500)
    .map((state) => state[0])
    .join("");

describe("the list of jobs", () => {
  it("draws a job in a few cells, none of its states left out", () => {
    expect(cells({ batches: 4, settled: 1, shown: 1, working: 1 })).to.equal("dsww");
    expect(cells({ batches: 100_000, settled: 99_999, working: 1 })).to.equal("dddddddddddw");
    expect(cells({ batches: 24, settled: 12, refunded: 12 })).to.equal("ddddddrrrrrr");
    expect(cells({ batches: 3, settled: 1, isClosed: true })).to.equal("drr");
    expect(cells({ batches: 100, settled: 96, shown: 1, working: 1 })).to.equal("dddddddddsww");
  });

  it("finds jobs by who posted them, by their names, and those that go on", () => {
    const all = { requester: undefined, isOpen: false, name: "" };
    expect(isListed(job(), { ...all, requester: "0xaB" }, 0)).to.equal(true);
    expect(isListed(job(), { ...all, requester: "0xcd" }, 0)).to.equal(false);
    expect(isListed(job(), { ...all, name: "circ" }, 0)).to.equal(true);
    expect(isListed(job(), { ...all, isOpen: true }, 0)).to.equal(true);
    expect(isListed(job({ settled: 10 }), { ...all, isOpen: true }, 0)).to.equal(false);
    expect(isListed(job(), { ...all, isOpen: true }, 1000)).to.equal(false);
    expect(isListed(job({ shown: 1 }), { ...all, isOpen: true }, 1000)).to.equal(true);
  });

  it("takes in new jobs on top, and newer states of those that it has", () => {
    const rows = [job({ id: "0x02", block: 2 }), job()];
    const next = withJobs(rows, [job({ settled: 3, name: undefined }), job({ id: "0x03", block: 3 })]);
    expect(next.map(({ id }) => id)).to.deep.equal(["0x03", "0x02", "0x01"]);
    expect(next[2]).to.include({ settled: 3, name: "Circles" });
  });

  describe("of a hundred thousand", () => {
    const COUNT = 100_000;
    const all = { requester: undefined, isOpen: false, name: "" };
    const numbered = (block: number, change: Partial<JobRow> = {}): JobRow =>
      job({ id: `0x${block}`, block, ...change });
    const { signal } = new AbortController();
    let newest = COUNT;
    let asked = 0;
    const source: JobsSource = {
      page: async (after, first) => {
        asked++;
        const from = after === undefined ? newest : after.block - 1;
        const rows = Array.from({ length: Math.min(first, from) }, (_, at) => numbered(from - at));
        return { rows, total: newest, isLast: rows.length < first };
      },
      news: async ({ since, ids }) => ({
        fresh: Array.from({ length: newest - since + 1 }, (_, at) => numbered(newest - at)),
        known: ids.map((id) => numbered(Number(id.slice(2)), { settled: 7 })),
      }),
      names: async () => new Map(),
    };

    it("knows its length at once, and loads as far as somebody scrolls", async () => {
      const feed = new JobsFeed(all, source);
      await feed.look(signal);
      expect(feed.list.value).to.include({ total: COUNT, isWhole: false });
      await feed.show(4_000, 4_030);
      expect(feed.list.value?.rows.length).to.be.within(4_030, 5_100);
      await feed.show(COUNT - 30, COUNT);
      expect(feed.list.value?.rows).to.have.length(COUNT);
      expect(asked).to.be.at.most(102);
      newest = COUNT + 3;
      await feed.look(signal);
      const { rows = [], total } = feed.list.value ?? {};
      expect([rows.length, total, rows[0]?.id]).to.deep.equal([COUNT + 3, COUNT + 3, `0x${COUNT + 3}`]);
      expect(rows.at(-1)).to.include({ id: "0x1", settled: 7 });
      await feed.show(0, 30);
      for (let look = 0; look < 40; look++) {
        newest += 90;
        await feed.look(signal);
      }
      expect(feed.list.value?.rows, "looked at for long").to.have.length.below(2_100);
      expect(feed.list.value).to.include({ total: newest, isWhole: false });
      await feed.show(newest - 30, newest);
      expect(feed.list.value?.rows.at(-1)?.id).to.equal("0x1");
      newest += 500;
      await feed.look(signal);
      expect(feed.list.value?.rows[0]?.id).to.equal(`0x${newest}`);
    });
  });
});
