import type { StoredRow, SwapService, VersionedRow } from "@holdfast/core/lease-table";
import type { ApiClient } from "./api-client.ts";
import { ApiError } from "./api-error.ts";
import { configError } from "./kube-config.ts";
import {
  fromLease,
  LABEL_SELECTOR,
  type LeaseObject,
  leaseNameOf,
  toLease,
  type Version,
} from "./lease-object.ts";

const PAGE_LEASE_COUNT = 500;
const KNOWN_LEASE_COUNT = 50;

interface LeaseList {
  readonly items: readonly LeaseObject[];
  readonly metadata: { readonly continue?: string };
}

export function leasesPath(namespace: string): string {
  return `/apis/coordination.k8s.io/v1/namespaces/${namespace}/leases`;
}

/** Stores one row per Lease. Reads name no `resourceVersion`, so the API server returns the latest version. */
export class LeaseService implements SwapService<Version> {
  readonly #client: ApiClient;
  readonly #path: string;

  constructor(client: ApiClient, namespace: string) {
    this.#client = client;
    this.#path = leasesPath(namespace);
  }

  /**
   * The first request of a connection. It lists a few Leases, so that writing to them needs no read. It has no label
   * selector, with which the server could scan the whole namespace, and would reject it while its cache is loading.
   */
  async open(): Promise<readonly VersionedRow<Version>[]> {
    const { body, dateMs } = await this.#client.send<Partial<LeaseList>>({
      method: "GET",
      path: this.#path,
      query: { limit: String(KNOWN_LEASE_COUNT) },
      // An account without permissions may connect, so that `doctor` can report them.
      accepted: [403],
    });
    if (dateMs === undefined) {
      throw configError("the responses have no Date header; configure the proxy to forward it");
    }
    return rowsOf(body.items ?? []);
  }

  async ping(): Promise<void> {
    // No lock has this Lease name, because it lacks a hash.
    await this.#client.send({ method: "GET", path: `${this.#path}/holdfast`, accepted: [404] });
  }

  async get(name: string): Promise<VersionedRow<Version> | undefined> {
    const { status, body } = await this.#client.send<LeaseObject>({
      method: "GET",
      path: this.#pathOf(name),
      accepted: [404],
    });
    return status === 404 ? undefined : { ...fromLease(body), name };
  }

  async put(
    name: string,
    row: StoredRow,
    expected: Version | undefined,
  ): ReturnType<SwapService<Version>["put"]> {
    const lease = toLease(name, row, expected);
    const { status, body, dateMs } = await this.#client.send<LeaseObject>(
      expected === undefined
        ? { method: "POST", path: this.#path, body: lease, accepted: [409] }
        : { method: "PUT", path: this.#pathOf(name), body: lease, accepted: [404, 409] },
    );
    return status < 300 ? { version: fromLease(body).version, dateMs } : undefined;
  }

  async list(cursor: string | undefined): ReturnType<SwapService<Version>["list"]> {
    const query = {
      labelSelector: LABEL_SELECTOR,
      limit: String(PAGE_LEASE_COUNT),
      ...(cursor && { continue: cursor }),
    };
    const request = { method: "GET", path: this.#path, query } as const;
    let response = await this.#client.send<LeaseList>({ ...request, accepted: [410] });
    if (response.status === 410) {
      // A cursor expires when etcd is compacted, every 5 minutes. The response has one that continues at the same Lease.
      const next = response.body.metadata?.continue;
      if (!next) throw new ApiError(410, response.body);
      response = await this.#client.send({ ...request, query: { ...query, continue: next } });
    }
    const { body } = response;
    return { rows: rowsOf(body.items), cursor: body.metadata.continue || undefined };
  }

  async delete(name: string, expected: Version): Promise<void> {
    await this.#client.send({
      method: "DELETE",
      path: this.#pathOf(name),
      body: { preconditions: expected },
      accepted: [404, 409],
    });
  }

  #pathOf(name: string): string {
    return `${this.#path}/${leaseNameOf(name)}`;
  }
}

function rowsOf(leases: readonly LeaseObject[]): readonly VersionedRow<Version>[] {
  return leases.map(fromLease).filter(({ name }) => name !== "");
}
