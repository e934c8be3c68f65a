# Source of the rules: ValidateCustomResourceDefinition and ValidateCustomResourceDefinitionUpdate in
# apiextensions-apiserver/pkg/apis/apiextensions/validation of Kubernetes 1.36.
base:
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: things.example.com, resourceVersion: "1"}
  spec:
    group: example.com
    scope: Namespaced
    names: {plural: things, singular: thing, kind: Thing, listKind: ThingList}
    conversion: {strategy: None}
    versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                num: {type: integer}
                s: {type: string}
                l: {type: array, items: {type: string}}
  status: {storedVersions: [v1]}
create:
- change: {}
- change: {/spec/group: ''}
  errors:
  - "metadata.name: Invalid value: \"things.example.com\": must be spec.names.plural+\".\"+spec.group"
  - "spec.group: Required value"
- change: {/spec/group: Bad_}
  errors:
  - "metadata.name: Invalid value: \"things.example.com\": must be spec.names.plural+\".\"+spec.group"
  - "spec.group: Invalid value: \"Bad_\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
- change: {/spec/group: example}
  errors:
  - "metadata.name: Invalid value: \"things.example.com\": must be spec.names.plural+\".\"+spec.group"
  - "spec.group: Invalid value: \"example\": should be a domain with at least one dot"
- change: {/spec/group: x.k8s.io, /metadata/name: things.x.k8s.io}
  errors:
  - "metadata.annotations[api-approved.kubernetes.io]: Required value: protected groups must have approval annotation \"api-approved.kubernetes.io\", see https://github.com/kubernetes/enhancements/pull/1111"
- change: {/spec/group: x.k8s.io, /metadata/name: things.x.k8s.io, /metadata/annotations: {api-approved.kubernetes.io: a}}
  errors:
  - "metadata.annotations[api-approved.kubernetes.io]: Invalid value: \"a\": protected groups must have approval annotation \"api-approved.kubernetes.io\" with either a URL or a reason starting with \"unapproved\", see https://github.com/kubernetes/enhancements/pull/1111"
- change: {/spec/group: x.k8s.io, /metadata/name: things.x.k8s.io, /metadata/annotations: {api-approved.kubernetes.io: 'https://a/b'}}
- change: {/spec/group: kubernetes.io, /metadata/name: things.kubernetes.io, /metadata/annotations: {api-approved.kubernetes.io: 'unapproved, a test'}}
- change: {/spec/scope: ''}
  errors:
  - "spec.scope: Required value"
- change: {/spec/scope: Global}
  errors:
  - "spec.scope: Unsupported value: \"Global\": supported values: \"Cluster\", \"Namespaced\""
- change: {/spec/names/plural: Things}
  errors:
  - "metadata.name: Invalid value: \"things.example.com\": must be spec.names.plural+\".\"+spec.group"
  - "spec.names.plural: Invalid value: \"Things\": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
- change: {/spec/names/plural: '', /metadata/name: .example.com}
  errors:
  - "spec.names.plural: Required value"
- change: {/spec/names/singular: Bad_, /spec/names/shortNames: [a, B], /spec/names/categories: [all, x y]}
  errors:
  - "spec.names.singular: Invalid value: \"Bad_\": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
  - "spec.names.shortNames[1]: Invalid value: \"B\": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
  - "spec.names.categories[1]: Invalid value: \"x y\": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
- change: {/spec/names/kind: a_b, /spec/names/listKind: 1List}
  errors:
  - "spec.names.kind: Invalid value: \"a_b\": may have mixed case, but should otherwise match: a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
  - "spec.names.listKind: Invalid value: \"1List\": may have mixed case, but should otherwise match: a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
- change: {/spec/names/listKind: Thing}
  errors:
  - "spec.names.listKind: Invalid value: \"Thing\": kind and listKind may not be the same"
- change: {/spec/names/kind: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa}
  errors:
  - "spec.names.kind: Invalid value: \"aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa\": may have mixed case, but should otherwise match: must be no more than 63 characters"
- change: {/metadata/name: wrong}
  errors:
  - "metadata.name: Invalid value: \"wrong\": must be spec.names.plural+\".\"+spec.group"
- change: {/spec/versions: []}
  errors:
  - "spec.versions: Invalid value: []: must have exactly one version marked as storage version"
  - "status.storedVersions[0]: Invalid value: \"v1\": missing from spec.versions; v1 was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in v1 and removes v1 from status.storedVersions"
- change: {/spec/versions/0/storage: false}
  errors:
  - "spec.versions: Invalid value: [{\"Name\":\"v1\",\"Served\":true,\"Storage\":false,\"Deprecated\":false,\"DeprecationWarning\":null,\"Schema\":null,\"Subresources\":null,\"AdditionalPrinterColumns\":null,\"SelectableFields\":null}]: must have exactly one version marked as storage version"
- change: {/spec/versions/0/name: V1}
  errors:
  - "spec.versions[0].name: Invalid value: \"V1\": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
  - "spec.version: Invalid value: \"V1\": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
  - "status.storedVersions: Invalid value: [\"v1\"]: must have the storage version V1"
  - "status.storedVersions[0]: Invalid value: \"v1\": missing from spec.versions; v1 was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in v1 and removes v1 from status.storedVersions"
