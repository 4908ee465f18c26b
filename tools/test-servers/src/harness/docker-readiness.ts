import {
  type ContainerRuntimeClient,
  getContainerRuntimeClient,
  getReaper,
  ImageName,
} from "testcontainers";

/** Allows for pulling two images over a slow connection. */
const PREPARE_TIMEOUT_MS = 180_000;

/**
 * Pulls the image if necessary and starts Testcontainers' reaper, unless it is disabled. Rejects if either step fails.
 */
export async function prepareDocker(imageName: string): Promise<void> {
  const client = await getContainerRuntimeClient();
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_resolve, reject) => {
    const cause = new Error(`not ready within ${PREPARE_TIMEOUT_MS} ms`);
    timer = setTimeout(() => reject(cause), PREPARE_TIMEOUT_MS);
  });
  try {
    await Promise.race([prepare(client, imageName), timeout]);
  } finally {
    clearTimeout(timer);
  }
}

async function prepare(client: ContainerRuntimeClient, imageName: string): Promise<void> {
  const image = ImageName.fromString(imageName);
  if (!(await client.image.exists(image))) await client.image.pull(image);
  try {
    await getReaper(client);
  } catch (cause) {
    throw new Error(
      "Testcontainers' reaper failed to start (set TESTCONTAINERS_RYUK_DISABLED=true to disable it)",
      { cause },
    );
  }
}
