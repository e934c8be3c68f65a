package io.binnacle.apimachinery.version;

import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.KubernetesVersion;

/// The changes in behavior that no feature gate governs, each with the first Kubernetes version
/// that has it. A comment describes the behavior from that version on.
public enum VersionChange {
  // All resources

  /// The syntax of a patch is checked before the object is read.
  PATCH_SYNTAX_CHECKED_FIRST(1, 37),

  /// An update that creates an object drops the client's deletion metadata, as a POST does.
  CREATE_ON_UPDATE_DROPS_DELETION(1, 37),

  /// An update whose field managers cannot be computed keeps the stored ones.
  MANAGERS_KEPT_AFTER_FAILURE(1, 37),

  /// An unsafe deletion needs its gate, and can be a dry run. Before, Binnacle always allows it.
  UNSAFE_DELETION_FOLLOWS_GATE(1, 37),

  /// Updates of RBAC objects, PVCs, ReplicationControllers, ResourceClaims and their templates,
  /// VolumeAttachments and VolumeAttributesClasses are validated once. Before, they are first
  /// validated as new objects, and clients see most errors twice. The rules then run twice here
  /// too: which errors repeat, and in which order, differs by kind.
  SINGLE_UPDATE_VALIDATION(1, 35),

  /// The names of ReplicationControllers and DeviceClasses have declarative validation's errors.
  DECLARED_NAME_RULES(1, 35),

  /// Errors say "label key" instead of "qualified name", and give the lengths of labels in bytes.
  LABEL_KEY_MESSAGES(1, 35),

  /// The path in a decoding error includes embedded Go structs.
  EMBEDDED_STRUCTS_IN_ERRORS(1, 35),
  /// A set in a label selector can end with an even number of commas.
  SELECTOR_TRAILING_COMMAS(1, 35),

  /// `Impersonate-*` headers without a user get 400 instead of 500.
  IMPERSONATION_BAD_REQUEST(1, 35),

  /// A malformed body of a deletion gets 400 instead of 500.
  DELETE_OPTIONS_BAD_REQUEST(1, 35),

  /// The errors of declarative validation are reported too, and repeated errors only once.
  DECLARED_ERRORS(1, 37),

  /// The `operation` in `managedFields` is validated as a required enum.
  MANAGER_OPERATION_ENUM(1, 37),

  /// The errors of an owner reference have its index in their path.
  OWNER_REFERENCE_INDEXES(1, 37),

  /// A condition's empty type or status is required, and a duplicate is reported on the item.
  DECLARED_CONDITION_RULES(1, 37),

  /// Of a Scale's metadata, only `managedFields` is validated.
  SCALE_METADATA_IGNORED(1, 37),

  /// OpenAPI v3 omits the zero value as the default of list items and map values.
  NO_OPENAPI_ITEM_DEFAULTS(1, 37),

  /// In OpenAPI v3, `DeleteOptions` and `WatchEvent` list only the core group and the document's.
  OPENAPI_V3_LISTS_OWN_GROUP(1, 36),
  /// Quantities beyond 64 bits are validated by their exact values.
  EXACT_QUANTITIES(1, 38),
  /// Declarative validation covers metadata, conditions, tolerations and more immutable fields.
  DECLARED_METADATA_RULES(1, 38),
  /// The Status of a deletion, an eviction or a binding has the `resourceVersion` of the write, and
  /// so has the object from which an update removes the last finalizer.
  STATUS_HAS_RESOURCE_VERSION(1, 38),
  /// The response for an unknown path is a Status instead of plain text.
  JSON_PAGE_NOT_FOUND(1, 38),
  /// A GET with a malformed `resourceVersion` gets 422 instead of 500.
  GET_VERSION_INVALID(1, 38),
  /// The error for a failed precondition has the object's key without `/registry`.
  RELATIVE_KEY_IN_ERRORS(1, 38),
  /// The JSON in the keys of `managedFields` has no escapes for HTML.
  PLAIN_MANAGED_FIELD_KEYS(1, 38),
  /// A strategic merge patch leaves the embedded JSON of other top-level fields as it is.
  PARTIAL_STRATEGIC_PATCH(1, 38),

