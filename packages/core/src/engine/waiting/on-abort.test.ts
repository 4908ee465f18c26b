import { getEventListeners } from "node:events";
import { expect, test } from "vitest";
import { onAbort } from "./on-abort.ts";

test("all callbacks of a signal share one listener and run once, in order", () => {
  const controller = new AbortController();
  const { signal } = controller;
  const called: string[] = [];
  for (const name of ["a", "b", "c"]) onAbort(signal, () => called.push(name));
  expect(getEventListeners(signal, "abort")).toHaveLength(1);
  controller.abort();
  signal.dispatchEvent(new Event("abort"));
  expect(called).toEqual(["a", "b", "c"]);
});

test("a removed callback is not called, and removing the last one removes the listener", () => {
  const controller = new AbortController();
  const { signal } = controller;
  const called: string[] = [];
  const stopFirst = onAbort(signal, () => called.push("first"));
  const stopSecond = onAbort(signal, () => called.push("second"));
  stopFirst();
  stopFirst();
  expect(getEventListeners(signal, "abort")).toHaveLength(1);
  stopSecond();
  expect(getEventListeners(signal, "abort")).toHaveLength(0);
  const stopThird = onAbort(signal, () => called.push("third"));
  stopSecond();
  expect(getEventListeners(signal, "abort")).toHaveLength(1);
  controller.abort();
  stopThird();
  expect(called).toEqual(["third"]);
});

test("a callback that another callback removes is not called", () => {
  const controller = new AbortController();
  const called: string[] = [];
  onAbort(controller.signal, () => stopSecond());
  const stopSecond = onAbort(controller.signal, () => called.push("second"));
  controller.abort();
  expect(called).toEqual([]);
});
