import { testConformance } from "@holdfast/table-tests";
import { mariadbKind } from "@holdfast/test-servers";
import { startSubject } from "./subject.ts";

// The half of the suite that `npm test` omits.
await testConformance(await startSubject(mariadbKind), { half: 2 });
