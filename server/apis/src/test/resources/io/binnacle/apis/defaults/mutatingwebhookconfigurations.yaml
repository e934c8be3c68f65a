source: pkg/apis/admissionregistration/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: x}, webhooks: [{name: a.b.c, admissionReviewVersions: [v1], sideEffects: None, clientConfig: {service: {name: s, namespace: t}}}]}
created:
- {sent: {}, comes: {/webhooks/0/failurePolicy: Fail, /webhooks/0/matchPolicy: Equivalent, /webhooks/0/namespaceSelector: {}, /webhooks/0/objectSelector: {}, /webhooks/0/timeoutSeconds: 10}, source: SetDefaults_MutatingWebhook}
- {sent: {/webhooks/0/failurePolicy: Ignore, /webhooks/0/matchPolicy: Exact, /webhooks/0/timeoutSeconds: 1}, comes: {/webhooks/0/failurePolicy: Ignore, /webhooks/0/matchPolicy: Exact, /webhooks/0/timeoutSeconds: 1}, source: SetDefaults_MutatingWebhook}
- {sent: {/webhooks/0/timeoutSeconds: 0}, comes: {/webhooks/0/timeoutSeconds: 0}, source: SetDefaults_MutatingWebhook}
- {sent: {/webhooks/0/namespaceSelector: {matchLabels: {a: b}}}, comes: {/webhooks/0/namespaceSelector: {matchLabels: {a: b}}}, source: SetDefaults_MutatingWebhook}
- {sent: {/webhooks/0/rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]}, comes: {/webhooks/0/rules/0/scope: "*"}, source: SetDefaults_Rule}
- {sent: {/webhooks/0/rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods], scope: Namespaced}]}, comes: {/webhooks/0/rules/0/scope: Namespaced}, source: SetDefaults_Rule}
- {sent: {}, comes: {/webhooks/0/clientConfig/service: {name: s, namespace: t, port: 443}}, source: SetDefaults_ServiceReference}
- {sent: {/webhooks/0/clientConfig/service/port: 8443}, comes: {/webhooks/0/clientConfig/service/port: 8443}, source: SetDefaults_ServiceReference}
- {sent: {/webhooks/0/clientConfig: {url: "https://a.b"}}, comes: {/webhooks/0/clientConfig: {url: "https://a.b"}}, source: SetDefaults_ServiceReference}
- {sent: {}, comes: {/webhooks/0/reinvocationPolicy: Never, /metadata/generation: 1}, source: pkg/registry/admissionregistration/mutatingwebhookconfiguration PrepareForCreate}
- {sent: {/webhooks/0/reinvocationPolicy: IfNeeded}, comes: {/webhooks/0/reinvocationPolicy: IfNeeded}, source: SetDefaults_MutatingWebhook}
