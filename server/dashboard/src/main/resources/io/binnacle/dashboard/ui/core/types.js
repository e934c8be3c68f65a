// What the server returns, as far as the dashboard reads it. DashboardTest looks for these fields in real responses.

/**
 * `/binnacle/status`
 * @typedef {{node: string, version: string, store: Store, health: StoreHealth, self?: string, members?: Member[],
 *   leader?: string, servers?: string[]}} Status
 * @typedef {{name: string, revision?: number, bytesInUse: number, bytesOnDisk: number, quotaBytes: number,
 *   quotaReached: boolean, commitSeconds: number, fsyncSeconds: number}} Store
 * @typedef {{readable: boolean, writable: boolean, leader: boolean, message: string}} StoreHealth
 * @typedef {{name: string, role: string, address: string, appliedIndex: number, lag: number, reachable: boolean,
 *   version?: string}} Member
 *
 * `/binnacle/load`
 * @typedef {{process: Process, recent: Recent, longRunning: number, requests: RequestTotal[]}} Load
 * @typedef {{started: string, uptimeSeconds: number, cpuSeconds: number, processors: number, heapBytes: number,
 *   heapLimitBytes: number}} Process
 * @typedef {{intervalSeconds: number, successes: number[], clientErrors: number[], serverErrors: number[],
 *   medianSeconds: number[], percentile99Seconds: number[]}} Recent the last minutes, a number for each interval
 * @typedef {{verb: string, resource: string, successes: number, clientErrors: number, serverErrors: number,
 *   seconds: number}} RequestTotal since the process started
 *
 * `/binnacle/objects`
 * @typedef {{resources: ObjectCount[]}} Objects
 * @typedef {{group: string, resource: string, objects: number}} ObjectCount
 *
 * `/binnacle/controllers`
 * @typedef {{controllers: Controller[]}} Controllers
 * @typedef {{name: string, depth: number, failing: number, longestRunningSeconds: number, adds: number,
 *   retries: number}} Controller
 *
 * `/binnacle/plugins`
 * @typedef {{plugins: Plugin[], problems: string[]}} Plugins
 * @typedef {{name: string, version: string, source: string, extensions: string[]}} Plugin
 *
 * `/binnacle/doctor`
 * @typedef {{findings: Finding[], kubernetes?: Kubernetes}} Diagnosis
 * @typedef {{version: string, servers: KubernetesServer[]}} Kubernetes the version is the one that the store records
 * @typedef {{name: string, version: string, featureGates: string[], enabledApis: string[],
 *   disabledApis: string[]}} KubernetesServer
 * @typedef {{check: string, severity: string, message: string, remedy: string, server?: string,
 *   object?: TypedName, subject?: string, cause?: string}} Finding
 * @typedef {{apiVersion: string, kind: string, name: string}} TypedName
 *
 * `/binnacle/ui/api/`
 * @typedef {{all: boolean, names: string[]}} Namespaces
 * @typedef {{cluster: string, server: string, user: string}} Identity
 * @typedef {{items: Reference[], matches: number, isPartial: boolean}} Search
 * @typedef {{problems: Problem[], omitted: number, startingPods: number, pods: Tally, workloads: Tally, nodes: Tally,
 *   forbidden: string[]}} Problems
 * @typedef {{id: string, level: string, reason: string, message: string, since?: string, notBefore?: string,
 *   object: Reference, objects: number, namespaces: number, state: string, affected?: Affected, restarts: number,
 *   examples: Problem[]}} Problem with several `objects`, `object` is the first of them
 * @typedef {{count: number, example: Reference}} Affected
 * @typedef {{ok: number, info: number, warning: number, error: number}} Tally
 * @typedef {{resource: string, kind: string, namespace: string, name: string, health?: Health}} Reference
 * @typedef {{level: string, reason: string, message: string, restarts: number}} Health
 * @typedef {{vertices: Vertex[], edges: Edge[]}} Graph
 * @typedef {{id: string, column: number, object: Reference, omittedDependents?: number}} Vertex
 * @typedef {{from: string, to: string}} Edge
 * @typedef {{total: number, unhealthy: number, causes: Problem[], rows: PodRow[], images: PodImage[],
 *   forbidden: string[], failing?: FailingContainer, localContainers: string[]}} PodReport
 * @typedef {{pod: Reference, node: string, created: string}} PodRow
 * @typedef {{container: string, image: string, pods: number}} PodImage
 * @typedef {{namespace: string, pod: string, container: string, isPrevious: boolean, restarts: number}} FailingContainer
 * @typedef {{total: number, items: Reference[]}} Remaining
 * @typedef {{version: string, steps: Step[], next?: number, lostStart?: LostStart}} Chain
 * @typedef {{change: Revision, object: Reference, depth: number}} Step
 *
 * `?binnacleView=history`
 * @typedef {{revisions: Revision[], revision: number, horizon: Horizon, omittedStatusUpdates: number,
 *   lostStart?: LostStart}} History
 * @typedef {{revision: number, type: string, description: string, isStatusUpdate: boolean, isCause: boolean,
 *   time?: string, actor?: Actor, operation?: string, subresource?: string, changes: FieldChange[],
 *   omittedChanges: number}} Revision
 * @typedef {{name: string, evidence?: string}} Actor it is inferred if there is evidence
 * @typedef {{path: string, before?: string, after?: string, diff?: string[]}} FieldChange see ShownChange.java
 * @typedef {{revision: number, time?: string}} Horizon no change after this revision is missing
 * @typedef {{revision: number, time?: string, reason: string}} LostStart the reason is `compaction` or `limit`
 *
 * `?binnacleView=list`
 * @typedef {{columns: ListColumn[], sort: string, isDescending: boolean, found: number, states: StateCount[], total: number,
 *   offset: number, rows: ListRow[], inBrowser?: InBrowser}} List `found` and `states` count before the filter by state
 * @typedef {{id: string, name: string, description: string, isWide: boolean, role: string}} ListColumn
 * @typedef {{level: string, count: number, reasons: ReasonCount[]}} StateCount the best level is first
 * @typedef {{reason: string, count: number}} ReasonCount
 * @typedef {{namespace: string, name: string, cells: string[], health?: Health, subject?: EventSubject, object?: any}} ListRow
 * @typedef {{apiVersion: string, kind: string, namespace: string, name: string}} EventSubject
 * @typedef {{loaded: number, isPartial: boolean}} InBrowser set by ordinary-list.js
 *
 * `?binnacleView=details`
 * @typedef {{object: ApiObject, yaml: string, health?: Health, failingContainer?: string, isAggregated?: boolean}} Details
 * @typedef {{metadata: Metadata, spec?: any, status?: any, data?: any, webhooks?: any}} ApiObject
 * @typedef {{name: string, namespace?: string, uid?: string, resourceVersion?: string, creationTimestamp?: string,
 *   deletionTimestamp?: string, generation?: number, labels?: any, annotations?: any, finalizers?: string[],
 *   deletionGracePeriodSeconds?: number, ownerReferences?: TypedName[]}} Metadata
 */

export {};