  // Custom resources

  /// `k8s-short-name` and `k8s-long-name` are checked. Before, they are ignored for rollbacks.
  NAME_FORMATS(1, 35),

  /// The fields that a status write resets apply to all versions with that subresource.
  STATUS_RESET_ACROSS_VERSIONS(1, 35),

  /// The violation of a rule prints a scalar's value instead of the schema's type, and nothing for
  /// an object or a list.
  RULE_ERRORS_SHOW_VALUE(1, 35),

  /// An update can keep more `selectableFields` than a new CRD may have.
  STORED_SELECTABLE_FIELDS_ALLOWED(1, 35),

  /// Kubernetes is built with Go 1.25 or later, whose patterns cannot name a script that has
  /// several words, such as `Old_Italic`.
  ONE_WORD_SCRIPTS(1, 35),

  /// A format is recognized only on its own type, and unknown ones cause warnings on all types.
  FORMATS_BY_TYPE(1, 36),

  /// A number must fit its format, such as `int32`.
  SIZED_NUMBERS(1, 36),

  /// OpenAPI publishes a schema's `example` and `externalDocs`.
  PUBLISHED_SCHEMA_EXAMPLES(1, 36),

  /// The manager of a custom resource's status owns no metadata.
  CUSTOM_STATUS_RESETS_METADATA(1, 36),

  /// The manager of a CRD's status can own metadata.
  CRD_STATUS_OWNS_METADATA(1, 36),

  /// A set of lists or objects in a schema causes a warning.
  CRD_SET_ITEM_WARNINGS(1, 37),

  /// CRDs have their own table columns.
  CRD_COLUMNS(1, 37),

  /// The error for a failed precondition of a CRD's deletion starts in lowercase.
  CRD_PRECONDITION_LOWERCASE(1, 37),
  /// A value below `minItems`, `minProperties` or `minLength` has its own type of error.
  TOO_FEW_AND_TOO_SHORT(1, 38),

  // CEL

  /// The name of a field can be in backticks.
  CEL_QUOTED_FIELDS(1, 37),

  /// Several functions have new costs, such as the global form of `matches`.
  CEL_REVISED_COSTS(1, 37),

  /// `.n` is the expression's variable, even where a comprehension declares `n`.
  CEL_LEADING_DOT(1, 37),

  /// Cost estimates use the real limits of `metadata.name` and `generateName`.
  CEL_NAME_LENGTHS(1, 37),

  /// `lists.range` limits the size of its result.
  CEL_RANGE_LIMIT(1, 37),

  /// A search for the empty string checks its offset.
  CEL_EMPTY_SEARCH_OFFSET(1, 37),

  /// A selection from an optional value uses the value's schema.
  CEL_OPTIONAL_KEEPS_SCHEMA(1, 37),

  /// `or` and `orValue` fail on a value that is not optional.
  CEL_OR_NEEDS_OPTIONAL(1, 37),

  /// The operators of a list work on CEL values instead of JSON.
  CEL_TYPED_LIST_OPERATORS(1, 37),
  /// Cost estimates know that the parts of a URL are no longer than the URL.
  CEL_URL_PART_LENGTHS(1, 38),
  /// The error for an undeclared reference lacks `(in container '')`.
  CEL_OMITS_EMPTY_CONTAINER(1, 38),

  // Authentication, authorization and admission

  /// Nodes may write the Events of `events.k8s.io`.
  NODES_USE_EVENTS_API(1, 35),

  /// The name suffix `.static.k8s.io` causes a warning.
  STATIC_NAME_WARNING(1, 36),

  /// The admission plugin PodResizeValidator exists.
  POD_RESIZE_ADMISSION(1, 36),

  /// A PodCertificateRequest can have a CSR instead of a bare key.
  POD_CERTIFICATE_CSR(1, 36),

  /// PodCertificateRequests have `v1`, which lacks the fields of a bare key.
  POD_CERTIFICATE_V1(1, 37),

