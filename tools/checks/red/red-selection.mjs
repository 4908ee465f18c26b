/**
 * Selects the patches whose file name contains one of the selectors, or all patches if there are no selectors.
 *
 * @template {{ invariant: string, slug: string }} Patch
 * @param {readonly Patch[]} patches
 * @param {readonly string[]} selectors
 * @returns {{ chosen: Patch[], unknown: string[] }} `unknown` lists the selectors that match no patch.
 */
export function selectPatches(patches, selectors) {
  const unknown = selectors.filter(
    (selector) => !patches.some((patch) => matches(patch, selector)),
  );
  const chosen = patches.filter(
    (patch) => selectors.length === 0 || selectors.some((selector) => matches(patch, selector)),
  );
  return { chosen, unknown };
}

/**
 * @param {{ invariant: string, slug: string }} patch
 * @param {string} selector
 */
function matches({ invariant, slug }, selector) {
  return selector !== "" && `${invariant}-${slug}.patch`.includes(selector);
}

/**
 * Returns the first patch of each invariant that needs no server.
 *
 * @template {{ invariant: string, needsServer: boolean }} Patch
 * @param {readonly Patch[]} patches
 * @returns {Patch[]}
 */
export function onePerInvariant(patches) {
  const quick = patches.filter(({ needsServer }) => !needsServer);
  return quick.filter(
    ({ invariant }, at) => quick.findIndex((each) => each.invariant === invariant) === at,
  );
}
