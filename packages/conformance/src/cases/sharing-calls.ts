import assert from "node:assert/strict";
import type { ConformanceCase } from "../conformance-case.ts";
import { expiryMs } from "../expiry.ts";
import { expiry, fencing, needs, sharing } from "../needs.ts";

const READER = { atMost: Number.POSITIVE_INFINITY, units: 1 };

/** Shared locks and semaphores, tested by calling the provider directly. */
export const sharingCallCases: readonly ConformanceCase[] = [
  {
    id: "share-excludes",
    invariants: ["G-01"],
    title: "shared holders hold a lock together, but never with an exclusive holder",
    skip: sharing("any"),
    async run(context) {
      const [provider, other] = [await context.open(), await context.open()];
      const name = context.name();
      const [first, second] = [context.request(name, { share: READER }), context.request(name)];
      const third = context.request(name, { share: READER });
      await context.grant(provider, first);
      await context.grant(other, third);
      await context.refusal(provider, second);
      await context.refusal(other, context.request(name));
      assert.equal(await context.release(provider, first), "released");
      await context.refusal(provider, context.request(name));
      assert.equal(await context.release(other, third), "released");
      const alone = context.request(name);
      await context.grant(provider, alone);
      await context.refusal(provider, context.request(name, { share: READER }));
      await context.refusal(other, context.request(name, { share: READER }));
      assert.equal(await context.release(provider, alone), "released");
    },
  },
  {
    id: "share-crash",
    invariants: ["G-08"],
    title: "an abandoned shared lock expires after its TTL, without affecting other holders",
    skip: needs(sharing("any"), expiry),
    async run(context) {
      const [provider, other] = [await context.open(), await context.open()];
      const name = context.name();
      const gone = context.request(name, { share: READER, ttlMs: 300 });
      const staying = context.request(name, { share: READER });
      await context.grant(provider, gone);
      await context.grant(other, staying);
      assert.equal((await context.renew(other, staying)).status, "renewed");
      await context.refusal(provider, context.request(name));
      assert.equal(await context.release(other, staying), "released");
      await context.becomesFree(provider, name, expiryMs(context, gone.ttlMs) + 1_000);
    },
  },
  {
    id: "share-copy",
    invariants: ["G-06", "G-13"],
    title: "a duplicate request does not take a second permit",
    skip: sharing("counted"),
    async run(context) {
      const provider = await context.open();
      const two = { share: { atMost: 2, units: 1 } };
      const request = context.request(context.name(), two);
      await context.grant(provider, request);
      await context.grant(provider, request);
      const next = context.request(request.name, two);
      await context.grant(provider, next);
      await context.refusal(provider, context.request(request.name, two));
      assert.equal(await context.release(provider, request), "released");
      assert.equal(await context.release(provider, next), "released");
      await context.becomesFree(provider, request.name, 1_000);
    },
  },
  {
    id: "share-late-request",
    invariants: ["G-06"],
    title: "a shared request that arrives after its in-doubt release is not granted",
    skip: sharing("any"),
    async run(context) {
      const provider = await context.open();
      const request = context.request(context.name(), { share: READER });
      await context.release(provider, request, true);
      const late = await context.attempt(provider, request).catch(() => undefined);
      assert.ok(
        !late?.granted,
        "a request was granted after its in-doubt release; store a tombstone to refuse it",
      );
      await context.becomesFree(provider, request.name, 1_000);
    },
  },
  {
    id: "share-foreign",
    invariants: ["G-05"],
    title: "only its holder can release or renew a shared lock",
    skip: sharing("any"),
    async run(context) {
      const provider = await context.open();
      const held = context.request(context.name(), { share: READER });
      await context.grant(provider, held);
      const stranger = context.request(held.name, { share: READER });
      assert.equal(await context.release(provider, stranger), "absent");
      assert.equal((await context.renew(provider, stranger)).status, "lost");
      await context.refusal(provider, context.request(held.name));
      assert.equal(await context.release(provider, held), "released");
      assert.equal((await context.renew(provider, held)).status, "lost");
    },
  },
  {
    id: "share-tokens",
    invariants: ["G-04"],
    title: "a token is larger than the token of every earlier conflicting holder",
    skip: needs(sharing("any"), fencing),
    async run(context) {
      const [provider, other] = [await context.open(), await context.open()];
      const name = context.name();
      let [latest, inside] = [0n, 0n];
      for (let turn = 0; turn < 5; turn += 1) {
        const readers = [provider, other].map((client) => ({
          client,
          request: context.request(name, { share: READER }),
        }));
        for (const { client, request } of readers) {
          const { fencingToken = 0n } = await context.grant(client, request);
          assert.ok(fencingToken > latest, "a reader's token is not larger than the last writer's");
          if (fencingToken > inside) inside = fencingToken;
        }
        for (const { client, request } of readers) await context.release(client, request);
        const writer = context.request(name);
        latest = (await context.grant(provider, writer)).fencingToken ?? 0n;
        assert.ok(latest > inside, "a writer's token is not larger than that of every reader");
        await context.release(provider, writer);
      }
    },
  },
  {
    id: "share-units",
    invariants: ["G-01", "G-13"],
    title: "a request is granted if its units plus the held units fit within its own atMost",
    skip: sharing("counted"),
    async run(context) {
      const [provider, other] = [await context.open(), await context.open()];
      const name = context.name();
      const ask = (atMost: number, units: number) =>
        context.request(name, { share: { atMost, units } });
      const [three, two] = [ask(5, 3), ask(5, 2)];
      await context.grant(provider, three);
      await context.refusal(other, ask(5, 3));
      await context.grant(other, two);
      await context.refusal(provider, ask(5, 1));
      const more = ask(10, 5);
      await context.grant(provider, more);
      await context.refusal(other, ask(10, 1));
      assert.equal(await context.release(provider, three), "released");
      await context.refusal(other, ask(5, 4));
      for (const [client, request] of [
        [other, two],
        [provider, more],
      ] as const) {
        assert.equal(await context.release(client, request), "released");
      }
      const alone = context.request(name);
      await context.grant(other, alone);
      await context.release(other, alone);
    },
  },
];
