/** Callbacks for a command's result, invoked synchronously by the driver. `LockCall` explains why this is a class. */
export class ReplyHandlers {
  readonly succeed: (reply: unknown) => void;
  readonly fail: (error: unknown) => void;

  constructor(succeed: (reply: unknown) => void, fail: (error: unknown) => void) {
    this.succeed = succeed;
    this.fail = fail;
  }
}

/** The ioredis internals that `commandSender` uses. */
interface Commands {
  readonly options?: Readonly<Record<string, unknown>>;
  call(name: string): unknown;
  sendCommand?(command: object): unknown;
}

type Sender = (command: readonly string[], handlers: ReplyHandlers) => void;
type CommandClass = new (command: readonly string[], handlers: ReplyHandlers) => object;

/** Options that need the driver's own command objects. */
const SPECIAL_OPTIONS = [
  "keyPrefix",
  "commandTimeout",
  "showFriendlyErrorStack",
  "enableAutoPipelining",
];

/** Precomputed headers for common lengths. They halve the time and memory needed to serialize a command. */
const HEADS: readonly string[] = Array.from({ length: 128 }, (_, length) => headOf(length));

/** One command class for each loaded copy of ioredis. */
const classes = new WeakMap<object, CommandClass>();

/**
 * Returns a function that sends lightweight command objects through ioredis. Creating one of the driver's own
 * commands costs as much as the rest of an acquire, and adds two promises. Returns undefined if the client's
 * options need those commands.
 */
export function commandSender(client: object): Sender | undefined {
  const commands = client as Commands;
  const { options = {} } = commands;
  if (typeof commands.sendCommand !== "function") return undefined;
  if (SPECIAL_OPTIONS.some((option) => options[option])) return undefined;
  const model = driverCommand(commands);
  if (model === undefined) return undefined;
  const OwnCommand = classes.get(model) ?? commandClass(model);
  classes.set(model, OwnCommand);
  // Look the method up for each command, because tracing libraries replace it.
  return (command, handlers) => void commands.sendCommand?.(new OwnCommand(command, handlers));
}

/** Finds the prototype of the driver's commands by creating a command that is never sent. */
function driverCommand({ call }: Commands): object | undefined {
  try {
    const nowhere = { options: {}, sendCommand: (command: unknown) => command };
    const command: unknown = Reflect.apply(call, nowhere, ["evalsha"]);
    // A client that only imitates ioredis may return a rejected promise.
    if (command instanceof Promise) command.catch(() => {});
    const model: unknown = Object.getPrototypeOf(command);
    return typeof model === "object" && model !== null && "toWritable" in model ? model : undefined;
  } catch {
    return undefined;
  }
}

/** The class inherits from the driver's command, so any other method that ioredis calls still works. */
function commandClass(model: object): CommandClass {
  class OwnCommand {
    readonly name: string;
    /** A function that is assigned to a property, unlike a field, keeps its batch alive until a full collection. */
    readonly resolve = (reply: unknown): void => this.#succeed(withoutBuffers(reply));
    readonly reject: (error: unknown) => void;
    readonly promise = undefined;
    isTraced = false;
    readonly #command: readonly string[];
    readonly #succeed: (reply: unknown) => void;

    constructor(command: readonly string[], { succeed, fail }: ReplyHandlers) {
      this.name = command[0] as string;
      this.#command = command;
      this.#succeed = succeed;
      this.reject = fail;
    }

    /** Only errors, logs and traces read this. */
    get args(): readonly string[] {
      return this.#command.slice(1);
    }

    /** Nearly all commands are ASCII, so the byte length is checked once instead of for each operand. */
    toWritable(): string {
      const text = written(this.#command, (part) => part.length);
      return Buffer.byteLength(text) === text.length
        ? text
        : written(this.#command, (part) => Buffer.byteLength(part));
    }
  }
  Object.setPrototypeOf(OwnCommand.prototype, model);
  return OwnCommand;
}

function written(command: readonly string[], lengthOf: (part: string) => number): string {
  let text = `*${command.length}`;
  for (const part of command) {
    const length = lengthOf(part);
    text += (HEADS[length] ?? headOf(length)) + part;
  }
  return `${text}\r\n`;
}

/** The RESP header for a bulk string of this length in bytes. */
function headOf(length: number): string {
  return `\r\n$${length}\r\n`;
}

/** ioredis parses every string reply into a Buffer. */
function withoutBuffers(reply: unknown): unknown {
  if (Buffer.isBuffer(reply)) return reply.toString();
  return Array.isArray(reply) ? reply.map(withoutBuffers) : reply;
}
