import { testConformance } from "@holdfast/table-tests";
import { mariadbKind } from "@holdfast/test-servers";
import { startSubject } from "./subject.ts";

// The first half of the suite. The halves are separate files, so that they run in parallel.
await testConformance(await startSubject(mariadbKind), { half: 1 });
