# Source of the rules: ValidateMutatingWebhookConfiguration in pkg/apis/admissionregistration/validation
# of Kubernetes 1.36.
base:
  apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingWebhookConfiguration
  metadata: {name: x}
  webhooks:
  - name: a.b.c
    sideEffects: None
    admissionReviewVersions: [v1]
    clientConfig: {url: "https://a/b"}
    rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
create:
- change: {/webhooks/0/name: a.b}
  errors: ["webhooks[0].name: Invalid value: \"a.b\": should be a domain with at least three segments separated by dots"]
- change: {/webhooks/0/sideEffects: Some}
  errors: ["webhooks[0].sideEffects: Unsupported value: \"Some\": supported values: \"None\", \"NoneOnDryRun\""]
- change: {/webhooks/0/admissionReviewVersions: [v9]}
  errors: ["webhooks[0].admissionReviewVersions: Invalid value: [\"v9\"]: must include at least one of v1, v1beta1"]
- change: {/webhooks/0/clientConfig/url: "http://a"}
  errors: ["webhooks[0].clientConfig.url: Invalid value: \"http\": 'https' is the only allowed URL scheme; desired format: https://host[/path]"]
- change: {/webhooks/0/clientConfig/url: "https://a/b?c"}
  errors: ["webhooks[0].clientConfig.url: Invalid value: \"c\": query parameters are not permitted in the URL"]
- change: {/webhooks/0/rules/0/operations: ["*", X]}
  errors: ["webhooks[0].rules[0].operations: Invalid value: [\"*\",\"X\"]: if '*' is present, must not specify other operations", "webhooks[0].rules[0].operations[1]: Unsupported value: \"X\": supported values: \"*\", \"CONNECT\", \"CREATE\", \"DELETE\", \"UPDATE\""]
- change: {/webhooks/0/rules/0/resources: ["*/*", pods]}
  errors: ["webhooks[0].rules[0].resources: Invalid value: [\"*/*\",\"pods\"]: if '*/*' is present, must not specify other resources"]
- change: {/webhooks/0/timeoutSeconds: 0}
  errors: ["webhooks[0].timeoutSeconds: Invalid value: 0: the timeout value must be between 1 and 30 seconds"]
- change: {/webhooks/0/sideEffects: null}
  errors:
  - "webhooks[0].sideEffects: Required value: must specify one of None, NoneOnDryRun"
- change: {/webhooks/0/sideEffects: ""}
  errors: ["webhooks[0].sideEffects: Unsupported value: \"\": supported values: \"None\", \"NoneOnDryRun\""]
# Upstream hands name and namespace over in the other's place.
- change: {/webhooks/0/clientConfig: {service: {name: a, port: 443}}}
  errors: ["webhooks[0].clientConfig.service.name: Required value"]
update:
- from: {/webhooks/0/sideEffects: Some}
  change: {/webhooks/0/sideEffects: Unknown}