  /// A node may not change a pod's `nodeAllocatableResourceClaimStatuses`.
  NODE_ALLOCATABLE_CLAIMS_RESTRICTED(1, 37),

  /// The denial of a node's token audience does not mention the pod's volumes.
  AUDIENCE_DENIAL_MESSAGE(1, 37),
  /// A node can request a pod's certificate only from a signer that the pod's volumes name, unless
  /// a role allows another.
  POD_CERTIFICATE_SIGNER_RESTRICTED(1, 37),

  /// Validation recognizes a token request that is bound to a webhook configuration.
  WEBHOOK_BOUND_TOKENS(1, 37),

  /// An authorizer's reason for having no opinion starts with its name.
  AUTHORIZER_NAMES_IN_REASONS(1, 37),

  /// An access review with both or neither of its attributes has one error on `spec`.
  ACCESS_REVIEW_UNION(1, 37),

  /// A changed `roleRef` has the standard error of an immutable field.
  ROLE_REF_IMMUTABLE_MESSAGE(1, 37),

  /// The audit annotation of admission policies lists more than the first failed validation.
  MANY_AUDITED_VALIDATIONS(1, 37),
  /// A LimitRange concerns only the amounts that a resize or the update of a PVC changes.
  LIMIT_RANGE_CHECKS_CHANGES(1, 38),
  /// Containers must specify each resource of a quota that the pod-level resources lack. Before,
  /// any pod-level resource excuses all.
  QUOTA_NEEDS_EACH_RESOURCE(1, 38),
  /// The RuntimeClass plugin treats an empty `overhead` or `runtimeClassName` as absent.
  EMPTY_OVERHEAD_IS_ABSENT(1, 38),
  /// The paths in the errors of a PodCertificateRequest's conditions have no dot before the index.
  POD_CERTIFICATE_CONDITION_PATHS(1, 38),
  /// An error quotes the `nonResourceAttributes` of an access review with their JSON names.
  ACCESS_REVIEW_JSON_NAMES(1, 38),
  /// A node with the permission for an audience gets a token even if its Pod has a missing volume.
  AUDIENCE_PERMISSION_OUTWEIGHS_ERROR(1, 38),

  // Pods

  /// A resize of a pod with pod-level resources is not rejected before all other checks.
  POD_LEVEL_RESIZE(1, 35),

  /// The status column prefers a failed container's reason to `Completed`.
  POD_COLUMN_SHOWS_ERROR(1, 35),

  /// A resize cannot add other resources to a container that has no requests or no limits.
  RESIZE_CHECKS_ADDED_RESOURCES(1, 35),

  /// A rejected eviction reports the budget's condition, not only its numbers of pods.
  EVICTION_EXPLAINS_BUDGET(1, 35),

  /// The errors about restart policies say "pod `restartPolicy`", and list all allowed actions.
  RESTART_POLICY_MESSAGES(1, 36),

  /// A forbidden resize of an init container is reported on the container instead of `spec`.
  INIT_RESIZE_ERROR_PATH(1, 36),

  /// Among init containers, only sidecars can have the resize policy `RestartContainer`.
  INIT_RESIZE_POLICY_CHECKED(1, 36),

  /// An invalid `resourceClaimName` in a status is reported on that field instead of `name`.
  CLAIM_NAME_ERROR_PATH(1, 36),

  /// The limits of restart rules are reported as "Too many" instead of "Too long".
  TOO_MANY_RESTART_RULES(1, 36),

  /// An update can keep a stored `allocatedResourcesStatus` while its gate is disabled.
  STORED_RESOURCE_HEALTH_KEPT(1, 36),

  /// The obsolete annotations for init containers are dropped after mutating admission instead of
  /// during decoding.
  INIT_ANNOTATIONS_DROPPED_LATE(1, 37),

  /// A container with `claims` can be resized. Before, only the new container's are ignored.
  RESIZE_WITH_CLAIMS(1, 37),

  /// Moving an amount between containers needs no more resources during a resize.
  RESIZE_COUNTS_POD_TOTALS(1, 37),

