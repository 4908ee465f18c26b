import { expect, test } from "vitest";
import { checkedOptions } from "./kubernetes-options.ts";

test.each<[object, string]>([
  [{}, "either namespace or url, but both are undefined"],
  [{ namespace: "a", url: "kubernetes://a" }, "either namespace or url, but not both"],
  [{ namespace: "Shop" }, "lowercase letters"],
  [{ url: "kubernetes://" }, "lowercase letters"],
  [{ url: "kubernetes://a/b" }, "url must be kubernetes://NAMESPACE"],
  [{ url: "kubernetes://a?table=b" }, "url must be kubernetes://NAMESPACE"],
  [{ namespace: "a", server: "http://127.0.0.1" }, "https://host:port"],
  [{ namespace: "a", kubeconfig: "" }, "non-empty string"],
  [{ namespace: "a", client: {} }, "must be a KubeConfig"],
  [
    { namespace: "a", client: { applyToHTTPSOptions() {} }, context: "b" },
    "do not apply to client",
  ],
])("%j is rejected", (options, message) => {
  expect(() => checkedOptions(options)).toThrow(message);
});

test("a URL sets the namespace and its options", () => {
  const url = "kubernetes://shop?context=staging&prefix=team%2F";
  expect(checkedOptions({ url })).toMatchObject({
    namespace: "shop",
    context: "staging",
    prefix: "team/",
  });
});
