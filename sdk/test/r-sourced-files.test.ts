import { join } from "node:path";
import { expect } from "chai";
import { sourcesOf } from "../src/node/images/r-sourced-files.ts";
import { Bench } from "./storage/helpers.ts";
import { fixturesOf } from "./support/images.ts";

const bench = new Bench();
const { folderOf } = fixturesOf(bench);
after(() => bench.clean());

async function sentWith(script, beside, { name = "fit.R", files } = {}) {
  const warnings = [];
  const folder = folderOf({ ".here": "", ...beside, [name]: script });
  const options = { files: files && join(folder, files), onNotice: (text) => warnings.push(text) };
  const sources = await sourcesOf(join(folder, name), options);
  return { sent: [...sources.keys()].slice(1).sort(), warning: warnings.join("\n"), sources };
}

describe("the files that an R script sources", () => {
  const HELPERS = { "R/a.R": "", "R/b.r": "", "R/notes.txt": "", "plot.R": "" };

  it("are sent, however the script goes through their folder, and the other R files are named", async () => {
    const listing = 'list.files("R", full.names = TRUE)';
    for (const script of [
      `invisible(lapply(${listing}, source))`,
      `sapply(X = ${listing}, FUN = base::source, encoding = "UTF-8")`,
      `lapply(${listing}, "source")`,
      `lapply(${listing}, sys.source, envir = globalenv())`,
      `Map(source, ${listing})`,
      `purrr::walk(${listing}, source)`,
      `purrr::walk(${listing}, ~ source(.x))`,
      `${listing} |>\n  purrr::map(\n    source\n  )`,
      `plyr::l_ply(${listing}, source)`,
      `for (f in ${listing}) source(f)`,
      `for (f in ${listing}) do.call(source, list(f))`,
      `for (f in ${listing}) do.call("source", list(f))`,
      `for (f in ${listing}) f %>% source`,
      `load <- source\nfor (f in ${listing}) load(f)`,
      'folder <- "./R/"\nfor (f in dir(folder, "[.][Rr]$")) source(paste0(folder, f))',
      'for (f in c("a.R", "b.r")) source(file.path(folder, f))',
      'lapply(Sys.glob("R/*.[Rr]"), \\(f) source(f))',
      'for (n in names) source(sprintf("R/%s.R", n))',
      'walk(fs::dir_ls(here::here("R")), source)',
      'R.utils::sourceDirectory("R")',
      "targets::tar_source()",
    ]) {
      const { sent, warning } = await sentWith(script, HELPERS);
      expect(sent, script).to.eql(["R/a.R", "R/b.r"]);
      expect(warning, script).to.include("Tasks get R/a.R, R/b.r, not plot.R.");
    }
  });

  it("are not confused with a column named source", async () => {
    const script = 'd %>% group_by(id, source); lapply(d$source, nchar); sapply(d, \\(x) c(x, source)); dir("R")';
    expect(await sentWith(script, HELPERS)).to.deep.include({ sent: [], warning: "" });
  });

  it("include those that they source themselves, with their packages", async () => {
    const beside = {
      "lib/all.R": 'lapply(list.files("parts", recursive = TRUE, full.names = TRUE), source)',
      "lib/parts/deep/a.R": 'source("last.R")',
      "last.R": 'library(jsonlite); source("fit.R")',
    };
    const { sent, sources } = await sentWith('source("lib/all.R", chdir = TRUE)', beside);
    expect(sent).to.eql(["last.R", "lib/all.R", "lib/parts/deep/a.R"]);
    expect(sources.get("last.R").packages).to.eql(["jsonlite"]);
  });

  it("come from the project's root with here()", async () => {
    const beside = { "R/a.R": "right", "analysis/R/a.R": "wrong" };
    const found = await sentWith('source(here::here("R", "a.R"))', beside, { name: "analysis/fit.R" });
    expect([String(found.sources.get("R/a.R").bytes), found.warning]).to.eql(["right", ""]);
  });

  it("are named if they are outside of the script's folder, or unknown", async () => {
    const warningOf = async (script) => (await sentWith(script, HELPERS, { name: "analysis/fit.R" })).warning;
    expect(await warningOf('lapply(dir("../R", full.names = TRUE), source)')).to.include("not ../R/a.R, ../R/b.r.");
    expect(await warningOf('source("../plot.R")')).to.include("sources ../plot.R, which tasks will lack");
    expect(await warningOf('lapply(dir(Sys.getenv("LIB")), source)')).to.include("Tasks get only the script");
    expect((await sentWith("", { ".Rprofile": "" })).warning).to.match(/tasks do not read .*\.Rprofile/);
  });

  it("are named if they replace one of --files, and so is the profile of a project above the script", async () => {
    const said = async (beside) =>
      (await sentWith('source("config.R")', beside, { name: "code/fit.R", files: "." })).warning;
    expect(await said({ "config.R": "n <- 1", "code/config.R": "n <- 2" })).to.include("as config.R, and not");
    expect(await said({ "config.R": "n <- 1", "code/config.R": "n <- 1" })).to.equal("");
    expect(await said({ "config.R": "", ".Rprofile": "" })).to.match(/tasks do not read .*\.Rprofile/);
  });

  it("are named unless --files really has them", async () => {
    const given = { "given/lib/a.R": 'source("b.R")' };
    const withFiles = (script, beside) => sentWith(script, { ...given, ...beside }, { files: "given" });
    for (const path of ["lib/a.R", "data/lib/a.R", "/data/lib/a.R"]) {
      expect(await withFiles(`source("${path}")`, { "b.R": "" })).to.deep.include({ sent: ["b.R"], warning: "" });
    }
    expect((await withFiles('source("lib/a.R")')).warning).to.include("lib/a.R sources b.R, which tasks will lack");
    const applied = 'lapply(list.files("R", full.names = TRUE), source)';
    expect(await sentWith(applied, HELPERS, { files: "." })).to.deep.include({ sent: [], warning: "" });
    // Tasks find these files without the folder's name.
    expect((await sentWith(applied, HELPERS, { files: "R" })).sent).to.eql(["R/a.R", "R/b.r"]);
  });
});