  /// A binding's target must be a valid node name.
  BINDING_TARGET_CHECKED(1, 37),

  /// The UID in a container's status can be larger than one in its spec.
  LARGE_STATUS_UIDS(1, 37),

  /// `allocatedResourcesStatus` can refer to the claim for a pod's extended resources.
  EXTENDED_RESOURCE_HEALTH(1, 37),

  /// A forbidden eviction has a cause in its details.
  EVICTION_DENIAL_CAUSE(1, 37),

  /// A status with `podIPs` needs `podIP`.
  POD_IP_REQUIRED(1, 37),

  /// The QoS class that a client sends with a new pod is ignored.
  QOS_CLASS_ALWAYS_COMPUTED(1, 37),

  /// The QoS class compares requests and limits in each container, not only their totals.
  QOS_CLASS_BY_CONTAINER(1, 37),

  /// A status update that omits the statuses of claims keeps the stored ones.
  OMITTED_CLAIM_STATUSES_KEPT(1, 37),

  /// An update can keep `CAP_SYS_ADMIN` without privilege escalation.
  STORED_SYS_ADMIN_ALLOWED(1, 37),

  /// The internal type has `hostPID` and the other namespace fields in the spec instead of the
  /// security context, which changes the paths and the order of errors.
  HOST_FIELDS_IN_POD_SPEC(1, 37),

  /// An image volume needs its `reference` in templates too.
  TEMPLATE_IMAGE_REQUIRED(1, 37),
  /// The error about a changed pod also lists what scheduling gates allow.
  POD_UPDATE_ERROR_NAMES_GATES(1, 38),
  /// A running container whose status has no `resources` can be resized.
  RESIZE_IGNORES_STATUS(1, 38),
  /// If a resize is invalid in another way, its changes of other fields are not reported.
  RESIZE_REMOVALS_FIRST(1, 38),
  /// The resources `swap` and `pids`, which alpha features use, have their own errors and no
  /// defaults.
  LIMIT_ONLY_RESOURCES(1, 38),
  /// An ephemeral container cannot take a name that a container status has.
  CONTAINER_STATUS_RESERVES_NAME(1, 38),
  /// The warning about the label `node-role.kubernetes.io/master` says since when it is deprecated.
  MASTER_LABEL_SINCE(1, 38),

  // Workloads

  /// An HPA's `maxReplicas` of 0 is reported as required.
  MAX_REPLICAS_REQUIRED(1, 36),

  /// In `autoscaling/v1`, a zero `targetValue` of an object metric with an average counts as
  /// absent. Before, it is a value, which validation rejects.
  HPA_ZERO_TARGET_VALUE_ABSENT(1, 36),

  /// A changed `startTime` of a Job is reported as immutable instead of required.
  JOB_START_TIME_IMMUTABLE(1, 36),

  /// With the gates for suspended Jobs, a Job that has never started can change its template even
  /// without the condition `Suspended`.
  UNSTARTED_JOBS_MUTABLE(1, 36),

  /// While a Job waits to replace a failed pod, `status.active` counts its other pods instead of 0.
  JOB_ACTIVE_DURING_BACKOFF(1, 36),

  /// A CronJob finds its Jobs by its UID. Before, any controller with its name counts.
  CRON_JOB_OWNS_BY_UID(1, 37),

  /// An update of a Job is not first validated as a new Job.
  SINGLE_JOB_VALIDATION(1, 37),

  /// An HPA's conditions store `observedGeneration`. Before, only an annotation of `v1` has it.
  HPA_CONDITION_GENERATION(1, 37),

  /// The message about HPAs that select the same pods lists only two of them.
  HPA_AMBIGUITY_MESSAGE(1, 37),

  /// The message about a missing object metric has its parts in the right order.
  HPA_OBJECT_METRIC_MESSAGE(1, 37),

  /// A malformed resource name in an HPA is printed as JSON, as in a pod, instead of as a Go
  /// string.
  HPA_RESOURCE_NAME_AS_JSON(1, 37),

