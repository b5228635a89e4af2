// A stand-in for Hugging Face on loopback, for what the real one cannot be made to do: change a model, or keep one private.
import { createHash } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";

const sha1 = (text) => createHash("sha1").update(text).digest("hex");

export async function startModelHub() {
  const models = new Map();
  const server = createServer(({ url }, response) => {
    const [, described] = /^\/api\/models\/(\w+\/\w+)/.exec(url) ?? [];
    const [, name = described, path] = /^\/(\w+\/\w+)\/resolve\/\w+\/(.+)/.exec(url) ?? [];
    const { files, ...facts } = models.get(name) ?? {};
    if (files === undefined) return response.writeHead(404, { "x-error-code": "RepoNotFound" }).end();
    if (described !== undefined) {
      const siblings = Object.entries(files).map(([rfilename, text]) => ({ rfilename, size: text.length }));
      return response.end(JSON.stringify({ id: name, siblings, ...facts }));
    }
    const text = files[path];
    response.writeHead(200, { etag: `"${sha1(text)}"`, "x-repo-commit": facts.sha, "content-length": text.length });
    response.end(text);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    url: `http://127.0.0.1:${server.address().port}`,
    /** Returns the commit. */
    push(name, files, facts = {}) {
      models.set(name, { files, sha: sha1(JSON.stringify(files)), ...facts });
      return models.get(name).sha;
    },
    remove: (name) => models.delete(name),
    stop: () => server.close(),
  };
}