- change: {/spec/versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}, {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, required: [a]}}, additionalPrinterColumns: [{name: a, type: date, jsonPath: .a}], subresources: {status: {}}, selectableFields: [{jsonPath: .a}]}]}
  errors:
  - "spec.versions[1].selectableFields[0].jsonPath: Invalid value: \".a\": is an invalid path: does not refer to a valid field"
  - "spec.versions: Invalid value: [{\"Name\":\"v1\",\"Served\":true,\"Storage\":true,\"Deprecated\":false,\"DeprecationWarning\":null,\"Schema\":{\"OpenAPIV3Schema\":{\"ID\":\"\",\"Schema\":\"\",\"Ref\":null,\"Description\":\"\",\"Type\":\"object\",\"Nullable\":false,\"Format\":\"\",\"Title\":\"\",\"Default\":null,\"Maximum\":null,\"ExclusiveMaximum\":false,\"Minimum\":null,\"ExclusiveMinimum\":false,\"MaxLength\":null,\"MinLength\":null,\"Pattern\":\"\",\"MaxItems\":null,\"MinItems\":null,\"UniqueItems\":false,\"MultipleOf\":null,\"Enum\":null,\"MaxProperties\":null,\"MinProperties\":null,\"Required\":null,\"Items\":null,\"AllOf\":null,\"OneOf\":null,\"AnyOf\":null,\"Not\":null,\"Properties\":null,\"AdditionalProperties\":null,\"PatternProperties\":null,\"Dependencies\":null,\"AdditionalItems\":null,\"Definitions\":null,\"ExternalDocs\":null,\"Example\":null,\"XPreserveUnknownFields\":null,\"XEmbeddedResource\":false,\"XIntOrString\":false,\"XListMapKeys\":null,\"XListType\":null,\"XMapType\":null,\"XValidations\":null}},\"Subresources\":null,\"AdditionalPrinterColumns\":null,\"SelectableFields\":null},{\"Name\":\"v1\",\"Served\":true,\"Storage\":true,\"Deprecated\":false,\"DeprecationWarning\":null,\"Schema\":{\"OpenAPIV3Schema\":{\"ID\":\"\",\"Schema\":\"\",\"Ref\":null,\"Description\":\"\",\"Type\":\"object\",\"Nullable\":false,\"Format\":\"\",\"Title\":\"\",\"Default\":null,\"Maximum\":null,\"ExclusiveMaximum\":false,\"Minimum\":null,\"ExclusiveMinimum\":false,\"MaxLength\":null,\"MinLength\":null,\"Pattern\":\"\",\"MaxItems\":null,\"MinItems\":null,\"UniqueItems\":false,\"MultipleOf\":null,\"Enum\":null,\"MaxProperties\":null,\"MinProperties\":null,\"Required\":[\"a\"],\"Items\":null,\"AllOf\":null,\"OneOf\":null,\"AnyOf\":null,\"Not\":null,\"Properties\":null,\"AdditionalProperties\":null,\"PatternProperties\":null,\"Dependencies\":null,\"AdditionalItems\":null,\"Definitions\":null,\"ExternalDocs\":null,\"Example\":null,\"XPreserveUnknownFields\":null,\"XEmbeddedResource\":false,\"XIntOrString\":false,\"XListMapKeys\":null,\"XListType\":null,\"XMapType\":null,\"XValidations\":null}},\"Subresources\":{\"Status\":{},\"Scale\":null},\"AdditionalPrinterColumns\":[{\"Name\":\"a\",\"Type\":\"date\",\"Format\":\"\",\"Description\":\"\",\"Priority\":0,\"JSONPath\":\".a\"}],\"SelectableFields\":[{\"JSONPath\":\".a\"}]}]: must contain unique version names"
  - "spec.versions: Invalid value: [{\"Name\":\"v1\",\"Served\":true,\"Storage\":true,\"Deprecated\":false,\"DeprecationWarning\":null,\"Schema\":{\"OpenAPIV3Schema\":{\"ID\":\"\",\"Schema\":\"\",\"Ref\":null,\"Description\":\"\",\"Type\":\"object\",\"Nullable\":false,\"Format\":\"\",\"Title\":\"\",\"Default\":null,\"Maximum\":null,\"ExclusiveMaximum\":false,\"Minimum\":null,\"ExclusiveMinimum\":false,\"MaxLength\":null,\"MinLength\":null,\"Pattern\":\"\",\"MaxItems\":null,\"MinItems\":null,\"UniqueItems\":false,\"MultipleOf\":null,\"Enum\":null,\"MaxProperties\":null,\"MinProperties\":null,\"Required\":null,\"Items\":null,\"AllOf\":null,\"OneOf\":null,\"AnyOf\":null,\"Not\":null,\"Properties\":null,\"AdditionalProperties\":null,\"PatternProperties\":null,\"Dependencies\":null,\"AdditionalItems\":null,\"Definitions\":null,\"ExternalDocs\":null,\"Example\":null,\"XPreserveUnknownFields\":null,\"XEmbeddedResource\":false,\"XIntOrString\":false,\"XListMapKeys\":null,\"XListType\":null,\"XMapType\":null,\"XValidations\":null}},\"Subresources\":null,\"AdditionalPrinterColumns\":null,\"SelectableFields\":null},{\"Name\":\"v1\",\"Served\":true,\"Storage\":true,\"Deprecated\":false,\"DeprecationWarning\":null,\"Schema\":{\"OpenAPIV3Schema\":{\"ID\":\"\",\"Schema\":\"\",\"Ref\":null,\"Description\":\"\",\"Type\":\"object\",\"Nullable\":false,\"Format\":\"\",\"Title\":\"\",\"Default\":null,\"Maximum\":null,\"ExclusiveMaximum\":false,\"Minimum\":null,\"ExclusiveMinimum\":false,\"MaxLength\":null,\"MinLength\":null,\"Pattern\":\"\",\"MaxItems\":null,\"MinItems\":null,\"UniqueItems\":false,\"MultipleOf\":null,\"Enum\":null,\"MaxProperties\":null,\"MinProperties\":null,\"Required\":[\"a\"],\"Items\":null,\"AllOf\":null,\"OneOf\":null,\"AnyOf\":null,\"Not\":null,\"Properties\":null,\"AdditionalProperties\":null,\"PatternProperties\":null,\"Dependencies\":null,\"AdditionalItems\":null,\"Definitions\":null,\"ExternalDocs\":null,\"Example\":null,\"XPreserveUnknownFields\":null,\"XEmbeddedResource\":false,\"XIntOrString\":false,\"XListMapKeys\":null,\"XListType\":null,\"XMapType\":null,\"XValidations\":null}},\"Subresources\":{\"Status\":{},\"Scale\":null},\"AdditionalPrinterColumns\":[{\"Name\":\"a\",\"Type\":\"date\",\"Format\":\"\",\"Description\":\"\",\"Priority\":0,\"JSONPath\":\".a\"}],\"SelectableFields\":[{\"JSONPath\":\".a\"}]}]: must have exactly one version marked as storage version"
  - "status.storedVersions: Invalid value: [\"v1\"]: must have the storage version v1"
- change: {/spec/versions/-: {name: v2, served: false, storage: false}}
  errors:
  - "spec.versions[1].schema.openAPIV3Schema: Required value"
- change: {/spec/versions/-: {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}, subresources: {status: {}}}}
- change: {/spec/versions/0/deprecationWarning: old}
  errors:
  - "spec.versions[0].deprecationWarning: Invalid value: \"old\": can only be set for deprecated versions"
- change: {/spec/versions/0/deprecationWarning: '', /spec/versions/0/deprecated: true}
  errors:
  - "spec.versions[0].deprecationWarning: Invalid value: \"\": must not be an empty string"
