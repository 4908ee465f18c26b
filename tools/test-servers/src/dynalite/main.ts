/*
 * Runs dynalite, with the failures and settings of DynamoDB that it lacks. Arguments: host, port and data folder.
 * A request to /control changes the behavior with its JSON body, and returns the statistics.
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { createRequire } from "node:module";
import { json } from "node:stream/consumers";
import type { DynaliteBehavior, DynaliteStatistics } from "./start-dynalite.ts";

const [host, port, path] = process.argv.slice(2);
const dynalite: (options: object) => Server = createRequire(import.meta.url)("dynalite");
const emulator = dynalite({ path, createTableMs: 0, deleteTableMs: 0, updateTableMs: 0 });

let behavior: DynaliteBehavior = {};
const blocked: (() => void)[] = [];
const open = new Set<ServerResponse>();
const sockets = new Set<object>();
const calls: Record<string, number> = {};

async function control(request: IncomingMessage, response: ServerResponse): Promise<void> {
  sockets.delete(request.socket);
  if (request.method === "POST") behavior = (await json(request)) as DynaliteBehavior;
  if (!behavior.isBlocked) for (const proceed of blocked.splice(0)) proceed();
  const statistics: DynaliteStatistics = { connections: sockets.size, requests: open.size, calls };
  response.setHeader("connection", "close").end(JSON.stringify(statistics));
}

function serve(request: IncomingMessage, response: ServerResponse): void {
  const [, operation = ""] = String(request.headers["x-amz-target"]).split(".");
  calls[operation] = (calls[operation] ?? 0) + 1;
  // Node.js caches its own header, which is stale after the process has been paused.
  response.sendDate = false;
  if (!behavior.omitsDate) response.setHeader("date", new Date().toUTCString());
  const reply = behavior.replies?.[operation] ?? behavior.replies?.["*"];
  if (reply === undefined || reply.count === 0) {
    emulator.emit("request", request, response);
    return;
  }
  if (reply.count !== undefined) reply.count -= 1;
  request.resume();
  response.writeHead(reply.status, {
    "content-type": "application/x-amz-json-1.0",
    ...reply.headers,
  });
  response.end(JSON.stringify(reply.body));
}

const server = createServer((request, response) => {
  if (request.url === "/control") {
    void control(request, response);
    return;
  }
  open.add(response);
  response.on("close", () => open.delete(response));
  if (behavior.isBlocked) blocked.push(() => serve(request, response));
  else serve(request, response);
});
server.on("connection", (socket) => {
  sockets.add(socket);
  socket.on("close", () => sockets.delete(socket));
});
server.keepAliveTimeout = 60_000;
server.listen(Number(port), host);
