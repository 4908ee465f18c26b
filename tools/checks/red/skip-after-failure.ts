import { beforeEach } from "vitest";

let hasFailed = false;

// This replaces `--bail`, which can stop the worker before it has reported the failed test.
beforeEach(({ skip, onTestFailed }) => {
  skip(hasFailed, "an earlier test has detected the patch");
  onTestFailed(() => {
    hasFailed = true;
  });
});
