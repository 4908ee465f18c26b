import { etcdCallsFrom } from "@holdfast/backends/etcd/bench";
import { redisCallsFrom, redisCpuUsFrom } from "@holdfast/backends/redis/bench";
import { expect, test } from "vitest";
import { commandsIn } from "./server-meter.ts";

const INFO = `# Commandstats\r
cmdstat_set:calls=10,usec=31,usec_per_call=3.10,rejected_calls=0,failed_calls=0\r
cmdstat_evalsha:calls=4,usec=9,usec_per_call=2.25,rejected_calls=0,failed_calls=0\r
cmdstat_script|load:calls=1,usec=9,usec_per_call=9.00,rejected_calls=0,failed_calls=0\r
cmdstat_info:calls=7,usec=9,usec_per_call=9.00,rejected_calls=0,failed_calls=0\r
# CPU\r
used_cpu_sys:0.250000\r
used_cpu_user:1.500000\r
used_cpu_sys_children:9.000000\r
`;
const METRICS = `# TYPE grpc_server_msg_received_total counter
grpc_server_msg_received_total{grpc_method="LeaseKeepAlive",grpc_service="etcdserverpb.Lease",grpc_type="bidi_stream"} 3
grpc_server_msg_received_total{grpc_method="Txn",grpc_service="etcdserverpb.KV",grpc_type="unary"} 1.2e+06
grpc_server_msg_sent_total{grpc_method="Txn",grpc_service="etcdserverpb.KV",grpc_type="unary"} 7
`;

test("command counts and CPU time are parsed, excluding the meter's own INFO command", () => {
  const calls = redisCallsFrom(INFO);
  expect(Object.fromEntries(calls)).toEqual({ set: 10, evalsha: 4, "script|load": 1 });
  expect(redisCpuUsFrom(INFO)).toBe(1_750_000);
});

test("commands called only by scripts do not count as round trips", () => {
  const calls = redisCallsFrom(INFO);
  expect(commandsIn(calls, new Set())).toBe(15);
  expect(commandsIn(calls, new Set(["set"]))).toBe(5);
  expect(commandsIn(calls, new Set(["set", "script"]))).toBe(4);
});

test("etcd messages are counted by method, including counts in exponent notation", () => {
  const calls = etcdCallsFrom(METRICS);
  expect(Object.fromEntries(calls)).toEqual({ LeaseKeepAlive: 3, Txn: 1_200_000 });
});
