# Requests whose headers and query parameters grow, one at a time.
requests:
- name: list
  path: /api/v1/namespaces/sweep/pods
  headers:
    accept: application/json
    accept-encoding: gzip
    audit-id: a
    connection: keep-alive
    traceparent: 00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01
    user-agent: a
    x-forwarded-for: 127.0.0.1
    x-real-ip: 127.0.0.1
  query:
    continue: ""
    fieldSelector: metadata.name!=b
    labelSelector: app
    limit: "1"
    pretty: "true"
    resourceVersion: ""
    resourceVersionMatch: ""
    shardSelector: ""
    timeout: 1m
    timeoutSeconds: "60"
- name: table
  path: /api/v1/namespaces/sweep/pods
  headers: {accept: application/json;as=Table;g=meta.k8s.io;v=v1}
  query: {includeObject: Object, binnacleNameContains: a}
- name: view
  path: /api/v1/namespaces/sweep/pods
  query: {binnacleView: list, binnacleNameContains: a, sort: name, offset: "0"}
- name: unauthenticated
  path: /api/v1/pods
  headers:
    accept: application/json
    authorization: Bearer a
    connection: upgrade
    cookie: a=a
    sec-websocket-protocol: a
    upgrade: websocket
- name: impersonated
  method: POST
  path: /apis/authentication.k8s.io/v1/selfsubjectreviews
  headers: {impersonate-user: a, impersonate-uid: a, impersonate-group: a, impersonate-extra-a: a}
  body: {}
- name: create
  method: POST
  path: /api/v1/namespaces/sweep/configmaps
  headers: {content-type: application/json, user-agent: a}
  query: {dryRun: All, fieldValidation: Strict}
  body: {metadata: {name: b}}
- name: apply
  method: PATCH
  path: /api/v1/namespaces/sweep/configmaps/a
  headers: {content-type: application/apply-patch+yaml}
  query: {dryRun: All, fieldManager: a, force: "true"}
  body: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
- name: delete
  method: DELETE
  path: /api/v1/namespaces/sweep/configmaps/a
  query: {dryRun: All, gracePeriodSeconds: "1", propagationPolicy: Orphan}
- name: discovery
  path: /apis
  headers: {accept: application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList, if-none-match: a}
- name: openapi
  path: /openapi/v3/apis/coordination.k8s.io/v1
  headers: {accept: application/json, accept-encoding: gzip, if-none-match: a}
  query: {hash: ""}
- name: health
  path: /readyz
  query: {exclude: a, verbose: "1"}