- change: {/spec/versions/0/deprecationWarning: 'a

    b', /spec/versions/0/deprecated: true}
  errors:
  - "spec.versions[0].deprecationWarning: Invalid value: \"a\\nb\": must only contain printable UTF-8 characters; non-printable character found at index 1"
- change: {/spec/versions/0/deprecationWarning: éaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa, /spec/versions/0/deprecated: true}
- change: {/status/storedVersions: [v0]}
  errors:
  - "status.storedVersions: Invalid value: [\"v0\"]: must have the storage version v1"
  - "status.storedVersions[0]: Invalid value: \"v0\": missing from spec.versions; v0 was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in v0 and removes v0 from status.storedVersions"
- change: {/status/acceptedNames: {plural: Bad_, kind: a b, listKind: a b}}
  errors:
  - "status.acceptedNames.plural: Invalid value: \"Bad_\": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
  - "status.acceptedNames.kind: Invalid value: \"a b\": may have mixed case, but should otherwise match: a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
  - "status.acceptedNames.listKind: Invalid value: \"a b\": may have mixed case, but should otherwise match: a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
  - "status.acceptedNames.listKind: Invalid value: \"a b\": kind and listKind may not be the same"
- change: {/spec/preserveUnknownFields: true}
  errors:
  - "spec.preserveUnknownFields: Invalid value: true: cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead"
- change: {/spec/preserveUnknownFields: true, /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num/default: 1}
  errors:
  - "spec.preserveUnknownFields: Invalid value: true: must be false in order to use defaults in the schema"
  - "spec.preserveUnknownFields: Invalid value: true: cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead"
- change: {/spec/versions/0/schema: null}
  errors:
  - "spec.versions[0].schema.openAPIV3Schema: Required value"
- change: {/spec/versions/0/schema: {}}
  errors:
  - "spec.versions[0].schema.openAPIV3Schema: Required value"
- change: {/spec/versions/0/schema/openAPIV3Schema: {type: string}}
  errors:
  - "spec.validation.openAPIV3Schema.type: Invalid value: \"string\": must be object at the root"
- change: {/spec/versions/0/schema/openAPIV3Schema: {}}
  errors:
  - "spec.validation.openAPIV3Schema.type: Required value: must not be empty at the root"
- change: {/spec/versions/0/schema/openAPIV3Schema/nullable: true}
  errors:
  - "spec.validation.openAPIV3Schema.nullable: Forbidden: nullable cannot be true at the root"
- change: {/spec/versions/0/schema/openAPIV3Schema/nullable: true, /spec/versions/0/subresources: {status: {}}}
  errors:
  - "spec.validation.openAPIV3Schema: Invalid value: {\"ID\":\"\",\"Schema\":\"\",\"Ref\":null,\"Description\":\"\",\"Type\":\"object\",\"Nullable\":true,\"Format\":\"\",\"Title\":\"\",\"Default\":null,\"Maximum\":null,\"ExclusiveMaximum\":false,\"Minimum\":null,\"ExclusiveMinimum\":false,\"MaxLength\":null,\"MinLength\":null,\"Pattern\":\"\",\"MaxItems\":null,\"MinItems\":null,\"UniqueItems\":false,\"MultipleOf\":null,\"Enum\":null,\"MaxProperties\":null,\"MinProperties\":null,\"Required\":null,\"Items\":null,\"AllOf\":null,\"OneOf\":null,\"AnyOf\":null,\"Not\":null,\"Properties\":{\"spec\":{\"ID\":\"\",\"Schema\":\"\",\"Ref\":null,\"Description\":\"\",\"Type\":\"object\",\"Nullable\":false,\"Format\":\"\",\"Title\":\"\",\"Default\":null,\"Maximum\":null,\"ExclusiveMaximum\":false,\"Minimum\":null,\"ExclusiveMinimum\":false,\"MaxLength\":null,\"MinLength\":null,\"Pattern\":\"\",\"MaxItems\":null,\"MinItems\":null,\"UniqueItems\":false,\"MultipleOf\":null,\"Enum\":null,\"MaxProperties\":null,\"MinProperties\":null,\"Required\":null,\"Items\":null,\"AllOf\":null,\"OneOf\":null,\"AnyOf\":null,\"Not\":null,\"Properties\":{\"l\":{\"ID\":\"\",\"Schema\":\"\",\"Ref\":null,\"Description\":\"\",\"Type\":\"array\",\"Nullable\":false,\"Format\":\"\",\"Title\":\"\",\"Default\":null,\"Maximum\":null,\"ExclusiveMaximum\":false,\"Minimum\":null,\"ExclusiveMinimum\":false,\"MaxLength\":null,\"MinLength\":null,\"Pattern\":\"\",\"MaxItems\":null,\"MinItems\":null,\"UniqueItems\":false,\"MultipleOf\":null,\"Enum\":null,\"MaxProperties\":null,\"MinProperties\":null,\"Required\":null,\"Items\":{\"Schema\":{\"ID\":\"\",\"Schema\":\"\",\"Ref\":null,\"Description\":\"\",\"Type\":\"string\",\"Nullable\":false,\"Format\":\"\",\"Title\":\"\",\"Default\":null,\"Maximum\":null,\"ExclusiveMaximum\":false,\"Minimum\":null,\"ExclusiveMinimum\":false,\"MaxLength\":null,\"MinLength\":null,\"Pattern\":\"\",\"MaxItems\":null,\"MinItems\":null,\"UniqueItems\":false,\"MultipleOf\":null,\"Enum\":null,\"MaxProperties\":null,\"MinProperties\":null,\"Required\":null,\"Items\":null,\"AllOf\":null,\"OneOf\":null,\"AnyOf\":null,\"Not\":null,\"Properties\":null,\"AdditionalProperties\":null,\"PatternProperties\":null,\"Dependencies\":null,\"AdditionalItems\":null,\"Definitions\":null,\"ExternalDocs\":null,\"Example\":null,\"XPreserveUnknownFields\":null,\"XEmbeddedResource\":false,\"XIntOrString\":false,\"XListMapKeys\":null,\"XListType\":null,\"XMapType\":null,\"XValidations\":null},\"JSONSchemas\":null},\"AllOf\":null,\"OneOf\":null,\"AnyOf\":null,\"Not\":null,\"Properties\":null,\"AdditionalProperties\":null,\"PatternProperties\":null,\"Dependencies\":null,\"AdditionalItems\":null,\"Definitions\":null,\"ExternalDocs\":null,\"Example\":null,\"XPreserveUnknownFields\":null,\"XEmbeddedResource\":false,\"XIntOrString\":false,\"XListMapKeys\":null,\"XListType\":null,\"XMapType\":null,\"XValidations\":null},\"num\":{\"ID\":\"\",\"Schema\":\"\",\"Ref\":null,\"Description\":\"\",\"Type\":\"integer\",\"Nullable\":false,\"Format\":\"\",\"Title\":\"\",\"Default\":null,\"Maximum\":null,\"ExclusiveMaximum\":false,\"Minimum\":null,\"ExclusiveMinimum\":false,\"MaxLength\":null,\"MinLength\":null,\"Pattern\":\"\",\"MaxItems\":null,\"MinItems\":null,\"UniqueItems\":false,\"MultipleOf\":null,\"Enum\":null,\"MaxProperties\":null,\"MinProperties\":null,\"Required\":null,\"Items\":null,\"AllOf\":null,\"OneOf\":null,\"AnyOf\":null,\"Not\":null,\"Properties\":null,\"AdditionalProperties\":null,\"PatternProperties\":null,\"Dependencies\":null,\"AdditionalItems\":null,\"Definitions\":null,\"ExternalDocs\":null,\"Example\":null,\"XPreserveUnknownFields\":null,\"XEmbeddedResource\":false,\"XIntOrString\":false,\"XListMapKeys\":null,\"XListType\":null,\"XMapType\":null,\"XValidations\":null},\"s\":{\"ID\":\"\",\"Schema\":\"\",\"Ref\":null,\"Description\":\"\",\"Type\":\"string\",\"Nullable\":false,\"Format\":\"\",\"Title\":\"\",\"Default\":null,\"Maximum\":null,\"ExclusiveMaximum\":false,\"Minimum\":null,\"ExclusiveMinimum\":false,\"MaxLength\":null,\"MinLength\":null,\"Pattern\":\"\",\"MaxItems\":null,\"MinItems\":null,\"UniqueItems\":false,\"MultipleOf\":null,\"Enum\":null,\"MaxProperties\":null,\"MinProperties\":null,\"Required\":null,\"Items\":null,\"AllOf\":null,\"OneOf\":null,\"AnyOf\":null,\"Not\":null,\"Properties\":null,\"AdditionalProperties\":null,\"PatternProperties\":null,\"Dependencies\":null,\"AdditionalItems\":null,\"Definitions\":null,\"ExternalDocs\":null,\"Example\":null,\"XPreserveUnknownFields\":null,\"XEmbeddedResource\":false,\"XIntOrString\":false,\"XListMapKeys\":null,\"XListType\":null,\"XMapType\":null,\"XValidations\":null}},\"AdditionalProperties\":null,\"PatternProperties\":null,\"Dependencies\":null,\"AdditionalItems\":null,\"Definitions\":null,\"ExternalDocs\":null,\"Example\":null,\"XPreserveUnknownFields\":null,\"XEmbeddedResource\":false,\"XIntOrString\":false,\"XListMapKeys\":null,\"XListType\":null,\"XMapType\":null,\"XValidations\":null}},\"AdditionalProperties\":null,\"PatternProperties\":null,\"Dependencies\":null,\"AdditionalItems\":null,\"Definitions\":null,\"ExternalDocs\":null,\"Example\":null,\"XPreserveUnknownFields\":null,\"XEmbeddedResource\":false,\"XIntOrString\":false,\"XListMapKeys\":null,\"XListType\":null,\"XMapType\":null,\"XValidations\":null}: only [Description Type Format Title Maximum ExclusiveMaximum Minimum ExclusiveMinimum MaxLength MinLength Pattern MaxItems MinItems UniqueItems MultipleOf Required Items Properties ExternalDocs Example XPreserveUnknownFields XValidations] fields are allowed at the root of the schema if the status subresource is enabled"
  - "spec.validation.openAPIV3Schema.nullable: Forbidden: nullable cannot be true at the root"
- change: {/spec/versions/0/schema/openAPIV3Schema: {type: array, items: {type: string}}, /spec/versions/0/subresources: {status: {}}}
  errors:
  - "spec.validation.openAPIV3Schema.type: Invalid value: \"array\": only \"object\" is allowed as the type at the root of the schema if the status subresource is enabled"
  - "spec.validation.openAPIV3Schema.type: Invalid value: \"array\": must be object at the root"
- change: {/spec/versions/0/schema/openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true, description: d}, /spec/versions/0/subresources: {status: {}}}
- change: {/spec/versions/0/schema/openAPIV3Schema: {type: object, additionalProperties: true}}
  errors:
  - "spec.validation.openAPIV3Schema.additionalProperties: Forbidden: must not be used at the root"
