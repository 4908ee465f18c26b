/**
 * Runs Lua scripts as Redis does, in one interpreter for all simulated servers. Scripts cannot set globals, so no state
 * passes between runs. The interpreter is Lua 5.4 and Redis has 5.1; the differential test compares the two.
 * Values are passed through Lua's C API, because wasmoon's own conversion of tables is several times slower.
 */
import { createHash } from "node:crypto";
import { LUA_REGISTRYINDEX, LuaFactory, LuaReturn, LuaType } from "wasmoon";
import { OK } from "./commands.ts";
import { ReplyError } from "./reply-error.ts";

/** Executes a command of a script. It throws a `ReplyError` for an error reply. */
type Execute = (command: readonly string[]) => unknown;

/** The globals of a Redis script. The chunk receives the host functions as arguments. */
const ENVIRONMENT = `
local execute, sha1hex = ...
unpack = table.unpack
redis = {pcall = execute, sha1hex = sha1hex}
function redis.call(...)
  local reply = execute(...)
  if type(reply) == 'table' and reply.err then error(reply) end
  return reply
end
KEYS, ARGV = {}, {}
local function undefined(_, name) error('global variable ' .. name .. ' is not defined') end
setmetatable(_G, {__index = undefined, __newindex = undefined})`;

const lua = await new LuaFactory().getLuaModule();
const state = lua.luaL_newstate();
/** Registry references of the compiled scripts, by source. */
const compiled = new Map<string, bigint>();
/** The script that is running. A defect is an exception that must not unwind the interpreter's stack. */
let running: { readonly execute: Execute; defect?: unknown } | undefined;

lua.luaL_openlibs(state);
compile(ENVIRONMENT);
pushFunction(executeForScript);
pushFunction(([text = ""]) => sha1(text));
if (lua.lua_pcallk(state, 2, 0, 0, 0, null) !== LuaReturn.Ok) throw new Error(textAt(-1));

/** Returns the reply of a script, which is a `ReplyError` if the script fails. */
export function runScript(
  source: string,
  { keys, argv }: { readonly keys: readonly string[]; readonly argv: readonly string[] },
  execute: Execute,
): unknown {
  push(keys);
  lua.lua_setglobal(state, "KEYS");
  push(argv);
  lua.lua_setglobal(state, "ARGV");
  lua.lua_rawgeti(state, LUA_REGISTRYINDEX, referenceTo(source));
  running = { execute };
  const isOk = lua.lua_pcallk(state, 0, 1, 0, 0, null) === LuaReturn.Ok;
  const reply = replyAtTop();
  lua.lua_settop(state, 0);
  if (running.defect !== undefined) throw running.defect;
  return isOk || reply instanceof ReplyError ? reply : new ReplyError(`ERR ${String(reply)}`);
}

export function sha1(text: string): string {
  return createHash("sha1").update(text).digest("hex");
}

function referenceTo(source: string): bigint {
  let reference = compiled.get(source);
  if (reference === undefined) {
    compile(source);
    reference = BigInt(lua.luaL_ref(state, LUA_REGISTRYINDEX));
    compiled.set(source, reference);
  }
  return reference;
}

/** Pushes the compiled chunk. */
function compile(source: string): void {
  const size = Buffer.byteLength(source);
  const result = lua.luaL_loadbufferx(state, source, size, "@user_script", "t");
  if (result !== LuaReturn.Ok) throw new Error(`a script does not compile: ${textAt(-1)}`);
}

function executeForScript(command: readonly string[]): unknown {
  try {
    return running?.execute(command);
  } catch (error) {
    if (error instanceof ReplyError) return error;
    if (running !== undefined) running.defect ??= error;
    return new ReplyError("ERR the simulated server failed");
  }
}

function pushFunction(body: (args: readonly string[]) => unknown): void {
  const callback = (): number => {
    push(body(Array.from({ length: lua.lua_gettop(state) }, (_, index) => textAt(index + 1))));
    return 1;
  };
  lua.lua_pushcclosure(state, lua.module.addFunction(callback, "ii"), 0);
}

/** Converts a reply to a Lua value by the rules of Redis: null is false, and an error or a status is a table. */
function push(reply: unknown): void {
  if (reply === OK) pushField("ok", "OK");
  else if (typeof reply === "string") lua.lua_pushstring(state, reply);
  else if (typeof reply === "number") lua.lua_pushinteger(state, BigInt(reply));
  else if (reply instanceof ReplyError) pushField("err", reply.message);
  else if (Array.isArray(reply)) pushList(reply);
  else lua.lua_pushboolean(state, 0);
}

function pushField(name: string, text: string): void {
  lua.lua_createtable(state, 0, 1);
  lua.lua_pushstring(state, text);
  lua.lua_setfield(state, -2, name);
}

function pushList(items: readonly unknown[]): void {
  lua.lua_createtable(state, items.length, 0);
  for (const [index, item] of items.entries()) {
    push(item);
    lua.lua_rawseti(state, -2, BigInt(index + 1));
  }
}

/** Formats a whole number without the ".0" that Lua 5.4 appends to a float. */
function textAt(index: number): string {
  return lua.lua_type(state, index) === LuaType.Number
    ? String(lua.lua_tonumberx(state, index, null))
    : lua.lua_tolstring(state, index, null);
}

/** Converts a Lua value to a reply by the rules of Redis: numbers are truncated, and true is 1. */
function replyAtTop(): unknown {
  switch (lua.lua_type(state, -1)) {
    case LuaType.String:
      return textAt(-1);
    case LuaType.Number:
      return Math.trunc(lua.lua_tonumberx(state, -1, null));
    case LuaType.Boolean:
      return lua.lua_toboolean(state, -1) === 0 ? null : 1;
    case LuaType.Table:
      return errorAtTop() ?? listAtTop();
    default:
      return null;
  }
}

function errorAtTop(): ReplyError | undefined {
  const isError = lua.lua_getfield(state, -1, "err") === LuaType.String;
  const error = isError ? new ReplyError(textAt(-1)) : undefined;
  lua.lua_pop(state, 1);
  return error;
}

/** A list ends at its first nil. */
function listAtTop(): readonly unknown[] {
  const items: unknown[] = [];
  while (lua.lua_rawgeti(state, -1, BigInt(items.length + 1)) !== LuaType.Nil) {
    items.push(replyAtTop());
    lua.lua_pop(state, 1);
  }
  lua.lua_pop(state, 1);
  return items;
}
