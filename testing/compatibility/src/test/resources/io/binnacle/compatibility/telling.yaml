# Requests whose answers tell kube-apiserver from what only resembles it. Each answer was recorded from
# kube-apiserver 1.36.3; the words are its own. The namespace of each request holds the ConfigMaps a, b and c,
# made in that order, of which a and c are labelled app=one and b is labelled app=two.
#
#   what      the fact
#   source    where upstream's code decides it, below staging/src/k8s.io/apiserver/pkg unless it says otherwise
#   given     requests that are sent before, and succeed
#   send      the request; with: its headers; body: its body, JSON unless it is text
#   anonymous whether it is sent without credentials
#   status    of the answer, 200 where it is not said; headers: some of its headers
#   text      the whole body
#   holds     what the body contains, also where it is binary
#   values    what stands at JSON pointers of the body; a last step of # is the number of items or members
#   frames    of a watch, all of them, each by what stands at pointers
#
# {ns} is the namespace, {rv.a} the resource version of a, {rv} that of the namespace's list, {future} one that
# is far from reached, {continue} a token that goes on after a. $none is nothing at all, $any anything.

# ---- lists

- what: Whoever takes any version gets everything at once, whatever the limit.
  source: storage/cacher/cacher.go computeListLimit
  send: GET /api/v1/namespaces/{ns}/configmaps?limit=1&resourceVersion=0
  status: 200
  values: {/items/#: 3, /metadata/continue: $none, /metadata/remainingItemCount: $none}
- what: Events have no cache, so that a limit counts whatever the version.
  source: pkg/kubeapiserver/default_storage_factory_builder.go DefaultWatchCacheSizes
  given:
  - {send: 'POST /api/v1/namespaces/{ns}/events', body: {metadata: {name: e1}, involvedObject: {namespace: '{ns}'}}}
  - {send: 'POST /api/v1/namespaces/{ns}/events', body: {metadata: {name: e2}, involvedObject: {namespace: '{ns}'}}}
  send: GET /api/v1/namespaces/{ns}/events?limit=1&resourceVersion=0
  status: 200
  values: {/items/#: 1, /metadata/remainingItemCount: 1}
- what: What remains is counted.
  source: storage/continue.go PrepareContinueToken
  send: GET /api/v1/namespaces/{ns}/configmaps?limit=1
  status: 200
  values: {/items/0/metadata/name: a, /metadata/remainingItemCount: 2, /metadata/continue: $any}
- what: What remains is not counted where something is selected.
  source: storage/continue.go PrepareContinueToken
  send: GET /api/v1/namespaces/{ns}/configmaps?limit=1&labelSelector=app%3Done
  status: 200
  values: {/items/#: 1, /metadata/remainingItemCount: $none, /metadata/continue: $any}
- what: A list of one name has nothing to go on with, whatever the limit.
  source: registry/generic/registry/store.go ListPredicate
  send: GET /api/v1/namespaces/{ns}/configmaps?limit=1&fieldSelector=metadata.name%3Da
  status: 200
  values: {/items/#: 1, /metadata/continue: $none}
- what: An exact version is shown as it was.
  source: storage/cacher/watch_cache.go waitAndListExactRV
  send: GET /api/v1/namespaces/{ns}/configmaps?resourceVersion={rv.a}&resourceVersionMatch=Exact
  status: 200
  values: {/items/#: 1, /metadata/resourceVersion: '{rv.a}'}
- what: With a limit a version alone is an exact one.
  source: storage/cacher/watch_cache.go waitUntilFreshAndList
  send: GET /api/v1/namespaces/{ns}/configmaps?resourceVersion={rv.b}&limit=5
  status: 200
  values: {/items/#: 2, /metadata/resourceVersion: '{rv.b}'}
- what: A token is refused beside a version.
  source: storage/interfaces.go ValidateListOptions
  send: GET /api/v1/namespaces/{ns}/configmaps?continue={continue}&resourceVersion=x
  status: 400
  values: {/message: specifying resource version is not allowed when using continue, /reason: BadRequest}
- what: A token that is none is refused before the version beside it.
  source: storage/continue.go DecodeContinue
  send: GET /api/v1/namespaces/{ns}/configmaps?continue=eyJ2IjoxfQ&resourceVersion=1
  status: 400
  values:
    /message: "invalid continue token: continue key is not valid: json: cannot unmarshal number into Go struct field\
      \ continueToken.v of type string"
- what: A token's step upwards is refused.
  source: storage/continue.go DecodeContinue
  send: GET /api/v1/namespaces/{ns}/configmaps?continue=eyJ2IjoibWV0YS5rOHMuaW8vdjEiLCJydiI6MSwic3RhcnQiOiIuLi9hIn0
  status: 400
  values: {/message: 'invalid continue token: continue key is not valid: ../a'}
- what: No exact version is 0.
  source: apimachinery/pkg/apis/meta/internalversion/validation/validation.go
  send: GET /api/v1/namespaces/{ns}/configmaps?resourceVersionMatch=Exact&resourceVersion=0
  status: 422
  values:
    /reason: Invalid
    /details/group: meta.k8s.io
    /details/kind: ListOptions
    /details/causes/0/reason: FieldValueForbidden
    /details/causes/0/field: resourceVersionMatch
    /details/causes/0/message: 'Forbidden: resourceVersionMatch "exact" is forbidden for resourceVersion "0"'
- what: A way to match without a version is refused twice when it is unknown too.
  source: apimachinery/pkg/apis/meta/internalversion/validation/validation.go
  send: GET /api/v1/namespaces/{ns}/configmaps?resourceVersionMatch=Foo
  status: 422
  values:
    /details/causes/#: 2
    /details/causes/0/message: 'Forbidden: resourceVersionMatch is forbidden unless resourceVersion is provided'
    /details/causes/1/message: 'Unsupported value: "Foo": supported values: "Exact", "NotOlderThan", ""'
- what: A version that is not reached in time is a time-out that names a time to try again after.
  source: storage/errors.go NewTooLargeResourceVersionError
  send: GET /api/v1/namespaces/{ns}/configmaps?resourceVersion={future}
  status: 504
  headers: {retry-after: '1'}
  values:
    /reason: Timeout
    /details/retryAfterSeconds: 1
    /details/causes/0/reason: ResourceVersionTooLarge
    /details/causes/0/message: Too large resource version
- what: A time limit is read before anybody asks who is there.
  source: endpoints/filters/request_deadline.go
  send: GET /api/v1/namespaces/{ns}/configmaps?timeout=5
  with: {Authorization: Bearer nonsense}
  anonymous: true
  status: 400
  values: {/message: 'invalid timeout specified in the request URL - time: missing unit in duration "5"'}
- what: Deleting a collection takes its preconditions from the URL.
  source: apimachinery/pkg/apis/meta/v1/conversion.go Convert_url_Values_To_v1_DeleteOptions
  send: DELETE /api/v1/namespaces/{ns}/configmaps?resourceVersion=0
  status: 409
  values:
    /reason: Conflict
    /details/name: a
    /message: 'Operation cannot be fulfilled on ConfigMap "a": the ResourceVersion in the precondition (0) does not
      match the ResourceVersion in record ({rv.a}). The object might have been modified'
- what: Deleting a part of a collection tells where it goes on.
  source: registry/generic/registry/store.go DeleteCollection
  send: DELETE /api/v1/namespaces/{ns}/configmaps?limit=2
  status: 200
  values: {/kind: ConfigMapList, /items/#: 2, /metadata/remainingItemCount: 1, /metadata/continue: $any}

# ---- watches

- what: A watch from nowhere tells what there is, and that this was all.
  source: apimachinery/pkg/apis/meta/internalversion/defaults.go
  send: GET /api/v1/namespaces/{ns}/configmaps?watch=true&allowWatchBookmarks=true&timeoutSeconds=1
  status: 200
  headers: {content-type: application/json}
  frames:
  - {/type: ADDED, /object/metadata/name: a}
  - {/type: ADDED, /object/metadata/name: b}
  - {/type: ADDED, /object/metadata/name: c}
  - {/type: BOOKMARK, /object/kind: ConfigMap, /object/metadata/annotations/k8s.io~1initial-events-end: 'true'}
- what: A watch by its path alone is not told that this was all.
  source: endpoints/handlers/get.go listOpts
  send: GET /api/v1/watch/namespaces/{ns}/configmaps/b?allowWatchBookmarks=true&timeoutSeconds=1
  status: 200
  frames:
  - {/type: ADDED, /object/metadata/name: b}
- what: Whoever wants no initial events gets none.
  source: storage/cacher/watch_cache.go getAllEventsSinceLocked
  send: GET /api/v1/namespaces/{ns}/configmaps?watch=true&sendInitialEvents=false&resourceVersionMatch=NotOlderThan&resourceVersion=0&timeoutSeconds=1
  status: 200
  frames: []
- what: A watch from nowhere with a token is refused for what the server adds to it.
  source: apimachinery/pkg/apis/meta/internalversion/defaults.go
  send: GET /api/v1/namespaces/{ns}/configmaps?watch=true&continue=x&timeoutSeconds=1
  status: 422
  values: {/details/causes/0/message: 'Forbidden: resourceVersionMatch is forbidden when continue is provided'}
- what: A stream of what there is that waits for a version in vain ends with that failure as an event.
  source: storage/cacher/cacher.go newErrWatcher
  send: GET /api/v1/namespaces/{ns}/configmaps?watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&resourceVersion={future}&timeoutSeconds=9
  status: 200
  frames:
  - {/type: ERROR, /object/kind: Status, /object/code: 504, /object/details/causes/0/reason: ResourceVersionTooLarge}
- what: A version that is no number is refused before the stream begins, as a failure of no known kind.
  source: storage/api_object_versioner.go ParseResourceVersion
  send: GET /api/v1/namespaces/{ns}/configmaps?watch=true&resourceVersion=x&timeoutSeconds=1
  status: 500
  values:
    /reason: $none
    /message: 'resourceVersion: Invalid value: "x": strconv.ParseUint: parsing "x": invalid syntax'
- what: The name in a watch's path and that in its selector must be one.
  source: endpoints/handlers/get.go listOpts
  send: GET /api/v1/watch/namespaces/{ns}/configmaps/a?fieldSelector=metadata.name%3Db&timeoutSeconds=1
  status: 400
  values: {/message: "fieldSelector metadata.name doesn't match requested name"}
- what: There are no streams of YAML.
  source: endpoints/handlers/negotiation/negotiate.go NegotiateOutputMediaTypeStream
  send: GET /api/v1/namespaces/{ns}/configmaps?watch=true&timeoutSeconds=1
  with: {Accept: 'application/yaml, application/json;as=Nope;g=meta.k8s.io;v=v1'}
  status: 406
  headers: {content-type: application/yaml}
  holds: ['application/json;stream=watch', 'reason: NotAcceptable']
- what: A watch as a Table tells its columns once, and keeps the object of the last bookmark whatever is asked for.
  source: endpoints/handlers/response.go asTable
  send: GET /api/v1/namespaces/{ns}/configmaps?watch=true&allowWatchBookmarks=true&includeObject=None&labelSelector=app%3Done&timeoutSeconds=1
  with: {Accept: 'application/json;as=Table;g=meta.k8s.io;v=v1'}
  status: 200
  frames:
  - {/object/kind: Table, /object/columnDefinitions/#: 3, /object/rows/0/cells/0: a, /object/rows/0/object: $none}
  - {/object/kind: Table, /object/columnDefinitions: $none, /object/rows/0/cells/0: c}
  - /type: BOOKMARK
    /object/rows/0/object/kind: PartialObjectMetadata
    /object/rows/0/object/metadata/annotations/k8s.io~1initial-events-end: 'true'
- what: A watch in protobuf says so.
  source: endpoints/handlers/watch.go serveWatchHandler
  send: GET /api/v1/namespaces/{ns}/configmaps?watch=true&fieldSelector=metadata.name%3Da&timeoutSeconds=1
  with: {Accept: application/vnd.kubernetes.protobuf}
  status: 200
  headers: {content-type: application/vnd.kubernetes.protobuf;stream=watch}
  holds: [ADDED, k8s, ConfigMap]

# ---- forms of answers

- what: A failure comes in the form that the client accepts.
  source: endpoints/handlers/responsewriters/writers.go ErrorNegotiated
  send: GET /api/v1/namespaces/{ns}/configmaps/none
  with: {Accept: application/vnd.kubernetes.protobuf}
  status: 404
  headers: {content-type: application/vnd.kubernetes.protobuf}
  holds: [k8s, Status, 'configmaps "none" not found']
- what: Who may not read is told so in the form that he accepts, and that it is no page.
  source: endpoints/handlers/responsewriters/errors.go RespondWithError
  send: GET /api/v1/namespaces/{ns}/configmaps/a
  with: {Accept: application/yaml}
  anonymous: true
  status: 403
  headers: {content-type: application/yaml, x-content-type-options: nosniff}
  holds: ['reason: Forbidden']
- what: A failure to a client that takes nothing but tables comes as JSON all the same.
  source: endpoints/handlers/responsewriters/writers.go WriteRawJSON
  send: GET /api/v1/namespaces/{ns}/configmaps/none
  with: {Accept: 'application/json;as=Table;g=meta.k8s.io;v=v1'}
  status: 404
  headers: {content-type: application/json}
  holds: ["{\n  \"kind\": \"Status\",\n"]
- what: People's tools get indented answers, failures too.
  source: endpoints/handlers/negotiation/negotiate.go isPrettyPrint
  send: GET /api/v1/namespaces/{ns}/nopes
  with: {User-Agent: curl/8.5.0}
  status: 404
  text: "{\n  \"kind\": \"Status\",\n  \"apiVersion\": \"v1\",\n  \"metadata\": {},\n  \"status\": \"Failure\",\n\
    \  \"message\": \"the server could not find the requested resource\",\n  \"reason\": \"NotFound\",\n\
    \  \"details\": {},\n  \"code\": 404\n}"
- what: An empty word is no wish for indentation, and hides that of the tool's name.
  source: endpoints/handlers/negotiation/negotiate.go isPrettyPrint
  send: GET /api/v1/nopes?pretty=x
  with: {User-Agent: curl/8.5.0}
  status: 404
  text: "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"metadata\":{},\"status\":\"Failure\",\"message\":\"the server\
    \ could not find the requested resource\",\"reason\":\"NotFound\",\"details\":{},\"code\":404}\n"
- what: Of wildcards the route knows only that for everything.
  source: github.com/emicklei/go-restful/v3 route.go matchesAccept
  send: GET /api/v1/namespaces/{ns}/configmaps/a
  with: {Accept: application/*}
  status: 406
  values:
    /reason: NotAcceptable
    /message: "406: Not Acceptable\n\nAvailable representations: application/json, application/yaml,\
      \ application/vnd.kubernetes.protobuf"
- what: CBOR is off, and whoever also takes JSON gets that.
  source: features/kube_features.go CBORServingAndStorage
  send: GET /api/v1/namespaces/{ns}/configmaps/a
  with: {Accept: 'application/cbor, application/json;q=0.1'}
  status: 200
  headers: {content-type: application/json}
  values: {/metadata/name: a}
- what: A body in CBOR is of no known form.
  source: endpoints/handlers/negotiation/errors.go
  send: POST /api/v1/namespaces/{ns}/configmaps
  with: {Content-Type: application/cbor}
  body: {metadata: {name: d}}
  status: 415
  values:
    /reason: UnsupportedMediaType
    /message: 'the body of the request was in an unknown format - accepted media types include: application/json,
      application/yaml, application/vnd.kubernetes.protobuf'
- what: A weight of zero is one.
  source: github.com/munnerz/goautoneg
  send: GET /api/v1/namespaces/{ns}/configmaps/a
  with: {Accept: 'application/yaml;q=0'}
  status: 200
  headers: {content-type: application/yaml}
  holds: ['name: a']
- what: The metadata of an object is not that of a list.
  source: endpoints/handlers/response.go asPartialObjectMetadata
  send: GET /api/v1/namespaces/{ns}/configmaps
  with: {Accept: 'application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1'}
  status: 406
  values: {/message: 'you requested PartialObjectMetadata, but the requested object is a list (*core.ConfigMapList)'}
- what: Metadata alone comes in an older version too.
  source: endpoints/handlers/response.go asPartialObjectMetadataList
  send: GET /api/v1/namespaces/{ns}/configmaps?limit=1
  with: {Accept: 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1beta1'}
  status: 200
  values:
    /kind: PartialObjectMetadataList
    /apiVersion: meta.k8s.io/v1beta1
    /items/0/kind: PartialObjectMetadata
    /items/0/apiVersion: meta.k8s.io/v1beta1
    /items/0/data: $none
- what: The metadata of no objects is nothing rather than an empty list.
  source: endpoints/handlers/response.go asPartialObjectMetadataList
  send: GET /api/v1/namespaces/{ns}/pods
  with: {Accept: 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1'}
  status: 200
  holds: ['"items":null']
- what: How much of an object a row holds is a closed choice.
  source: apimachinery/pkg/apis/meta/v1/validation/validation.go ValidateTableOptions
  send: GET /api/v1/namespaces/{ns}/configmaps?includeObject=some
  with: {Accept: 'application/json;as=Table;g=meta.k8s.io;v=v1'}
  status: 400
  values:
    /message: "Unable to convert to Table as requested: includeObject: Invalid value: \"some\": must be 'Metadata',\
      \ 'Object', 'None', or empty"
- what: A small answer is not compressed.
  source: endpoints/handlers/responsewriters/writers.go negotiateContentEncoding
  send: GET /apis/apps/v1
  with: {Accept-Encoding: gzip}
  status: 200
  headers: {content-encoding: $none, vary: $none}
- what: A large answer is compressed for who takes that, and says that it depends on what is taken.
  source: endpoints/handlers/responsewriters/writers.go deferredResponseWriter
  send: GET /apis/rbac.authorization.k8s.io/v1/clusterroles?pretty=1
  with: {Accept-Encoding: 'deflate, gzip'}
  status: 200
  headers: {content-encoding: gzip, vary: Accept-Encoding, content-type: application/json}
- what: A coding with a weight is not understood, and so not used.
  source: endpoints/handlers/responsewriters/writers.go negotiateContentEncoding
  send: GET /apis/rbac.authorization.k8s.io/v1/clusterroles?pretty=1
  with: {Accept-Encoding: gzip;q=1}
  status: 200
  headers: {content-encoding: $none, vary: $none}

# ---- methods and paths

- what: A resource has no HEAD.
  source: endpoints/installer.go
  send: HEAD /api/v1/namespaces/{ns}/configmaps/a
  status: 405
- what: Nothing is deleted by the path of a watch.
  source: endpoints/request/requestinfo.go
  send: DELETE /api/v1/watch/namespaces/{ns}/configmaps
  status: 405
  values: {/reason: MethodNotAllowed}
- what: The path of a watch ends with the object.
  source: endpoints/installer.go
  send: GET /api/v1/watch/namespaces/{ns}/pods/x/status?timeoutSeconds=1
  status: 404
  values: {/message: the server could not find the requested resource}
- what: A method that is no verb is refused in upstream's words.
  source: server/handler.go serviceErrorHandler
  send: OPTIONS /api/v1/namespaces/{ns}/configmaps
  status: 405
  values: {/reason: MethodNotAllowed, /message: the server does not allow this method on the requested resource}
- what: A group that nobody serves is not found by the router.
  source: server/mux/pathrecorder.go
  send: GET /apis/nope.example.com/v1/things
  status: 404
  headers: {content-type: text/plain; charset=utf-8, x-content-type-options: nosniff}
  text: "404 page not found\n"
- what: The root lists the paths, in JSON whatever is accepted.
  source: server/routes/index.go
  send: GET /
  with: {Accept: application/yaml}
  status: 200
  headers: {content-type: application/json}
  holds: ["{\n  \"paths\": [\n    \"/.well-known/openid-configuration\",\n    \"/api\",\n    \"/api/v1\",\n    \"/apis\",\n"]
- what: A check that is excluded though there is none is warned of, and all is well.
  source: server/healthz/healthz.go
  send: GET /livez?exclude=nope
  status: 200
  headers: {content-type: text/plain; charset=utf-8}
  text: ok
- what: A check that is excluded is told as such.
  source: server/healthz/healthz.go
  send: GET /readyz?verbose&exclude=ping
  status: 200
  holds: ["[+]ping excluded: ok\n", "readyz check passed\n"]
- what: The version is indented for everybody.
  source: server/routes/version.go
  send: GET /version
  status: 200
  headers: {content-type: application/json}
  holds: ["{\n  \"major\": \"1\",\n  \"minor\": \"36\",\n"]
- what: A name that is no step of a path is refused as such.
  source: registry/generic/registry/store.go NamespaceKeyFunc
  send: GET /api/v1/namespaces/{ns}/configmaps/a%25b
  status: 400
  values: {/message: "Name parameter invalid: \"a%b\": may not contain '%'"}
- what: Discovery speaks protobuf.
  source: endpoints/discovery/group.go
  send: GET /apis/apps
  with: {Accept: application/vnd.kubernetes.protobuf}
  status: 200
  headers: {content-type: application/vnd.kubernetes.protobuf}
  holds: [k8s, APIGroup, apps/v1]
- what: Everything at once may be kept by whoever stands between, and is had by who takes it in second place too.
  source: endpoints/discovery/aggregated/wrapper.go
  send: GET /api
  with: {Accept: 'application/json, application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'}
  status: 200
  headers:
    content-type: application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList
    cache-control: public
    vary: Accept
    etag: $any
  values: {/kind: APIGroupDiscoveryList, /items/#: 1}

# ---- reads and writes

- what: What is not stored has no tables.
  source: endpoints/handlers/rest.go AllowsMediaTypeTransform
  send: POST /apis/authorization.k8s.io/v1/selfsubjectaccessreviews
  with: {Accept: 'application/json;as=Table;g=meta.k8s.io;v=v1'}
  body: {spec: {resourceAttributes: {verb: get, resource: pods}}}
  status: 406
  values: {/reason: NotAcceptable}

- what: An export is a thing of the past.
  source: endpoints/handlers/get.go GetResource
  send: GET /api/v1/namespaces/{ns}/configmaps/a?export=1
  status: 400
  values: {/message: 'the export parameter, deprecated since v1.14, is no longer supported'}
- what: A deletion takes its preconditions from the URL.
  source: apimachinery/pkg/apis/meta/v1/conversion.go Convert_url_Values_To_v1_DeleteOptions
  send: DELETE /api/v1/namespaces/{ns}/configmaps/a?uid=nope
  status: 409
  values: {/reason: Conflict, /details/kind: ConfigMap, /details/name: a}
- what: A patch of an unknown sort is refused by the route.
  source: github.com/emicklei/go-restful/v3 jsr311.go
  send: PATCH /api/v1/namespaces/{ns}/configmaps/a
  with: {Content-Type: application/apply-patch+cbor}
  body: {data: {x: y}}
  status: 415
  values: {/message: '415: Unsupported Media Type', /details/#: 0}
- what: A dry run answers as if, and does nothing.
  source: registry/generic/registry/dryrun.go
  given:
  - {send: 'POST /api/v1/namespaces/{ns}/configmaps?dryRun=All', body: {metadata: {name: d}}}
  send: GET /api/v1/namespaces/{ns}/configmaps/d
  status: 404
- what: What is unknown in a body is warned of.
  source: endpoints/handlers/rest.go
  send: POST /api/v1/namespaces/{ns}/configmaps
  body: {metadata: {name: d}, dada: {}}
  status: 201
  headers: {warning: '299 - "unknown field \"dada\""'}
- what: What is unknown in a body is refused where that is asked for.
  source: endpoints/handlers/create.go
  send: POST /api/v1/namespaces/{ns}/configmaps?fieldValidation=Strict
  body: {metadata: {name: d}, dada: {}}
  status: 400
  values:
    /message: 'ConfigMap in version "v1" cannot be handled as a ConfigMap: strict decoding error: unknown field "dada"'
- what: A deprecated resource warns who reads it.
  source: endpoints/deprecation/deprecation.go
  send: GET /api/v1/namespaces/{ns}/endpoints
  status: 200
  headers: {warning: '299 - "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice"'}
- what: Who acts as another may do what the other may.
  source: endpoints/filters/impersonation
  send: GET /api/v1/namespaces/{ns}/configmaps/a
  with: {Impersonate-User: alice, Impersonate-Group: devs}
  status: 403
  headers: {x-content-type-options: nosniff}
  values:
    /message: 'configmaps "a" is forbidden: User "alice" cannot get resource "configmaps" in API group "" in the
      namespace "{ns}"'
- what: Groups without a user are nobody to act as.
  source: endpoints/filters/impersonation
  send: GET /api/v1/namespaces/{ns}/configmaps/a
  with: {Impersonate-Group: devs}
  status: 400
  values: {/reason: BadRequest}
- what: An update must be of the object that its path names.
  source: endpoints/handlers/rest.go checkName
  send: PUT /api/v1/namespaces/{ns}/configmaps/a
  body: {metadata: {name: b}}
  status: 400
  values: {/message: the name of the object (b) does not match the name on the URL (a)}
- what: An update from an older version is a conflict.
  source: registry/generic/registry/store.go Update
  send: PUT /api/v1/namespaces/{ns}/configmaps/a
  body: {metadata: {name: a, resourceVersion: '1'}}
  status: 409
  values:
    /reason: Conflict
    /message: 'Operation cannot be fulfilled on configmaps "a": the object has been modified; please apply your
      changes to the latest version and try again'
- what: A version that is no number fails as nobody expected it to.
  source: storage/api_object_versioner.go ObjectResourceVersion
  send: PUT /api/v1/namespaces/{ns}/configmaps/a
  body: {metadata: {name: a, resourceVersion: x}}
  status: 500
  values: {/message: 'strconv.ParseUint: parsing "x": invalid syntax', /reason: $none}
- what: A new object may carry a version that is none.
  source: storage/etcd3/store.go Create
  send: POST /api/v1/namespaces/{ns}/configmaps
  body: {metadata: {name: d, resourceVersion: '0'}}
  status: 201
- what: What is no DeleteOptions is not known where those are.
  source: endpoints/handlers/delete.go
  send: DELETE /api/v1/namespaces/{ns}/configmaps/a
  body: {kind: Pod, apiVersion: v1}
  status: 400
  values: {/message: 'no kind "Pod" is registered for version "v1" in scheme "pkg/runtime/scheme.go:111"'}
- what: Whose credentials are bad is told no more than that.
  source: endpoints/filters/authentication.go Unauthorized
  send: GET /api/v1/namespaces/{ns}/configmaps/a
  with: {Authorization: Bearer nonsense, Accept: application/vnd.kubernetes.protobuf}
  anonymous: true
  status: 401
  headers: {content-type: application/vnd.kubernetes.protobuf}
  holds: [Status, Unauthorized]
