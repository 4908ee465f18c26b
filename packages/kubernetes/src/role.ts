/** The verbs that the provider uses on Leases. */
export const VERBS: readonly string[] = ["get", "list", "create", "update", "delete"];

/** The manifest that `holdfast schema` prints. */
export function roleManifest(namespace: string): string {
  return `# Apply this Role, and bind it to a service account that only your service uses:
#   kubectl create rolebinding holdfast-locks --namespace ${namespace} --role holdfast-locks --serviceaccount ${namespace}:ACCOUNT
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: holdfast-locks
  namespace: "${namespace}"
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [${VERBS.join(", ")}]`;
}
