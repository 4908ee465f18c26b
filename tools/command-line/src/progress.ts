import type { SingleBar } from "cli-progress";

/** Reports progress as a bar on a terminal, and as periodic lines otherwise. */
export interface Progress {
  /** `done` is in the same unit as `total`. */
  update(done: number, note: string): void;
  /** Prints a line that the bar does not overwrite. */
  say(text: string): void;
  stop(): void;
}

const LINE_EVERY_MS = 10_000;

export async function createProgress(
  stream: NodeJS.WriteStream,
  { total, unit }: { readonly total: number; readonly unit: string },
): Promise<Progress> {
  if (!stream.isTTY) return new LineProgress(stream, `${total.toLocaleString("en")} ${unit}`);
  const bar = await openBar(stream, `{value}/{total} ${unit} · {note}`);
  bar.start(total, 0, { note: "" });
  return new BarProgress(stream, bar);
}

/** Creates a one-line progress bar, followed by the `label` template. */
export async function openBar(stream: NodeJS.WritableStream, label: string): Promise<SingleBar> {
  const { SingleBar } = await import("cli-progress");
  return new SingleBar({
    stream,
    format: `{bar} ${label}`,
    barCompleteChar: "█",
    barIncompleteChar: "░",
    barsize: 24,
    hideCursor: true,
    clearOnComplete: true,
    // Truncates long lines, because a wrapped line would not be cleared.
    linewrap: false,
    // The program handles Ctrl-C itself, to print its results.
    gracefulExit: false,
  });
}

class LineProgress implements Progress {
  readonly #stream: NodeJS.WriteStream;
  readonly #total: string;
  #printedAtMs = performance.now();

  constructor(stream: NodeJS.WriteStream, total: string) {
    this.#stream = stream;
    this.#total = total;
  }

  update(done: number, note: string): void {
    const nowMs = performance.now();
    if (nowMs - this.#printedAtMs < LINE_EVERY_MS) return;
    this.#printedAtMs = nowMs;
    this.say(`${done.toLocaleString("en")} of ${this.#total} · ${note}`);
  }

  say(text: string): void {
    this.#stream.write(`${text}\n`);
  }

  stop(): void {}
}

class BarProgress implements Progress {
  readonly #stream: NodeJS.WriteStream;
  readonly #bar: SingleBar;

  constructor(stream: NodeJS.WriteStream, bar: SingleBar) {
    this.#stream = stream;
    this.#bar = bar;
  }

  update(done: number, note: string): void {
    this.#bar.update(Math.floor(done), { note });
  }

  /** Overwrites the bar, which is then redrawn on the next line. */
  say(text: string): void {
    this.#stream.write(`\r\u001b[2K${text}\n`);
  }

  stop(): void {
    this.#bar.stop();
  }
}
