import { testConformance } from "@holdfast/table-tests";
import { startSubject } from "./subject.ts";

// The half of the suite that `npm test` omits.
await testConformance(await startSubject(), { half: 1 });
