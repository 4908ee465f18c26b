import { groups } from "./histories/groups.ts";
import { defineHistoryTests } from "./histories/history-tests.ts";

defineHistoryTests(groups.odd);