  /// A pod without the container of an HPA's metric is an error. Before, it requests nothing.
  HPA_CONTAINER_REQUIRED(1, 35),

  /// An HPA records that it has scaled to zero. Before, `minReplicas: 0` wakes any workload.
  HPA_SCALED_TO_ZERO_CONDITION(1, 36),

  /// A new HPA is evaluated immediately instead of after one sync period.
  NEW_HPA_EVALUATED_AT_ONCE(1, 37),

  /// Each immutable field of a StatefulSet has its own error.
  STATEFUL_SET_ERRORS_BY_FIELD(1, 37),

  /// A StatefulSet replaces unavailable pods regardless of `maxUnavailable`.
  UNAVAILABLE_PODS_REPLACED(1, 37),

  /// A StatefulSet's `currentRevision` also advances with the strategy `OnDelete`.
  ON_DELETE_UPDATE_COMPLETES(1, 37),

  /// The StatefulSet controller keeps the conditions that other clients have set.
  STATEFUL_SET_CONDITIONS_KEPT(1, 37),

  /// A PodDisruptionBudget's new selector loses the label that `v1beta1` reserved.
  PDB_RESERVED_LABEL_DROPPED(1, 37),
  /// The annotations that name the Workload of a Deployment, ReplicaSet or Job come in pairs, and
  /// are immutable.
  DELEGATION_ANNOTATIONS_CHECKED(1, 38),
  /// A StatefulSet with the policy `Parallel` deletes its surplus pods even if it cannot create
  /// others.
  SURPLUS_PODS_DELETED_FIRST(1, 38),
  /// A StatefulSet's `maxUnavailable` concerns only the pods from its partition on.
  MAX_UNAVAILABLE_ABOVE_PARTITION(1, 38),
  /// A pod such as `web-01` does not belong to the StatefulSet `web`.
  ORDINALS_WITHOUT_LEADING_ZEROS(1, 38),
  /// The warnings for an update of a ReplicationController describe the new template. Before, they
  /// describe the stored one.
  REPLICATION_WARNINGS_OF_NEW_TEMPLATE(1, 38),
  /// The Event about a pod with several PodDisruptionBudgets lists them all.
  OVERLAPPING_BUDGETS_LISTED(1, 38),
  /// An HPA ignores pods that have succeeded, like those that have failed.
  HPA_IGNORES_SUCCEEDED_PODS(1, 38),
  /// An HPA takes a pod-level request without the pod's overhead, and the containers' requests if
  /// there is none for its resource.
  HPA_POD_LEVEL_REQUEST_ONLY(1, 38),
  /// The conditions of an HPA do not call an object metric with an average an external one.
  HPA_OBJECT_AVERAGE_NAMED(1, 38),
  /// A ReplicaSet does not get the annotations that name the Workload of its Deployment.
  DELEGATION_ANNOTATIONS_NOT_COPIED(1, 38),

  // Networking

  /// The traffic distribution `PreferClose` causes a warning.
  PREFER_CLOSE_DEPRECATED(1, 35),

  /// An Ingress can keep a default backend whose name starts with a digit, like other backends.
  STORED_DEFAULT_BACKEND_ALLOWED(1, 35),

  /// A Service's `externalIPs` cause a warning.
  EXTERNAL_IPS_DEPRECATED(1, 36),

  /// The warning about a nonstandard IP or CIDR calls it invalid now, not in a future release.
  NONSTANDARD_ADDRESS_INVALID(1, 36),

  /// The error for a full range of cluster IPs includes the Service's name.
  FULL_RANGE_NAMES_SERVICE(1, 36),

  /// Tables mark the default IngressClass.
  DEFAULT_INGRESS_CLASS_MARK(1, 36),

  /// An update of a NetworkPolicy is not first validated as a new one, which repeats errors.
  SINGLE_NETWORK_POLICY_VALIDATION(1, 36),

  /// The manager of a ServiceCIDR's status owns neither spec nor metadata.
  SERVICE_CIDR_RESET_FIELDS(1, 36),

