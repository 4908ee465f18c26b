import { testConformance } from "@holdfast/table-tests";
import { mariadbKind } from "@holdfast/test-servers";
import { startSubject } from "./subject.ts";

// The second half of the suite.
await testConformance(await startSubject(mariadbKind), { half: 2 });
