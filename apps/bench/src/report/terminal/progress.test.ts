import { PassThrough } from "node:stream";
import { expect, test, vi } from "vitest";
import { contended } from "../../scenarios/contended.ts";
import { createProgress, type Terminal } from "./progress.ts";

/** A fake terminal with the properties that the progress bar needs. */
function terminal(): { readonly stream: Terminal; readonly text: () => string } {
  let text = "";
  const stream = new PassThrough().on("data", (bytes: Buffer) => {
    text += bytes.toString();
  });
  return {
    stream: Object.assign(stream, { isTTY: true, columns: 200 }),
    text: () => text,
  };
}

test("the progress bar shows the position, the latest value and a sparkline", async () => {
  vi.stubEnv("TERM", "xterm-256color");
  const { stream, text } = terminal();
  const progress = await createProgress(stream);
  const [variant] = contended.variants;
  if (variant === undefined) throw new Error("contended has no variant");
  progress.onVariant(contended, variant, 6);
  progress.onSlice("redis-ioredis");
  progress.onSample("redis-ioredis", { switchesPerSecond: 400 });
  progress.onSlice("verrou");
  progress.onSample("verrou", { switchesPerSecond: 50 });
  progress.onSlice("redis-ioredis");
  progress.onSample("redis-ioredis", { switchesPerSecond: 800 });
  await expect.poll(text).toContain("2/6 contended");
  await expect.poll(text).toContain("(redis-ioredis: new holders /s 800 ▅█)");
  progress.stop();
  vi.unstubAllEnvs();
});