  /// The error for a NetworkPolicy's `endPort` prints that value instead of `port`.
  END_PORT_IN_ERROR(1, 37),

  /// `services/proxy` reads EndpointSlices instead of Endpoints.
  PROXY_USES_ENDPOINT_SLICES(1, 37),

  /// kube-proxy warns without a `mode`, since its default is going to change.
  KUBE_PROXY_NEEDS_MODE(1, 37),
  /// An update does not see the stored `internalTrafficPolicy` of an ExternalName Service.
  TRAFFIC_POLICY_DROPPED_ON_READ(1, 38),

  // Storage

  /// An empty driver name is not also reported as invalid.
  EMPTY_DRIVER_ONLY_REQUIRED(1, 35),

  /// A changed StorageClass has the standard errors of immutable fields.
  STORAGE_CLASS_IMMUTABLE_MESSAGES(1, 36),

  /// An update of a CSINode is not first validated as a new one, which repeats errors.
  SINGLE_CSI_NODE_VALIDATION(1, 36),

  /// A VolumeAttachment's names are validated with its other fields, and in updates too.
  ATTACHMENT_NAMES_RECHECKED(1, 36),

  /// The error for a VolumeAttachment's long message has its limit instead of that of metadata.
  ATTACHMENT_ERROR_LIMIT(1, 37),

  /// CSINodes have a status subresource, even without the gate CSIVolumeHealth.
  CSI_NODE_STATUS(1, 37),

  /// Tables mark only the default StorageClass that new PVCs get.
  EFFECTIVE_DEFAULT_CLASS_MARK(1, 37),

  /// The Event "Multi-Attach error" reads "Waiting for detach".
  WAITING_FOR_DETACH_EVENT(1, 35),

  /// Only bound PVCs get the condition `Unused`.
  ONLY_BOUND_PVCS_UNUSED(1, 37),
  /// The errors of a CSIDriver say `attachRequired` instead of `attachedRequired`.
  ATTACH_REQUIRED_SPELLED(1, 38),
  /// A CSIStorageCapacity's empty `storageClassName` is reported as required.
  CAPACITY_CLASS_REQUIRED(1, 38),

  // Dynamic resource allocation

  /// Counter sets have their own ResourceSlices, and limits apply to each list instead of totals.
  DRA_SEPARATE_COUNTER_SLICES(1, 35),

  /// Empty names and attributes of devices are reported as invalid instead of required, and the
  /// error for a name without a domain describes the form of a fully qualified name.
  DRA_EMPTY_VALUES_INVALID(1, 35),

  /// The alternatives of a request that also has `exactly` are not validated.
  DRA_REQUEST_UNION(1, 35),

  /// The items of a list that is too long are not validated.
  DRA_LONG_LISTS_SKIPPED(1, 35),

  /// A duplicate is reported on the list's item instead of its key.
  DRA_DUPLICATES_ON_ITEMS(1, 35),

  /// Errors print the parts of a device's ID. Before, each part is `{}`.
  DRA_DEVICE_IDS_PRINTED(1, 35),

  /// A device can have more than four taints.
  DRA_MORE_TAINTS(1, 35),

  /// Taints and tolerations can have the effect `None`.
  DRA_TAINT_EFFECT_NONE(1, 35),

  /// Disabled gates drop `distinctAttribute` and `tolerations`, but keep `allocationTimestamp`.
  DRA_REVISED_GATED_FIELDS(1, 35),

  /// The manager of a ResourceClaim's status owns no metadata.
  DRA_STATUS_RESETS_METADATA(1, 35),

  /// A driver name with uppercase letters causes a warning.
  DRA_DRIVER_CASE_WARNING(1, 35),

  /// A claim from a template does not set `blockOwnerDeletion`.
  DRA_NONBLOCKING_OWNER(1, 35),

  /// Quotas count a pod's requests for the implicit extended resource of a DeviceClass.
  DRA_DEVICE_CLASS_QUOTA(1, 35),

  /// The scheduler does not allocate from an incomplete pool.
  DRA_COMPLETE_POOLS_ONLY(1, 35),

