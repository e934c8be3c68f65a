source: apiextensions-apiserver/pkg/apis/apiextensions/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: foos.a.b}, spec: {group: a.b, scope: Namespaced, names: {plural: foos, kind: FooBar}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
created:
- {sent: {}, comes: {/spec/names: {plural: foos, singular: foobar, kind: FooBar, listKind: FooBarList}}, source: SetDefaults_CustomResourceDefinitionSpec}
- {sent: {/spec/names/singular: foo}, comes: {/spec/names/singular: foo, /spec/names/listKind: FooBarList}, source: SetDefaults_CustomResourceDefinitionSpec}
- {sent: {/spec/names/listKind: Foos}, comes: {/spec/names/listKind: Foos, /spec/names/singular: foobar}, source: SetDefaults_CustomResourceDefinitionSpec}
- {sent: {}, comes: {/spec/conversion: {strategy: None}}, source: SetDefaults_CustomResourceDefinitionSpec}
- {sent: {/spec/conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: {service: {name: s, namespace: t}}}}}, comes: {/spec/conversion/webhook/clientConfig/service: {name: s, namespace: t, port: 443}}, source: SetDefaults_ServiceReference}
- {sent: {/spec/conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: {service: {name: s, namespace: t, port: 1}}}}}, comes: {/spec/conversion/webhook/clientConfig/service/port: 1}, source: SetDefaults_ServiceReference}
- {sent: {}, comes: {/status/storedVersions: [v1], /status/conditions: null, /status/acceptedNames: {plural: "", kind: ""}}, source: pkg/registry/customresourcedefinition PrepareForCreate}
- {sent: {/spec/versions/-: {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}}, comes: {/status/storedVersions: [v1]}, source: pkg/registry/customresourcedefinition PrepareForCreate}
- {sent: {/status: {storedVersions: [v0], conditions: [{type: A, status: "True"}]}}, comes: {/status/storedVersions: [v1], /status/conditions: null}, source: pkg/registry/customresourcedefinition PrepareForCreate}
- {sent: {}, comes: {/spec/preserveUnknownFields: null, /spec/versions/0/subresources: null, /spec/versions/0/additionalPrinterColumns: null}, source: the Go type}
- {sent: {/spec/preserveUnknownFields: false}, comes: {/spec/preserveUnknownFields: null}, source: the Go type}
updated:
- {from: {}, sent: {/spec/versions: [{name: v1, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}, {name: v2, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}, comes: {/status/storedVersions: [v1, v2], /metadata/generation: 2}, source: pkg/registry/customresourcedefinition PrepareForUpdate}
- {from: {}, sent: {/status: {storedVersions: []}}, comes: {/status/storedVersions: [v1]}, source: pkg/registry/customresourcedefinition PrepareForUpdate}