- change: {/spec/versions/0/schema/openAPIV3Schema: {type: object, $schema: x}}
  errors:
  - "spec.validation.openAPIV3Schema: Invalid value: \"\": OpenAPIV3Schema 'schema' is not supported"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/additionalProperties: {type: string}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].additionalProperties: Forbidden: additionalProperties and properties are mutual exclusive"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/additionalProperties: true}
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/additionalProperties: false}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].additionalProperties: Forbidden: additionalProperties and properties are mutual exclusive"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: integer, id: a}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].id: Forbidden: id is not supported"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: integer, $ref: '#/a'}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].$ref: Forbidden: $ref is not supported"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: integer, patternProperties: {a: {type: string}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].patternProperties: Forbidden: patternProperties is not supported"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: integer, definitions: {a: {type: string}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].definitions: Forbidden: definitions is not supported"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: integer, dependencies: {a: [b]}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].dependencies: Forbidden: dependencies is not supported"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/l: {type: array, items: {type: string}, additionalItems: true}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].additionalItems: Forbidden: additionalItems is not supported"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/l: {type: array, items: [{type: string}]}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items: Forbidden: items must be a schema object and not an array"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/l: {type: array, items: {type: string}, uniqueItems: true}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].uniqueItems: Forbidden: uniqueItems cannot be set to true since the runtime complexity becomes quadratic"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: 'null'}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].type: Unsupported value: \"null\": supported values: \"array\", \"boolean\", \"integer\", \"number\", \"object\", \"string\""
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].type: Forbidden: type cannot be set to null, use nullable as an alternative"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: date}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].type: Unsupported value: \"date\": supported values: \"array\", \"boolean\", \"integer\", \"number\", \"object\", \"string\""
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].type: Required value: must not be empty for specified object fields"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/l: {type: array}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items: Required value: must be specified"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/l: {type: array, items: {}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.type: Required value: must not be empty for specified array items"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {x-kubernetes-preserve-unknown-fields: true}}
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {x-kubernetes-preserve-unknown-fields: false, type: object}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].x-kubernetes-preserve-unknown-fields: Invalid value: false: must be true or undefined"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {x-kubernetes-int-or-string: true}}
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {x-kubernetes-int-or-string: true, anyOf: [{type: integer}, {type: string}]}}
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {x-kubernetes-int-or-string: true, allOf: [{anyOf: [{type: integer}, {type: string}]}, {pattern: a}]}}
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {x-kubernetes-int-or-string: true, anyOf: [{type: string}, {type: integer}]}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].anyOf[0].type: Forbidden: must be empty to be structural"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].anyOf[1].type: Forbidden: must be empty to be structural"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {x-kubernetes-int-or-string: true, x-kubernetes-preserve-unknown-fields: true}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].x-kubernetes-preserve-unknown-fields: Invalid value: true: must be false if x-kubernetes-int-or-string is true"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {x-kubernetes-int-or-string: true, x-kubernetes-embedded-resource: true, type: object}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].properties: Required value: must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].x-kubernetes-embedded-resource: Invalid value: true: must be false if x-kubernetes-int-or-string is true"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {x-kubernetes-embedded-resource: true}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].properties: Required value: must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].type: Required value: must be object if x-kubernetes-embedded-resource is true"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {x-kubernetes-embedded-resource: true, type: string}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].properties: Required value: must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].type: Invalid value: \"string\": must be object if x-kubernetes-embedded-resource is true"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {x-kubernetes-embedded-resource: true, type: object}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].properties: Required value: must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {x-kubernetes-embedded-resource: true, type: object, x-kubernetes-preserve-unknown-fields: true, additionalProperties: true}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].additionalProperties: Forbidden: must not be used if x-kubernetes-embedded-resource is set"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {x-kubernetes-embedded-resource: true, type: object, properties: {kind: {type: integer}, apiVersion: {type: object}, metadata: {type: string}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].properties[apiVersion].type: Invalid value: \"object\": must be string"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].properties[kind].type: Invalid value: \"integer\": must be string"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].properties[metadata].type: Invalid value: \"string\": must be object"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {x-kubernetes-embedded-resource: true, type: object, properties: {metadata: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].properties[metadata].x-kubernetes-embedded-resource: Forbidden: must not be used inside of resource meta"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/metadata: {type: object, properties: {name: {type: string, pattern: a}}}}
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/metadata: {type: object, properties: {labels: {type: object, additionalProperties: {type: string}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[metadata]: Forbidden: must not specify anything other than name and generateName, but metadata is implicitly specified"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/metadata: {type: object, description: d}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[metadata]: Forbidden: must not specify anything other than name and generateName, but metadata is implicitly specified"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/metadata: {type: string}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[metadata].type: Invalid value: \"string\": must be object"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/kind: {type: integer}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[kind].type: Invalid value: \"integer\": must be string"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/s: {type: string, pattern: '[a'}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[s].pattern: Invalid value: \"[a\": must be a valid regular expression, but isn't: error parsing regexp: missing closing ]: `[a`"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/s: {type: string, pattern: '(?<a>b'}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[s].pattern: Invalid value: \"(?<a>b\": must be a valid regular expression, but isn't: error parsing regexp: missing closing ): `(?<a>b`"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/s: {type: string, pattern: a**}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[s].pattern: Invalid value: \"a**\": must be a valid regular expression, but isn't: error parsing regexp: invalid nested repetition operator: `**`"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/s: {type: string, pattern: \k}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[s].pattern: Invalid value: \"\\\\k\": must be a valid regular expression, but isn't: error parsing regexp: invalid escape sequence: `\\k`"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/s: {type: string, pattern: 'a{2,1}'}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[s].pattern: Invalid value: \"a{2,1}\": must be a valid regular expression, but isn't: error parsing regexp: invalid repeat count: `{2,1}`"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/anyOf: [{required: [num]}, {properties: {s: {minLength: 1}}}]}
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/anyOf: [{properties: {x: {minLength: 1}, l: {items: {minLength: 1}}, s: {items: {minLength: 1}}}}]}
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/not: {type: object, title: t, description: d, default: {}, nullable: true}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].not.default: Forbidden: must be undefined to be structural"
  - "spec.validation.openAPIV3Schema.properties[spec].not.description: Forbidden: must be empty to be structural"
  - "spec.validation.openAPIV3Schema.properties[spec].not.nullable: Forbidden: must be false to be structural"
  - "spec.validation.openAPIV3Schema.properties[spec].not.title: Forbidden: must be empty to be structural"
  - "spec.validation.openAPIV3Schema.properties[spec].not.type: Forbidden: must be empty to be structural"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/allOf: [{additionalProperties: true}, {additionalProperties: {minLength: 1}}, {additionalProperties: false}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].allOf[0].additionalProperties: Forbidden: must be undefined to be structural"
  - "spec.validation.openAPIV3Schema.properties[spec].allOf[1].additionalProperties: Forbidden: must be undefined to be structural"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/oneOf: [{x-kubernetes-preserve-unknown-fields: true, x-kubernetes-embedded-resource: true, x-kubernetes-int-or-string: true}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].oneOf[0].x-kubernetes-embedded-resource: Forbidden: must be false to be structural"
  - "spec.validation.openAPIV3Schema.properties[spec].oneOf[0].x-kubernetes-int-or-string: Forbidden: must be false to be structural"
  - "spec.validation.openAPIV3Schema.properties[spec].oneOf[0].x-kubernetes-preserve-unknown-fields: Forbidden: must be false to be structural"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/allOf: [{x-kubernetes-list-type: set, x-kubernetes-map-type: atomic, x-kubernetes-list-map-keys: [a], x-kubernetes-validations: [{rule: 'true'}]}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].allOf[0].x-kubernetes-list-map-keys: Forbidden: must be empty to be structural"
  - "spec.validation.openAPIV3Schema.properties[spec].allOf[0].x-kubernetes-list-type: Forbidden: must be undefined to be structural"
  - "spec.validation.openAPIV3Schema.properties[spec].allOf[0].x-kubernetes-map-type: Forbidden: must be undefined to be structural"
  - "spec.validation.openAPIV3Schema.properties[spec].allOf[0].x-kubernetes-validations: Forbidden: must be empty to be structural"
  - "spec.validation.openAPIV3Schema.properties[spec].allOf[0].type: Required value: must be object if x-kubernetes-map-type is specified"
  - "spec.validation.openAPIV3Schema.properties[spec].allOf[0].type: Required value: must be array if x-kubernetes-list-type is specified"
  - "spec.validation.openAPIV3Schema.properties[spec].allOf[0].x-kubernetes-list-type: Invalid value: \"set\": must be map if x-kubernetes-list-map-keys is non-empty"
- change: {/spec/versions/0/schema/openAPIV3Schema/anyOf: [{properties: {metadata: {required: [a]}}}]}
  errors:
  - "spec.validation.openAPIV3Schema.anyOf[0].properties[metadata]: Forbidden: must not be specified in a nested context"
  - "spec.validation.openAPIV3Schema.properties[metadata]: Required value: because it is defined in spec.validation.openAPIV3Schema.anyOf[0].properties[metadata]"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/not: {pattern: (}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].not.pattern: Invalid value: \"(\": must be a valid regular expression, but isn't: error parsing regexp: missing closing ): `(`"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/l/x-kubernetes-list-type: set}
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/l/x-kubernetes-list-type: bag}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].x-kubernetes-list-type: Unsupported value: \"bag\": supported values: \"atomic\", \"set\", \"map\""
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/l/x-kubernetes-list-type: map}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].x-kubernetes-list-map-keys: Required value: must not be empty if x-kubernetes-list-type is map"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.type: Invalid value: \"string\": must be object if parent array's x-kubernetes-list-type is map"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/l/x-kubernetes-list-map-keys: [a]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].x-kubernetes-list-type: Required value: must be map if x-kubernetes-list-map-keys is non-empty"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/l: {type: array, items: {type: string}, x-kubernetes-list-type: set, x-kubernetes-list-map-keys: [a]}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].x-kubernetes-list-type: Invalid value: \"set\": must be map if x-kubernetes-list-map-keys is non-empty"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num/x-kubernetes-list-type: set}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].type: Invalid value: \"integer\": must be array if x-kubernetes-list-type is specified"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num/x-kubernetes-map-type: atomic}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].type: Invalid value: \"integer\": must be object if x-kubernetes-map-type is specified"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-map-type: loose}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-map-type: Unsupported value: \"loose\": supported values: \"atomic\", \"granular\""
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/l: {type: array, x-kubernetes-list-type: set, items: {type: object}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.x-kubernetes-map-type: Invalid value: null: must be atomic as item of a list with x-kubernetes-list-type=set"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/l: {type: array, x-kubernetes-list-type: set, items: {type: object, x-kubernetes-map-type: atomic}}}
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/l: {type: array, x-kubernetes-list-type: set, items: {type: array, x-kubernetes-list-type: set, items: {type: string}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.x-kubernetes-list-type: Invalid value: \"set\": must be atomic as item of a list with x-kubernetes-list-type=set"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/l: {type: array, x-kubernetes-list-type: set, items: {type: string, nullable: true}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.nullable: Forbidden: cannot be nullable when x-kubernetes-list-type is set"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/l: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k], items: {type: object, required: [k], properties: {k: {type: string}}}}}
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/l: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k], items: {type: object, properties: {k: {type: string, default: a}}}}}
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/l: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k, k, z], items: {type: object, nullable: true, properties: {k: {type: object, nullable: true}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.properties[k].type: Invalid value: \"object\": must be a scalar type if parent array's x-kubernetes-list-type is map"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.properties[k].type: Invalid value: \"object\": must be a scalar type if parent array's x-kubernetes-list-type is map"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].x-kubernetes-list-map-keys: Invalid value: [\"k\",\"k\",\"z\"]: must not contain duplicate entries"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].x-kubernetes-list-map-keys: Invalid value: [\"k\",\"k\",\"z\"]: entries must all be names of item properties"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.nullable: Forbidden: cannot be nullable when x-kubernetes-list-type is map"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.properties[k].default: Required value: this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.properties[k].nullable: Forbidden: this property is in x-kubernetes-list-map-keys, so it cannot be nullable"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.properties[k].default: Required value: this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.properties[k].nullable: Forbidden: this property is in x-kubernetes-list-map-keys, so it cannot be nullable"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num/default: x}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Invalid value: \"string\":  in body must be of type integer: \"string\""
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num/default: 1}
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/default: {num: 1, x: 2}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].default: Invalid value: {\"num\":1,\"x\":2}: must not have unknown fields"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/default: {num: a}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].default.num: Invalid value: \"string\": num in body must be of type integer: \"string\""
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: object, x-kubernetes-preserve-unknown-fields: true, default: {num: 1, x: 2}}}
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: object, required: [a], properties: {a: {type: string}}, default: {}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].default.a: Required value"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/s: {type: string, minLength: 2, maxLength: 1, pattern: ^b, default: a}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[s].default: Invalid value: \"a\":  in body should be at least 2 chars long"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/s: {type: string, minLength: 2, default: a}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[s].default: Invalid value: \"a\":  in body should be at least 2 chars long"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/s: {type: string, pattern: ^b, default: a}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[s].default: Invalid value: \"a\":  in body should match '^b'"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/s: {type: string, enum: [b, c], default: a}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[s].default: Unsupported value: \"a\": supported values: \"b\", \"c\""
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: integer, enum: [1, 2], default: 3}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Unsupported value: 3: supported values: \"1\", \"2\""
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: integer, maximum: 2, exclusiveMinimum: true, minimum: 3, multipleOf: 2, default: 3}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Invalid value: 3:  in body should be a multiple of 2"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Invalid value: 3:  in body should be greater than 3"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Invalid value: 3:  in body should be less than or equal to 2"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: integer, format: int32, maximum: 1.5, default: 3000000000}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Invalid value: \"\": Checked value must be of type integer with format int32 in "
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Invalid value: \"\": Maximum boundary value must be of type integer with format int32 in "
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Invalid value: 3e+09:  in body should be less than or equal to 1.5"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: number, maximum: 1.5, multipleOf: 0.2, default: 1.7}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Invalid value: 1.7:  in body should be a multiple of 0.2"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Invalid value: 1.7:  in body should be less than or equal to 1.5"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/l: {type: array, items: {type: string}, minItems: 3, maxItems: 1, default: [a, b]}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].default: Invalid value: 2:  in body should have at least 3 items"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].default: Too many: 2: must have at most 1 item"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: object, additionalProperties: {type: string}, minProperties: 3, maxProperties: 1, default: {a: 1, b: c}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Invalid value: 2:  in body should have at least 3 properties"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Too many: 2: must have at most 1 item"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default.a: Invalid value: \"integer\": .a in body must be of type string: \"integer\""
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/s: {type: string, format: date, default: a}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[s].default: Invalid value: \"a\":  in body must be of type date: \"a\""
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/s: {type: string, format: ipv4, default: 1.2.3}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[s].default: Invalid value: \"1.2.3\":  in body must be of type ipv4: \"1.2.3\""
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/s: {type: string, format: date-time, default: '2024-01-01T00:00:00Z'}}
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/s: {type: string, format: unknown, default: x}}
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: integer, anyOf: [{minimum: 5}, {enum: [7]}], default: 1}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Invalid value: \"\": \"\" must validate at least one schema (anyOf)"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Invalid value: 1:  in body should be greater than or equal to 5"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: integer, oneOf: [{minimum: 1}, {minimum: 2}], default: 3}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Invalid value: \"\": \"\" must validate one and only one schema (oneOf). Found 2 valid alternatives"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: integer, oneOf: [{minimum: 4}, {minimum: 5}], default: 3}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Invalid value: \"\": \"\" must validate one and only one schema (oneOf). Found none valid"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Invalid value: 3:  in body should be greater than or equal to 4"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: integer, allOf: [{minimum: 4}, {maximum: 5}], default: 3}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Invalid value: 3:  in body should be greater than or equal to 4"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Invalid value: \"\": \"\" must validate all the schemas (allOf)"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: integer, not: {minimum: 1}, default: 3}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default: Invalid value: \"\": \"\" must not validate the schema (not)"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true, default: {apiVersion: v1, kind: a_b}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default.kind: Invalid value: \"a_b\": may have mixed case, but should otherwise match: a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true, default: {kind: 1, apiVersion: v1}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default.kind: Invalid value: 1: must be a string"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true, default: {apiVersion: v1, kind: A, metadata: {namespace: N_}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default.metadata.namespace: Invalid value: \"N_\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true, default: {kind: A, apiVersion: v1, metadata: {labels: a}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default.metadata: Invalid value: {\"labels\":\"a\"}: json: cannot unmarshal string into Go struct field ObjectMeta.labels of type map[string]string"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true, properties: {kind: {type: string, default: a_b}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].properties[kind].default: Invalid value: \"a_b\": must result in valid metadata: kind: Invalid value: \"a_b\": may have mixed case, but should otherwise match: a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true, properties: {metadata: {type: object, default: {name: a/b}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].properties[metadata].default: Invalid value: {\"name\":\"a/b\"}: must result in valid metadata: metadata.name: Invalid value: \"a/b\": may not contain '/'"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true, default: {kind: A, apiVersion: a/b/c}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default.apiVersion: Invalid value: \"a/b/c\": unexpected GroupVersion string: a/b/c"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true, default: {metadata: {name: ..}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default.apiVersion: Required value"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default.kind: Required value"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].default.metadata.name: Invalid value: \"..\": may not be '..'"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/kind: {type: string, default: A}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[kind].default: Forbidden: must not be set in top-level kind"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/metadata: {type: object, default: {}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[metadata].default: Forbidden: must not be set in top-level metadata"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations: [{rule: ' '}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Required value: rule is not specified"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations: [{rule: 'true', message: ' '}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].message: Invalid value: \" \": must be non-empty if specified"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations: [{rule: 'true', message: 'a

        b'}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].message: Invalid value: \"a\\nb\": must not contain line breaks"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations: [{rule: 'true

        '}, {rule: "true ||\n true"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[1].message: Required value: message must be specified if rule contains line breaks"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations: [{rule: 'true', messageExpression: ' '}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].messageExpression: Required value: messageExpression must be non-empty if specified"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations: [{rule: 'true', reason: Nope}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].reason: Unsupported value: \"Nope\": supported values: \"FieldValueDuplicate\", \"FieldValueForbidden\", \"FieldValueInvalid\", \"FieldValueRequired\""
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations: [{rule: 'true', fieldPath: ' '}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].fieldPath: Invalid value: \" \": must be non-empty if specified"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].fieldPath: Invalid value: \" \": must be a valid path"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations: [{rule: 'true', fieldPath: .num}, {rule: true && true, fieldPath: '[''s'']'}]}
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations: [{rule: 'true', fieldPath: num}, {rule: '!false', fieldPath: .x}, {rule: true && true, fieldPath: '.

        num'}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].fieldPath: Invalid value: \"num\": must be a valid path"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[1].fieldPath: Invalid value: \".x\": must be a valid path"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[2].fieldPath: Invalid value: \".\\nnum\": must not contain line breaks"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[2].fieldPath: Invalid value: \".\\nnum\": must be a valid path"
- change: {/spec/versions/0/additionalPrinterColumns: [{name: '', type: '', jsonPath: ''}, {name: a, type: x, format: z, jsonPath: a}, {name: a, type: date, format: int32, jsonPath: .}]}
  errors:
  - "spec.additionalPrinterColumns[0].name: Required value"
  - "spec.additionalPrinterColumns[0].type: Required value: must be one of boolean,date,integer,number,string"
  - "spec.additionalPrinterColumns[0].JSONPath: Required value"
  - "spec.additionalPrinterColumns[1].type: Invalid value: \"x\": must be one of boolean,date,integer,number,string"
  - "spec.additionalPrinterColumns[1].format: Invalid value: \"z\": must be one of byte,date,date-time,double,float,int32,int64,password"
  - "spec.additionalPrinterColumns[1].JSONPath: Invalid value: \"a\": must be a simple json path starting with ."
- change: {/spec/versions/0/selectableFields: [{jsonPath: .spec.s}, {jsonPath: .spec.num}]}
- change: {/spec/versions/0/selectableFields: [{jsonPath: ''}, {jsonPath: .spec.nope}, {jsonPath: spec}, {jsonPath: .spec.}, {jsonPath: .spec.l}, {jsonPath: '.spec[''s'']'}, {jsonPath: .spec.s}, {jsonPath: .spec.s}]}
  errors:
  - "spec.selectableFields[0].jsonPath: Required value"
  - "spec.selectableFields[1].jsonPath: Invalid value: \".spec.nope\": is an invalid path: does not refer to a valid field"
  - "spec.selectableFields[2].jsonPath: Invalid value: \"spec\": is an invalid path: expected [ or . but got: spec"
  - "spec.selectableFields[3].jsonPath: Invalid value: \".spec.\": is an invalid path: unexpected end of JSON path"
  - "spec.selectableFields[4].jsonPath: Invalid value: \".spec.l\": must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed."
  - "spec.selectableFields[5].jsonPath: Invalid value: \".spec['s']\": is an invalid path: array notation is not allowed"
  - "spec.selectableFields[7].jsonPath: Duplicate value: \".spec.s\""
- change: {/spec/versions/0/selectableFields: [{jsonPath: .metadata.name}], /spec/versions/0/schema/openAPIV3Schema/properties/metadata: {type: object, properties: {name: {type: string}}}}
  errors:
  - "spec.selectableFields[0].jsonPath: Invalid value: \".metadata.name\": must not point to fields in metadata"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: object, properties: {a: {type: string}, b: {type: string}, c: {type: string}, d: {type: string}, e: {type: string}, f: {type: string}, g: {type: string}, h: {type: string}, i: {type: string}}}, /spec/versions/0/selectableFields: [{jsonPath: .spec.a}, {jsonPath: .spec.b}, {jsonPath: .spec.c}, {jsonPath: .spec.d}, {jsonPath: .spec.e}, {jsonPath: .spec.f}, {jsonPath: .spec.g}, {jsonPath: .spec.h}, {jsonPath: .spec.i}]}
  errors:
  - "spec.selectableFields: Too many: 9: must have at most 8 items"
- change: {/spec/versions/-: {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}, selectableFields: [{jsonPath: .a}], additionalPrinterColumns: [{name: a}]}}
  errors:
  - "spec.versions[1].additionalPrinterColumns[0].type: Required value: must be one of boolean,date,integer,number,string"
  - "spec.versions[1].additionalPrinterColumns[0].JSONPath: Required value"
  - "spec.versions[1].selectableFields[0].jsonPath: Invalid value: \".a\": is an invalid path: does not refer to a valid field"
- change: {/spec/versions/0/subresources: {scale: {specReplicasPath: '', statusReplicasPath: ''}}}
  errors:
  - "spec.subresources.scale.specReplicasPath: Required value"
  - "spec.subresources.scale.statusReplicasPath: Required value"
- change: {/spec/versions/0/subresources: {scale: {specReplicasPath: .spec.num, statusReplicasPath: .status.n, labelSelectorPath: .spec.s}}}
- change: {/spec/versions/0/subresources: {scale: {specReplicasPath: spec.num, statusReplicasPath: .spec.num, labelSelectorPath: .x}}}
  errors:
  - "spec.subresources.scale.specReplicasPath: Invalid value: \"spec.num\": must be a simple json path starting with ."
  - "spec.subresources.scale.statusReplicasPath: Invalid value: \".spec.num\": should be a json path under .status"
  - "spec.subresources.scale.labelSelectorPath: Invalid value: \".x\": should be a json path under either .spec or .status"
- change: {/spec/versions/0/subresources: {scale: {specReplicasPath: .status.n, statusReplicasPath: a, labelSelectorPath: x}}}
  errors:
  - "spec.subresources.scale.specReplicasPath: Invalid value: \".status.n\": should be a json path under .spec"
  - "spec.subresources.scale.statusReplicasPath: Invalid value: \"a\": must be a simple json path starting with ."
  - "spec.subresources.scale.labelSelectorPath: Invalid value: \"x\": must be a simple json path starting with ."
- change: {/spec/conversion: {strategy: ''}}
  errors:
  - "spec.conversion.strategy: Required value"
- change: {/spec/conversion: {strategy: Magic}}
  errors:
  - "spec.conversion.strategy: Unsupported value: \"Magic\": supported values: \"None\", \"Webhook\""
- change: {/spec/conversion: {strategy: Webhook}}
  errors:
  - "spec.conversion.webhookClientConfig: Required value: required when strategy is set to Webhook"
  - "spec.conversion.conversionReviewVersions: Required value"
- change: {/spec/conversion: {strategy: None, webhook: {clientConfig: {url: 'https://a'}, conversionReviewVersions: [v1]}}}
  errors:
  - "spec.conversion.webhookClientConfig: Forbidden: should not be set when strategy is not set to Webhook"
  - "spec.conversion.conversionReviewVersions: Forbidden: should not be set when strategy is not set to Webhook"
- change: {/spec/conversion: {strategy: Webhook, webhook: {clientConfig: {url: 'https://a/b', caBundle: eA==}, conversionReviewVersions: [v1]}}}
- change: {/spec/conversion: {strategy: Webhook, webhook: {clientConfig: {}, conversionReviewVersions: [v2, v2, V3]}}}
  errors:
  - "spec.conversion.webhookClientConfig: Required value: exactly one of url or service is required"
  - "spec.conversion.conversionReviewVersions[1]: Invalid value: \"v2\": duplicate version"
  - "spec.conversion.conversionReviewVersions[2]: Invalid value: \"V3\": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
  - "spec.conversion.conversionReviewVersions: Invalid value: [\"v2\",\"v2\",\"V3\"]: must include at least one of v1, v1beta1"
- change: {/spec/conversion: {strategy: Webhook, webhook: {clientConfig: {url: 'http://u@a?b#c'}, conversionReviewVersions: []}}}
  errors:
  - "spec.conversion.webhookClientConfig.url: Invalid value: \"http\": 'https' is the only allowed URL scheme; desired format: https://host[/path]"
  - "spec.conversion.webhookClientConfig.url: Invalid value: \"u\": user information is not permitted in the URL"
  - "spec.conversion.webhookClientConfig.url: Invalid value: \"c\": fragments are not permitted in the URL"
  - "spec.conversion.webhookClientConfig.url: Invalid value: \"b\": query parameters are not permitted in the URL"
  - "spec.conversion.conversionReviewVersions: Required value"
- change: {/spec/conversion: {strategy: Webhook, webhook: {clientConfig: {service: {name: '', namespace: ns, port: 0, path: a}}, conversionReviewVersions: [v1beta1]}}}
  errors:
  - "spec.conversion.webhookClientConfig.service.namespace: Required value"
  - "spec.conversion.webhookClientConfig.service.port: Invalid value: 0: port is not valid: must be between 1 and 65535, inclusive"
  - "spec.conversion.webhookClientConfig.service.path: Invalid value: \"a\": must start with a '/'"
  - "spec.conversion.webhookClientConfig.service.path: Invalid value: \"a\": segment[0] may not be empty"
- change: {/spec/conversion: {strategy: Webhook, webhook: {clientConfig: {service: {name: nm, namespace: '', port: 70000, path: /a//B_}}, conversionReviewVersions: [v1]}}}
  errors:
  - "spec.conversion.webhookClientConfig.service.name: Required value"
  - "spec.conversion.webhookClientConfig.service.port: Invalid value: 70000: port is not valid: must be between 1 and 65535, inclusive"
  - "spec.conversion.webhookClientConfig.service.path: Invalid value: \"/a//B_\": segment[1] may not be empty"
  - "spec.conversion.webhookClientConfig.service.path: Invalid value: \"/a//B_\": segment[2]: a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
- change: {/spec/conversion: {strategy: Webhook, webhook: {clientConfig: {url: 'https://a', service: {name: nm, namespace: m, port: 1}}, conversionReviewVersions: [v1]}}}
  errors:
  - "spec.conversion.webhookClientConfig: Required value: exactly one of url or service is required"
- change: {/spec/conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1]}}, /spec/preserveUnknownFields: true}
  errors:
  - "spec.conversion.strategy: Invalid value: \"Webhook\": must be None if spec.preserveUnknownFields is true"
  - "spec.conversion.webhookClientConfig: Required value: required when strategy is set to Webhook"
  - "spec.preserveUnknownFields: Invalid value: true: cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/metadata: {type: object, minItems: 0}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[metadata]: Forbidden: must not specify anything other than name and generateName, but metadata is implicitly specified"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/metadata: {type: object, externalDocs: {}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[metadata]: Forbidden: must not specify anything other than name and generateName, but metadata is implicitly specified"
- change: {/spec/versions/0/schema/openAPIV3Schema/properties/metadata: {type: object, title: ''}}
update:
- change: {/spec/group: other.com}
  errors:
  - "spec.group: Invalid value: \"other.com\": field is immutable"
- change: {/spec/names/plural: others}
  errors:
  - "spec.names.plural: Invalid value: \"others\": field is immutable"
- change: {/spec/names/kind: Other, /spec/scope: Cluster}
- from: {/status/conditions: [{type: Established, status: 'True'}]}
  change: {/spec/names/kind: Other, /spec/scope: Cluster}
  errors:
  - "spec.scope: Invalid value: \"Cluster\": field is immutable"
  - "spec.names.kind: Invalid value: \"Other\": field is immutable"
- change: {/spec/versions/0/name: v2}
  errors:
  - "status.storedVersions: Invalid value: [\"v1\"]: must have the storage version v2"
  - "status.storedVersions[0]: Invalid value: \"v1\": missing from spec.versions; v1 was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in v1 and removes v1 from status.storedVersions"
- change: {/spec/versions/0/schema: null}
  errors:
  - "spec.versions[0].schema.openAPIV3Schema: Required value"
- from: {/spec/versions/0/schema: null}
  change: {/spec/versions/0/served: false}
- from: {/spec/versions/0/schema: null, /spec/preserveUnknownFields: true}
  change: {/metadata/labels: {a: b}}
- change: {/spec/preserveUnknownFields: true}
  errors:
  - "spec.preserveUnknownFields: Invalid value: true: cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead"
- from: {/spec/preserveUnknownFields: true, /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {}}
  change: {/metadata/labels: {a: b}}
- from: {/spec/preserveUnknownFields: true, /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {}}
  change: {/spec/preserveUnknownFields: false}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[num].type: Required value: must not be empty for specified object fields"
- from: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num: {type: date}}
  change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/s: {type: nonsense}}
- from: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/default: {x: 1}}
  change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num/default: 1}