  /// The scheduler prefers nodes that satisfy an earlier alternative of `firstAvailable`.
  DRA_ALTERNATIVES_SCORED(1, 35),

  /// The scheduler skips an invalid pool instead of failing when its search gets there.
  DRA_INVALID_POOLS_SKIPPED(1, 35),

  /// A timeout of the search for devices is an error. Before, it only excludes the node.
  DRA_TIMEOUT_IS_ERROR(1, 36),

  /// A request that would consume a negative capacity is an error.
  DRA_NEGATIVE_CAPACITY_FAILS(1, 37),

  /// An invalid key is reported on the map instead of its entry.
  DRA_KEY_ERRORS_ON_MAPS(1, 36),

  /// The total number of a device's attribute values is limited.
  DRA_ATTRIBUTE_VALUE_LIMIT(1, 36),

  /// A device's unchanged capacity is not validated again.
  DRA_STORED_CAPACITY_ALLOWED(1, 37),

  /// A DeviceClass's unchanged selectors are not validated again.
  DRA_STORED_SELECTORS_ALLOWED(1, 37),

  /// A default capacity outside its range is reported on `default` instead of the bound.
  DRA_DEFAULT_ERROR_PATH(1, 37),

  /// A capacity's step must be positive, and its range must fit 64-bit integers.
  DRA_STEP_RANGE_CHECKED(1, 37),

  /// The tolerations in an allocation are validated.
  DRA_RESULT_TOLERATIONS_CHECKED(1, 37),

  /// ResourceSlices can be selected by `spec.pool.name`.
  DRA_POOL_FIELD_SELECTOR(1, 37),

  /// The controller sorts a pod's `resourceClaimStatuses` by name.
  DRA_SORTED_CLAIM_STATUSES(1, 35),

  /// Taints also evict the pods that use a device as an extended resource.
  DRA_EXTENDED_RESOURCE_EVICTION(1, 37),

  /// An allocation does not repeat a configuration for each of its requests.
  DRA_COMPACT_CONFIGURATIONS(1, 37),

  /// The scheduler reports the request with which a claim exceeds the limit of devices.
  DRA_DEVICE_LIMIT_BY_REQUEST(1, 35),

  /// A request for all devices includes a shared one whose capacity other claims have used up.
  DRA_ALL_INCLUDES_EXHAUSTED(1, 37),

  /// A rounded capacity has the format of its step instead of the binary one.
  DRA_STEP_FORMAT_KEPT(1, 37),

  /// A selector's runtime error includes the device, and a hint if a key is missing.
  DRA_DEVICE_IN_CEL_ERRORS(1, 37),

  /// The scheduler does not report that it found no claim to deallocate.
  DRA_SILENT_POST_FILTER(1, 37),
  /// The names, amounts and number of requested and consumed capacities are validated, and counters
  /// cannot be negative.
  DRA_CAPACITY_REQUESTS_CHECKED(1, 38),
  /// A slice's devices are validated only if any has changed, and then completely. Their node
  /// selections come last, and a selector needs exactly one term.
  DRA_DEVICES_CHECKED_TOGETHER(1, 38),
  /// The numbers in a version attribute have at most 18 digits.
  DRA_SHORT_VERSION_NUMBERS(1, 38),
  /// A qualified name with several slashes is invalid. Before, it is not checked.
  DRA_ONE_SLASH_IN_NAMES(1, 38),
  /// A DeviceTaintRule with an empty selector causes a warning.
  DRA_EMPTY_SELECTOR_WARNING(1, 38),
  /// The disabled gate for binding conditions drops `allocationTimestamp` again.
  DRA_TIMESTAMP_GATED(1, 38),
  /// A request for admin access neither needs nor takes free capacity.
  DRA_ADMIN_ACCESS_NEEDS_NO_CAPACITY(1, 38),
  /// A request can name a capacity with or without the driver's domain.
  DRA_QUALIFIED_CAPACITY_NAMES(1, 38),
  /// Constraints compare versions without their build metadata.
  DRA_BUILD_METADATA_IGNORED(1, 38),
  /// A toleration without an effect also prevents the eviction for a device taint.
  DRA_EMPTY_EFFECT_TOLERATES(1, 38),

