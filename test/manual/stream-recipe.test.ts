import { fork } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { get, type IncomingMessage } from "node:http";
import path from "node:path";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { rootFolder } from "../../scripts/workspace.mjs";
import { snippetsOf } from "./snippet.ts";
import { SnippetProject } from "./snippet-project.ts";

const POLL = { timeout: 15_000 };

/** Replaces the recipe's work. It sends one chunk, and then awaits the test's command. It yields even after a loss. */
const WORK = `try {
    yield "first";
    const command = await nextCommand();
    if (command === "more") yield "more";
    if (command === "more") await nextCommand();
    if (command === "throw") throw new Error("the work failed");
    if (command === "lose") await locks.breakLock("conversations/7", { any: true });
    if (command === "lose" && !signal.aborted) await once(signal, "abort");
    if (command === "lose unnoticed") {
      // A manager notices its own breakLock at once, but another manager's only at its next request.
      const other = await connectLocks();
      await other.breakLock("conversations/7", { any: true }).finally(() => other.close());
    }
    yield "last";
  } finally {
    process.send("stopped");
  }`;

/** Replaces the recipe's demonstration. Like a framework, it pipes the body, and cancels it if the client disconnects. */
const SERVER = `
import { on, once } from "node:events";
import { createServer } from "node:http";
import { pipeline, Readable } from "node:stream";

const commands = on(process, "message");
const nextCommand = async () => (await commands.next()).value[0];

const server = createServer(async (request, response) => {
  if (request.url === "/held") return response.end(String((await locks.inspect("conversations/7")).held));
  const { status, body } = await reply(7);
  pipeline(Readable.fromWeb(body), response.writeHead(status), (error) => {
    if (error) process.send(error.code ?? error.message);
  });
}).listen(0, "127.0.0.1", () => process.send(server.address().port));

process.on("message", async (command) => {
  if (command !== "exit") return;
  server.close();
  server.closeAllConnections();
  await locks.close();
  process.disconnect();
});`;

const project = new SnippetProject();
afterAll(() => project.remove());

function replaced(text: string, from: string, to: string): string {
  if (!text.includes(from)) throw new Error(`the recipe no longer has ${from}`);
  return text.replace(from, to);
}

function program(): string {
  const page = readFileSync(path.join(rootFolder, "docs/guides/recipes.md"), "utf8");
  const recipe = snippetsOf("recipes.md", page).find(({ text }) => text.includes("ReadableStream"));
  if (recipe === undefined) throw new Error("no recipe streams a response");
  const working = replaced(recipe.text, 'yield "the reply";', WORK);
  const demonstration = "console.log(await (await reply(7)).text());\nawait locks.close();";
  return project.programOf({ ...recipe, text: replaced(working, demonstration, SERVER) });
}

/** Sends a request on its own connection. `ending` resolves with "end", or with the code of the client's error. */
async function open(url: string) {
  const [response] = (await once(get(url, { agent: false }), "response")) as [IncomingMessage];
  const chunks: string[] = [];
  response.setEncoding("utf8").on("data", (chunk: string) => chunks.push(chunk));
  const ending = once(response, "end").then(
    () => "end",
    (error: NodeJS.ErrnoException) => error.code,
  );
  return { response, ending, text: () => chunks.join("") };
}

async function read(url: string): Promise<string> {
  const { response, ending, text } = await open(url);
  expect(await ending).toBe("end");
  return `${response.statusCode} ${text()}`;
}

async function startServer() {
  const file = program();
  const child = fork(file, {
    cwd: path.dirname(file),
    env: { ...process.env, HOLDFAST_URL: `file:./${randomUUID()}` },
    execArgv: ["--unhandled-rejections=strict"],
    silent: true,
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  const exited = once(child, "exit");
  const stderr = child.stderr?.toArray().then((chunks) => chunks.join(""));
  const [port] = await Promise.race([
    once(child, "message"),
    exited.then(async () => [await stderr]),
  ]);
  expect(port).toBeTypeOf("number");
  const url = `http://127.0.0.1:${port}`;
  const events: unknown[] = [];
  child.on("message", (event) => events.push(event));

  /** Starts a reply, and checks that it holds the lock in mid-stream. */
  async function startReply() {
    const reply = await open(url);
    expect(reply.response.statusCode).toBe(200);
    await expect.poll(reply.text, POLL).toBe("first");
    expect(await read(url)).toBe("409 busy");
    return reply;
  }

  /** Checks that the lock is free for a whole further reply, and that the process ends with nothing unhandled. */
  async function expectRecovery(): Promise<void> {
    await expect.poll(() => read(`${url}/held`), POLL).toBe("200 false");
    const next = await startReply();
    child.send("finish");
    expect([await next.ending, next.text()]).toEqual(["end", "firstlast"]);
    child.send("exit");
    expect({ exit: await exited, stderr: await stderr }).toEqual({ exit: [0, null], stderr: "" });
  }

  return {
    url,
    events,
    send: (command: string) => child.send(command),
    startReply,
    expectRecovery,
  };
}

test("a streamed reply holds its lock, which is free when the client sees the end", async () => {
  const server = await startServer();
  const reply = await server.startReply();
  server.send("finish");
  expect([await reply.ending, reply.text()]).toEqual(["end", "firstlast"]);
  expect(await read(`${server.url}/held`)).toBe("200 false");
  await server.expectRecovery();
});

test("a disconnect stops the work at its next yield, and only then frees the lock", async () => {
  const server = await startServer();
  const reply = await server.startReply();
  reply.response.destroy();
  await expect.poll(() => server.events, POLL).toEqual(["ERR_STREAM_PREMATURE_CLOSE"]);
  expect(await read(server.url)).toBe("409 busy");
  server.send("more");
  await expect.poll(() => server.events, POLL).toEqual(["ERR_STREAM_PREMATURE_CLOSE", "stopped"]);
  await server.expectRecovery();
});

test.each([
  { fault: "the work throws", command: "throw", error: "the work failed" },
  { fault: "the lock is lost", command: "lose", error: "LEASE_LOST" },
  { fault: "the lock is lost unnoticed", command: "lose unnoticed", error: "LEASE_LOST" },
])(
  "if $fault in mid-stream, the client gets an error and the lock is free",
  async ({ command, error }) => {
    const server = await startServer();
    const reply = await server.startReply();
    server.send(command);
    await expect.poll(() => Promise.race([reply.ending, "open"]), POLL).toBe("ECONNRESET");
    await expect.poll(() => server.events, POLL).toContain(error);
    expect(server.events).toContain("stopped");
    await server.expectRecovery();
  },
);