- from: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/l: {type: array, x-kubernetes-list-type: set, items: {type: object, nullable: true}}}
  change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/num/default: 1}
- from: {/spec/conversion: {strategy: Webhook, webhook: {clientConfig: {url: 'https://a'}, conversionReviewVersions: [v3]}}}
  change: {/spec/conversion/webhook/conversionReviewVersions: [v4]}
- from: {/spec/conversion: {strategy: Webhook, webhook: {clientConfig: {url: 'https://a'}, conversionReviewVersions: [v1]}}}
  change: {/spec/conversion/webhook/conversionReviewVersions: [v4]}
  errors:
  - "spec.conversion.conversionReviewVersions: Invalid value: [\"v4\"]: must include at least one of v1, v1beta1"
- from: {/status/conditions: [{type: Established, status: 'True'}]}
  change: {/spec/conversion: {strategy: Webhook, webhook: {clientConfig: {url: 'https://a', caBundle: eA==}, conversionReviewVersions: [v1]}}}
  errors:
  - "spec.conversion.webhookClientConfig.caBundle: Invalid value: \"eA==\": unable to load root certificates: unable to parse bytes as PEM block"
- from: {/status/conditions: [{type: Established, status: 'True'}], /spec/conversion: {strategy: Webhook, webhook: {clientConfig: {url: 'https://a', caBundle: eA==}, conversionReviewVersions: [v1]}}}
  change: {/spec/conversion/webhook/clientConfig/caBundle: eHg=}
- from: {/spec/group: x.k8s.io, /metadata/name: things.x.k8s.io}
  change: {/metadata/annotations: {api-approved.kubernetes.io: a}}
  errors:
  - "metadata.annotations[api-approved.kubernetes.io]: Invalid value: \"a\": protected groups must have approval annotation \"api-approved.kubernetes.io\" with either a URL or a reason starting with \"unapproved\", see https://github.com/kubernetes/enhancements/pull/1111"
- from: {/spec/group: x.k8s.io, /metadata/name: things.x.k8s.io}
  change: {/metadata/labels: {a: b}}
- change: {/spec/names/kind: Thing_}
  errors:
  - "spec.names.kind: Invalid value: \"Thing_\": may have mixed case, but should otherwise match: a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
status:
- change: {/status/acceptedNames: {plural: things, singular: Bad_, kind: Thing, listKind: Thing, shortNames: [A], categories: [B]}}
  errors:
  - "status.acceptedNames.singular: Invalid value: \"Bad_\": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
  - "status.acceptedNames.shortNames[0]: Invalid value: \"A\": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
  - "status.acceptedNames.listKind: Invalid value: \"Thing\": kind and listKind may not be the same"
  - "status.acceptedNames.categories[0]: Invalid value: \"B\": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