  // Scheduling

  /// Only the scoring strategy of that name can have `requestedToCapacityRatio`.
  UNUSED_RATIO_FORBIDDEN(1, 36),

  /// Balanced allocation scores how a pod changes a node's balance, not the resulting balance.
  BALANCE_CHANGE_SCORED(1, 36),

  /// Image locality includes the images of volumes.
  IMAGE_VOLUMES_SCORED(1, 36),

  /// Image volumes count as containers in the upper bound of image locality.
  IMAGE_VOLUMES_COUNTED(1, 37),

  /// In preemption, a pod that violates one budget takes nothing from the later ones.
  FIRST_PDB_VIOLATION_ONLY(1, 37),

  /// A successful preemption reports the node and the number of victims.
  PREEMPTION_PLACEMENT_MESSAGE(1, 37),
  /// A topology spread constraint with an empty selector counts all pods of the namespace instead
  /// of none.
  EMPTY_SPREAD_SELECTOR_COUNTS(1, 38),
  /// Preemption respects a PodDisruptionBudget with an empty selector.
  EMPTY_PDB_SELECTOR_PROTECTS(1, 38),
  /// A victim whose volumes are being bound is deleted, so that its ephemeral volumes go too.
  PREEMPTION_DELETES_VOLUME_WAITER(1, 38),

  // Other kinds

  /// An approved CSR without a certificate is deleted, like a pending one.
  UNSIGNED_CSRS_EXPIRE(1, 35),

  /// A ResourceQuota whose requests exceed its limits causes a warning.
  QUOTA_WARNINGS(1, 35),

  /// Tables of ServiceAccounts do not count secrets.
  NO_SECRETS_COLUMN(1, 35),

  /// The errors of a RuntimeClass do not repeat `tolerations` in their path.
  RUNTIME_TOLERATIONS_PATH(1, 35),

  /// A RuntimeClass's empty handler is reported as required.
  RUNTIME_HANDLER_REQUIRED(1, 36),

  /// An empty type in a PriorityLevelConfiguration is reported as required.
  PRIORITY_LEVEL_TYPE_REQUIRED(1, 36),

  /// Tables of Nodes show the architecture after the kernel version.
  NODE_ARCHITECTURE_CELL(1, 36),

  /// The storage version migrator may read and write CRDs.
  MIGRATION_UPDATES_CRD(1, 36),

  /// A StorageVersionMigration's status needs no `resourceVersion`, and can be both running and
  /// finished.
  MIGRATION_STATUS_RELAXED(1, 36),

  /// Aggregated APIs are not asked for the discovery format `v2beta1`.
  DISCOVERY_V2_ONLY(1, 37),

  /// A Node's changed `providerID` is reported as invalid instead of forbidden.
  PROVIDER_ID_SET_ONCE(1, 37),

  /// An Event's namespace has no check apart from that of all metadata.
  EVENT_NAMESPACE_UNCHECKED(1, 37),

  /// ClusterTrustBundles and PodCertificateRequests have a `generation`.
  CERTIFICATE_GENERATIONS(1, 38),
  /// Changed `podCIDRs` of a Node have one error, and cleared ones another.
  POD_CIDRS_SET_ONCE(1, 38),
  /// A changed `value` of a PriorityClass has the standard error of an immutable field.
  PRIORITY_VALUE_IMMUTABLE_MESSAGE(1, 38),
  /// `metrics.k8s.io` has `v1`.
  METRICS_API_V1(1, 37);

  private final int major;
  private final int minor;

  VersionChange(int major, int minor) {
    this.major = major;
    this.minor = minor;
  }

  public KubernetesVersion firstVersion() {
    return new KubernetesVersion(major, minor, 0);
  }

  public boolean isIn(KubernetesVersion version) {
    return version.isAtLeast(major, minor);
  }

  public boolean isIn(KubernetesFeatures features) {
    return isIn(features.version());
  }
}
