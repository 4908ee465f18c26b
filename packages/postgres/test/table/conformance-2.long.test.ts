import { testConformance } from "@holdfast/table-tests";
import { startSubject } from "./subject.ts";

// The second half of the suite.
await testConformance(await startSubject(), { half: 1 });
