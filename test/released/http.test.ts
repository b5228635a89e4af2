import { type Path, ROUTES } from "@conun/sdk/internal/pay";
import { expect } from "chai";
import { ROOT } from "../../scripts/lib/workspace.ts";
import { type HttpOffer, httpOf } from "../../scripts/released/http/http.ts";
import { scriptOf } from "../lib/command.ts";
import { changed } from "./lib/compare.ts";
import { releasesWith } from "./lib/releases.ts";

describe("released HTTP interfaces", function () {
  this.timeout(600_000);
  let today: HttpOffer;
  before(async () => {
    today = await httpOf(ROOT, scriptOf);
  });

  for (const { name, offer } of releasesWith("http")) {
    const { servers, hubRequests } = offer("http");
    for (const [server, responses] of Object.entries(servers)) {
      it(`${server}: responds as in ${name}`, () => {
        expect(changed(server, responses, today.servers[server])).to.deep.equal([]);
      });
    }

    it(`payment hub: accepts the request bodies of ${name}'s clients`, () => {
      const refused = Object.entries(hubRequests).filter(
        ([path, body]) => !ROUTES[path as Path].request.safeParse(body).success,
      );
      expect(refused).to.deep.equal([]);
    });
  }
});
