# Validation of CustomResourceDefinitions: names, versions, schemas, subresources, columns and conversion.
base:
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: 'widgets.{group}'}
  spec:
    group: '{group}'
    scope: Namespaced
    names: {plural: widgets, singular: widget, kind: Widget, listKind: WidgetList}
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
                size: {type: integer}
                tags: {type: array, items: {type: string}}
            status: {type: object, properties: {size: {type: integer}}}
rows:

# ---- names

- what: Create a valid definition as a dry run
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions?dryRun=All
  change: {}
  status: 201
  response: {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {creationTimestamp: $any,
    generation: 1, name: 'widgets.{group}', uid: $any}, spec: {conversion: {strategy: None}, group: '{group}', names:
    {kind: Widget, listKind: WidgetList, plural: widgets, singular: widget}, scope: Namespaced, versions: [{name: v1,
    schema: {openAPIV3Schema: {properties: {spec: {properties: {size: {type: integer}, tags: {items: {type: string},
    type: array}}, type: object}, status: {properties: {size: {type: integer}}, type: object}}, type: object}},
    served: true, storage: true}]}, status: {acceptedNames: {kind: '', plural: ''}, conditions: null, storedVersions:
    [v1]}}
- what: Default singular name, list kind and conversion strategy
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions?dryRun=All
  change: {/spec/names: {plural: widgets, kind: Widget}}
  status: 201
  values: {/spec/conversion: {strategy: None}, /spec/names: {kind: Widget, listKind: WidgetList, plural: widgets,
    singular: widget}}
- what: metadata.name must be plural.group
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/metadata/name: 'gadgets.{group}'}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: metadata.name, message: 'Invalid value:
    "gadgets.{group}": must be spec.names.plural+"."+spec.group', reason: FieldValueInvalid}], group:
    apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'gadgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "gadgets.{group}" is invalid: metadata.name: Invalid value:
    "gadgets.{group}": must be spec.names.plural+"."+spec.group', metadata: {}, reason: Invalid, status: Failure}
- what: plural must be lower case
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/metadata/name: 'Widgets.{group}', /spec/names/plural: Widgets}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: metadata.name, message: 'Invalid value:
    "Widgets.{group}": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or
    ''.'', and must start and end with an alphanumeric character (e.g. ''example.com'', regex used for validation is
    ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'')', reason: FieldValueInvalid}, {field:
    spec.names.plural, message: 'Invalid value: "Widgets": a DNS-1035 label must consist of lower case alphanumeric
    characters or ''-'', start with an alphabetic character, and end with an alphanumeric character (e.g.
    ''my-name'',  or ''abc-123'', regex used for validation is ''[a-z]([-a-z0-9]*[a-z0-9])?'')', reason:
    FieldValueInvalid}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'Widgets.{group}'}, kind:
    Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "Widgets.{group}" is invalid: [metadata.name:
    Invalid value: "Widgets.{group}": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric
    characters, ''-'' or ''.'', and must start and end with an alphanumeric character (e.g. ''example.com'', regex
    used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*''), spec.names.plural:
    Invalid value: "Widgets": a DNS-1035 label must consist of lower case alphanumeric characters or ''-'', start with
    an alphabetic character, and end with an alphanumeric character (e.g. ''my-name'',  or ''abc-123'', regex used for
    validation is ''[a-z]([-a-z0-9]*[a-z0-9])?'')]', metadata: {}, reason: Invalid, status: Failure}
- what: Required fields of spec and names
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  body: {metadata: {name: 'widgets.{group}'}, spec: {names: {}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: metadata.name, message: 'Invalid value:
    "widgets.{group}": must be spec.names.plural+"."+spec.group', reason: FieldValueInvalid}, {field: spec.group,
    message: Required value, reason: FieldValueRequired}, {field: spec.names.kind, message: Required value, reason:
    FieldValueRequired}, {field: spec.names.listKind, message: Required value, reason: FieldValueRequired}, {field:
    spec.names.plural, message: Required value, reason: FieldValueRequired}, {field: spec.names.singular, message:
    Required value, reason: FieldValueRequired}, {field: spec.scope, message: Required value, reason:
    FieldValueRequired}, {field: spec.versions, message: 'Invalid value: null: must have exactly one version marked as
    storage version', reason: FieldValueInvalid}, {field: status.storedVersions, message: 'Invalid value: null: must
    have at least one stored version', reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid: [metadata.name: Invalid value:
    "widgets.{group}": must be spec.names.plural+"."+spec.group, spec.group: Required value, spec.names.kind: Required
    value, spec.names.listKind: Required value, spec.names.plural: Required value, spec.names.singular: Required
    value, spec.scope: Required value, spec.versions: Invalid value: null: must have exactly one version marked as
    storage version, status.storedVersions: Invalid value: null: must have at least one stored version]', metadata:
    {}, reason: Invalid, status: Failure}
- what: kind must be a DNS label
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/names/kind: Widget-}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.names.kind, message: 'Invalid value:
    "Widget-": may have mixed case, but should otherwise match: a DNS-1035 label must consist of lower case
    alphanumeric characters or ''-'', start with an alphabetic character, and end with an alphanumeric character (e.g.
    ''my-name'',  or ''abc-123'', regex used for validation is ''[a-z]([-a-z0-9]*[a-z0-9])?'')', reason:
    FieldValueInvalid}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'widgets.{group}'}, kind:
    Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid: spec.names.kind:
    Invalid value: "Widget-": may have mixed case, but should otherwise match: a DNS-1035 label must consist of lower
    case alphanumeric characters or ''-'', start with an alphabetic character, and end with an alphanumeric character
    (e.g. ''my-name'',  or ''abc-123'', regex used for validation is ''[a-z]([-a-z0-9]*[a-z0-9])?'')', metadata: {},
    reason: Invalid, status: Failure}
- what: kind and listKind must differ
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/names/listKind: Widget}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.names.listKind, message: 'Invalid value:
    "Widget": kind and listKind may not be the same', reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid: spec.names.listKind: Invalid value:
    "Widget": kind and listKind may not be the same', metadata: {}, reason: Invalid, status: Failure}
- what: shortNames and categories must be DNS labels
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/names/shortNames: [WG, ok], /spec/names/categories: [all, 'no good']}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'spec.names.categories[1]', message: 'Invalid
    value: "no good": a DNS-1035 label must consist of lower case alphanumeric characters or ''-'', start with an
    alphabetic character, and end with an alphanumeric character (e.g. ''my-name'',  or ''abc-123'', regex used for
    validation is ''[a-z]([-a-z0-9]*[a-z0-9])?'')', reason: FieldValueInvalid}, {field: 'spec.names.shortNames[0]',
    message: 'Invalid value: "WG": a DNS-1035 label must consist of lower case alphanumeric characters or ''-'', start
    with an alphabetic character, and end with an alphanumeric character (e.g. ''my-name'',  or ''abc-123'', regex
    used for validation is ''[a-z]([-a-z0-9]*[a-z0-9])?'')', reason: FieldValueInvalid}], group: apiextensions.k8s.io,
    kind: CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid: [spec.names.categories[1]: Invalid
    value: "no good": a DNS-1035 label must consist of lower case alphanumeric characters or ''-'', start with an
    alphabetic character, and end with an alphanumeric character (e.g. ''my-name'',  or ''abc-123'', regex used for
    validation is ''[a-z]([-a-z0-9]*[a-z0-9])?''), spec.names.shortNames[0]: Invalid value: "WG": a DNS-1035 label
    must consist of lower case alphanumeric characters or ''-'', start with an alphabetic character, and end with an
    alphanumeric character (e.g. ''my-name'',  or ''abc-123'', regex used for validation is
    ''[a-z]([-a-z0-9]*[a-z0-9])?'')]', metadata: {}, reason: Invalid, status: Failure}
- what: group must have a dot
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/metadata/name: widgets.example, /spec/group: example}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.group, message: 'Invalid value: "example":
    should be a domain with at least one dot', reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: widgets.example}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.example" is invalid: spec.group: Invalid value: "example":
    should be a domain with at least one dot', metadata: {}, reason: Invalid, status: Failure}
- what: Unknown scope
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/scope: Global}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.scope, message: 'Unsupported value: "Global":
    supported values: "Cluster", "Namespaced"', reason: FieldValueNotSupported}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid: spec.scope: Unsupported value:
    "Global": supported values: "Cluster", "Namespaced"', metadata: {}, reason: Invalid, status: Failure}
- what: Protected group without approval annotation
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/metadata/name: 'widgets.{group}.k8s.io', /spec/group: '{group}.k8s.io'}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'metadata.annotations[api-approved.kubernetes.io]',
    message: 'Required value: protected groups must have approval annotation "api-approved.kubernetes.io", see
    https://github.com/kubernetes/enhancements/pull/1111', reason: FieldValueRequired}], group: apiextensions.k8s.io,
    kind: CustomResourceDefinition, name: 'widgets.{group}.k8s.io'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}.k8s.io" is invalid:
    metadata.annotations[api-approved.kubernetes.io]: Required value: protected groups must have approval annotation
    "api-approved.kubernetes.io", see https://github.com/kubernetes/enhancements/pull/1111', metadata: {}, reason:
    Invalid, status: Failure}
- what: Protected group with a malformed approval annotation
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /metadata/name: 'widgets.{group}.k8s.io'
    /metadata/annotations: {api-approved.kubernetes.io: surely}
    /spec/group: '{group}.k8s.io'
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'metadata.annotations[api-approved.kubernetes.io]',
    message: 'Invalid value: "surely": protected groups must have approval annotation "api-approved.kubernetes.io"
    with either a URL or a reason starting with "unapproved", see
    https://github.com/kubernetes/enhancements/pull/1111', reason: FieldValueInvalid}], group: apiextensions.k8s.io,
    kind: CustomResourceDefinition, name: 'widgets.{group}.k8s.io'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}.k8s.io" is invalid:
    metadata.annotations[api-approved.kubernetes.io]: Invalid value: "surely": protected groups must have approval
    annotation "api-approved.kubernetes.io" with either a URL or a reason starting with "unapproved", see
    https://github.com/kubernetes/enhancements/pull/1111', metadata: {}, reason: Invalid, status: Failure}

# ---- versions

- what: Two versions with the same name, both storage versions
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions:
    - &version {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
    - *version
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.versions, message: 'Invalid value:
    [{"Name":"v1","Served":true,"Storage":true,"Deprecated":false,"DeprecationWarning":null,"Schema":null,"Subresources":null,"AdditionalPrinterColumns":null,"SelectableFields":null},{"Name":"v1","Served":true,"Storage":true,"Deprecated":false,"DeprecationWarning":null,"Schema":null,"Subresources":null,"AdditionalPrinterColumns":null,"SelectableFields":null}]:
    must contain unique version names', reason: FieldValueInvalid}, {field: spec.versions, message: 'Invalid value:
    [{"Name":"v1","Served":true,"Storage":true,"Deprecated":false,"DeprecationWarning":null,"Schema":null,"Subresources":null,"AdditionalPrinterColumns":null,"SelectableFields":null},{"Name":"v1","Served":true,"Storage":true,"Deprecated":false,"DeprecationWarning":null,"Schema":null,"Subresources":null,"AdditionalPrinterColumns":null,"SelectableFields":null}]:
    must have exactly one version marked as storage version', reason: FieldValueInvalid}, {field:
    status.storedVersions, message: 'Invalid value: ["v1"]: must have the storage version v1', reason:
    FieldValueInvalid}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'widgets.{group}'}, kind:
    Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid: [spec.versions:
    Invalid value:
    [{"Name":"v1","Served":true,"Storage":true,"Deprecated":false,"DeprecationWarning":null,"Schema":null,"Subresources":null,"AdditionalPrinterColumns":null,"SelectableFields":null},{"Name":"v1","Served":true,"Storage":true,"Deprecated":false,"DeprecationWarning":null,"Schema":null,"Subresources":null,"AdditionalPrinterColumns":null,"SelectableFields":null}]:
    must contain unique version names, spec.versions: Invalid value:
    [{"Name":"v1","Served":true,"Storage":true,"Deprecated":false,"DeprecationWarning":null,"Schema":null,"Subresources":null,"AdditionalPrinterColumns":null,"SelectableFields":null},{"Name":"v1","Served":true,"Storage":true,"Deprecated":false,"DeprecationWarning":null,"Schema":null,"Subresources":null,"AdditionalPrinterColumns":null,"SelectableFields":null}]:
    must have exactly one version marked as storage version, status.storedVersions: Invalid value: ["v1"]: must have
    the storage version v1]', metadata: {}, reason: Invalid, status: Failure}
- what: No storage version
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/versions/0/storage: false}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.versions, message: 'Invalid value:
    [{"Name":"v1","Served":true,"Storage":false,"Deprecated":false,"DeprecationWarning":null,"Schema":null,"Subresources":null,"AdditionalPrinterColumns":null,"SelectableFields":null}]:
    must have exactly one version marked as storage version', reason: FieldValueInvalid}, {field:
    status.storedVersions, message: 'Invalid value: null: must have at least one stored version', reason:
    FieldValueInvalid}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'widgets.{group}'}, kind:
    Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid: [spec.versions:
    Invalid value:
    [{"Name":"v1","Served":true,"Storage":false,"Deprecated":false,"DeprecationWarning":null,"Schema":null,"Subresources":null,"AdditionalPrinterColumns":null,"SelectableFields":null}]:
    must have exactly one version marked as storage version, status.storedVersions: Invalid value: null: must have at
    least one stored version]', metadata: {}, reason: Invalid, status: Failure}
- what: Version name must be a DNS label
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/versions/0/name: '1.0'}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'spec.versions[0].name', message: 'Invalid value:
    "1.0": a DNS-1035 label must consist of lower case alphanumeric characters or ''-'', start with an alphabetic
    character, and end with an alphanumeric character (e.g. ''my-name'',  or ''abc-123'', regex used for validation is
    ''[a-z]([-a-z0-9]*[a-z0-9])?'')', reason: FieldValueInvalid}, {field: spec.version, message: 'Invalid value:
    "1.0": a DNS-1035 label must consist of lower case alphanumeric characters or ''-'', start with an alphabetic
    character, and end with an alphanumeric character (e.g. ''my-name'',  or ''abc-123'', regex used for validation is
    ''[a-z]([-a-z0-9]*[a-z0-9])?'')', reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid: [spec.version: Invalid value: "1.0":
    a DNS-1035 label must consist of lower case alphanumeric characters or ''-'', start with an alphabetic character,
    and end with an alphanumeric character (e.g. ''my-name'',  or ''abc-123'', regex used for validation is
    ''[a-z]([-a-z0-9]*[a-z0-9])?''), spec.versions[0].name: Invalid value: "1.0": a DNS-1035 label must consist of
    lower case alphanumeric characters or ''-'', start with an alphabetic character, and end with an alphanumeric
    character (e.g. ''my-name'',  or ''abc-123'', regex used for validation is ''[a-z]([-a-z0-9]*[a-z0-9])?'')]',
    metadata: {}, reason: Invalid, status: Failure}
- what: deprecationWarning on a version that is not deprecated
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/versions/0/deprecationWarning: Go away}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'spec.versions[0].deprecationWarning', message:
    'Invalid value: "Go away": can only be set for deprecated versions', reason: FieldValueInvalid}], group:
    apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid: spec.versions[0].deprecationWarning:
    Invalid value: "Go away": can only be set for deprecated versions', metadata: {}, reason: Invalid, status:
    Failure}
- what: Empty deprecationWarning
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/versions/0/deprecated: true, /spec/versions/0/deprecationWarning: ''}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'spec.versions[0].deprecationWarning', message:
    'Invalid value: "": must not be an empty string', reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid: spec.versions[0].deprecationWarning:
    Invalid value: "": must not be an empty string', metadata: {}, reason: Invalid, status: Failure}
- what: Version without a schema
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/versions/0/schema: null}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'spec.versions[0].schema.openAPIV3Schema', message:
    Required value, reason: FieldValueRequired}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name:
    'widgets.{group}'}, kind: Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is
    invalid: spec.versions[0].schema.openAPIV3Schema: Required value', metadata: {}, reason: Invalid, status: Failure}
- what: preserveUnknownFields is true
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/preserveUnknownFields: true}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.preserveUnknownFields, message: 'Invalid
    value: true: cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema
    instead', reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name:
    'widgets.{group}'}, kind: Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is
    invalid: spec.preserveUnknownFields: Invalid value: true: cannot set to true, set
    x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead', metadata: {}, reason: Invalid,
    status: Failure}

# ---- schemas

- what: Missing types
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/versions/0/schema/openAPIV3Schema: {properties: {spec: {properties: {size: {}}}}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[size].type', message: 'Required value: must not be
    empty for specified object fields', reason: FieldValueRequired}, {field:
    'spec.validation.openAPIV3Schema.properties[spec].type', message: 'Required value: must not be empty for specified
    object fields', reason: FieldValueRequired}, {field: spec.validation.openAPIV3Schema.type, message: 'Required
    value: must not be empty at the root', reason: FieldValueRequired}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    [spec.validation.openAPIV3Schema.properties[spec].properties[size].type: Required value: must not be empty for
    specified object fields, spec.validation.openAPIV3Schema.properties[spec].type: Required value: must not be empty
    for specified object fields, spec.validation.openAPIV3Schema.type: Required value: must not be empty at the
    root]', metadata: {}, reason: Invalid, status: Failure}
- what: Root type must be object
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/versions/0/schema/openAPIV3Schema: {type: array, items: {type: string}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.validation.openAPIV3Schema.type, message:
    'Invalid value: "array": must be object at the root', reason: FieldValueInvalid}], group: apiextensions.k8s.io,
    kind: CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid: spec.validation.openAPIV3Schema.type:
    Invalid value: "array": must be object at the root', metadata: {}, reason: Invalid, status: Failure}
- what: Unknown type
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/size: {type: int}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[size].type', message: 'Unsupported value: "int":
    supported values: "array", "boolean", "integer", "number", "object", "string"', reason: FieldValueNotSupported}],
    group: apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    spec.validation.openAPIV3Schema.properties[spec].properties[size].type: Unsupported value: "int": supported
    values: "array", "boolean", "integer", "number", "object", "string"', metadata: {}, reason: Invalid, status:
    Failure}
- what: Array without items
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/tags: {type: array}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[tags].items', message: 'Required value: must be
    specified', reason: FieldValueRequired}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name:
    'widgets.{group}'}, kind: Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is
    invalid: spec.validation.openAPIV3Schema.properties[spec].properties[tags].items: Required value: must be
    specified', metadata: {}, reason: Invalid, status: Failure}
- what: items is an array of schemas
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/tags: {type: array, items: [{type: string}]}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[tags].items', message: 'Forbidden: items must be a
    schema object and not an array', reason: FieldValueForbidden}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    spec.validation.openAPIV3Schema.properties[spec].properties[tags].items: Forbidden: items must be a schema object
    and not an array', metadata: {}, reason: Invalid, status: Failure}
- what: properties and additionalProperties together
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/additionalProperties: {type: string}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].additionalProperties', message: 'Forbidden: additionalProperties
    and properties are mutual exclusive', reason: FieldValueForbidden}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    spec.validation.openAPIV3Schema.properties[spec].additionalProperties: Forbidden: additionalProperties and
    properties are mutual exclusive', metadata: {}, reason: Invalid, status: Failure}
- what: additionalProperties is false
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: object, additionalProperties: false}
  status: 201
  response: {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {creationTimestamp: $any,
    generation: 1, name: 'widgets.{group}', resourceVersion: $any, uid: $any}, spec: {conversion: {strategy: None},
    group: '{group}', names: {kind: Widget, listKind: WidgetList, plural: widgets, singular: widget}, scope:
    Namespaced, versions: [{name: v1, schema: {openAPIV3Schema: {properties: {spec: {additionalProperties: false,
    type: object}, status: {properties: {size: {type: integer}}, type: object}}, type: object}}, served: true,
    storage: true}]}, status: {acceptedNames: {kind: '', plural: ''}, conditions: null, storedVersions: [v1]}}
- what: type and default inside anyOf
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/anyOf:
    - {type: object, properties: {size: {type: integer, default: 1}, other: {description: x}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].anyOf[0].properties[other].description', message: 'Forbidden:
    must be empty to be structural', reason: FieldValueForbidden}, {field:
    'spec.validation.openAPIV3Schema.properties[spec].anyOf[0].properties[size].default', message: 'Forbidden: must be
    undefined to be structural', reason: FieldValueForbidden}, {field:
    'spec.validation.openAPIV3Schema.properties[spec].anyOf[0].properties[size].type', message: 'Forbidden: must be
    empty to be structural', reason: FieldValueForbidden}, {field:
    'spec.validation.openAPIV3Schema.properties[spec].anyOf[0].type', message: 'Forbidden: must be empty to be
    structural', reason: FieldValueForbidden}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name:
    'widgets.{group}'}, kind: Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is
    invalid: [spec.validation.openAPIV3Schema.properties[spec].anyOf[0].properties[other].description: Forbidden: must
    be empty to be structural, spec.validation.openAPIV3Schema.properties[spec].anyOf[0].properties[size].default:
    Forbidden: must be undefined to be structural,
    spec.validation.openAPIV3Schema.properties[spec].anyOf[0].properties[size].type: Forbidden: must be empty to be
    structural, spec.validation.openAPIV3Schema.properties[spec].anyOf[0].type: Forbidden: must be empty to be
    structural]', metadata: {}, reason: Invalid, status: Failure}
- what: '$ref, uniqueItems, patternProperties, dependencies and definitions'
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/tags:
      {type: array, uniqueItems: true, items: {$ref: '#/definitions/x', type: string}}
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/patternProperties: {a: {type: string}}
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/dependencies: {a: [b]}
    /spec/versions/0/schema/openAPIV3Schema/definitions: {x: {type: string}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].dependencies', message: 'Forbidden: dependencies is not
    supported', reason: FieldValueForbidden}, {field:
    'spec.validation.openAPIV3Schema.properties[spec].patternProperties', message: 'Forbidden: patternProperties is
    not supported', reason: FieldValueForbidden}, {field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[tags].items.$ref', message: 'Forbidden: $ref is not
    supported', reason: FieldValueForbidden}, {field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[tags].uniqueItems', message: 'Forbidden: uniqueItems
    cannot be set to true since the runtime complexity becomes quadratic', reason: FieldValueForbidden}, {field:
    spec.validation.openAPIV3Schema.definitions, message: 'Forbidden: definitions is not supported', reason:
    FieldValueForbidden}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'widgets.{group}'},
    kind: Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    [spec.validation.openAPIV3Schema.definitions: Forbidden: definitions is not supported,
    spec.validation.openAPIV3Schema.properties[spec].dependencies: Forbidden: dependencies is not supported,
    spec.validation.openAPIV3Schema.properties[spec].patternProperties: Forbidden: patternProperties is not supported,
    spec.validation.openAPIV3Schema.properties[spec].properties[tags].items.$ref: Forbidden: $ref is not supported,
    spec.validation.openAPIV3Schema.properties[spec].properties[tags].uniqueItems: Forbidden: uniqueItems cannot be
    set to true since the runtime complexity becomes quadratic]', metadata: {}, reason: Invalid, status: Failure}
- what: Schema of metadata may restrict only name and generateName
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/metadata:
      {type: object, properties: {name: {type: string, maxLength: 5}, labels: {type: object, maxProperties: 1}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[metadata]', message: 'Forbidden: must not specify anything other than
    name and generateName, but metadata is implicitly specified', reason: FieldValueForbidden}], group:
    apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    spec.validation.openAPIV3Schema.properties[metadata]: Forbidden: must not specify anything other than name and
    generateName, but metadata is implicitly specified', metadata: {}, reason: Invalid, status: Failure}
- what: Default of the wrong type
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/size: {type: integer, default: many}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[size].default', message: 'Invalid value:
    "string":  in body must be of type integer: "string"', reason: FieldValueTypeInvalid}], group:
    apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    spec.validation.openAPIV3Schema.properties[spec].properties[size].default: Invalid value: "string":  in body must
    be of type integer: "string"', metadata: {}, reason: Invalid, status: Failure}
- what: Default with an unknown field
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/default: {size: 1, other: 2}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].default', message: 'Invalid value: {"other":2,"size":1}: must
    not have unknown fields', reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    spec.validation.openAPIV3Schema.properties[spec].default: Invalid value: {"other":2,"size":1}: must not have
    unknown fields', metadata: {}, reason: Invalid, status: Failure}
- what: Default inside metadata
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/metadata:
      {type: object, properties: {name: {type: string, default: x}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[metadata].properties[name].default', message: 'Forbidden: must not be
    set in top-level metadata', reason: FieldValueForbidden}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    spec.validation.openAPIV3Schema.properties[metadata].properties[name].default: Forbidden: must not be set in
    top-level metadata', metadata: {}, reason: Invalid, status: Failure}
- what: Invalid pattern
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/size: {type: string, pattern: '+('}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[size].pattern', message: 'Invalid value: "+(": must
    be a valid regular expression, but isn''t: error parsing regexp: missing argument to repetition operator: `+`',
    reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name:
    'widgets.{group}'}, kind: Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is
    invalid: spec.validation.openAPIV3Schema.properties[spec].properties[size].pattern: Invalid value: "+(": must be a
    valid regular expression, but isn''t: error parsing regexp: missing argument to repetition operator: `+`',
    metadata: {}, reason: Invalid, status: Failure}
- what: Unknown format is accepted
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions?dryRun=All
  change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/size: {type: string, format: shoe-size}}
  status: 201
  warnings: ['299 - "unrecognized format \"shoe-size\""']
  values: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/size: {format: shoe-size, type: string}}
- what: x-kubernetes-int-or-string with a type
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/size:
      {type: integer, x-kubernetes-int-or-string: true}
  status: 201
  response: {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {creationTimestamp: $any,
    generation: 1, name: 'widgets.{group}', resourceVersion: $any, uid: $any}, spec: {conversion: {strategy: None},
    group: '{group}', names: {kind: Widget, listKind: WidgetList, plural: widgets, singular: widget}, scope:
    Namespaced, versions: [{name: v1, schema: {openAPIV3Schema: {properties: {spec: {properties: {size: {type:
    integer, x-kubernetes-int-or-string: true}, tags: {items: {type: string}, type: array}}, type: object}, status:
    {properties: {size: {type: integer}}, type: object}}, type: object}}, served: true, storage: true}]}, status:
    {acceptedNames: {kind: '', plural: ''}, conditions: null, storedVersions: [v1]}}
- what: x-kubernetes-preserve-unknown-fields is false
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-preserve-unknown-fields: false}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-preserve-unknown-fields', message: 'Invalid value:
    false: must be true or undefined', reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-preserve-unknown-fields: Invalid value: false: must
    be true or undefined', metadata: {}, reason: Invalid, status: Failure}
- what: x-kubernetes-embedded-resource needs type object and properties
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/size:
      {type: integer, x-kubernetes-embedded-resource: true}
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/other:
      {type: object, x-kubernetes-embedded-resource: true}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[other].properties', message: 'Required value: must
    not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields', reason:
    FieldValueRequired}, {field: 'spec.validation.openAPIV3Schema.properties[spec].properties[size].properties',
    message: 'Required value: must not be empty if x-kubernetes-embedded-resource is true without
    x-kubernetes-preserve-unknown-fields', reason: FieldValueRequired}, {field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[size].type', message: 'Invalid value: "integer": must
    be object if x-kubernetes-embedded-resource is true', reason: FieldValueInvalid}], group: apiextensions.k8s.io,
    kind: CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    [spec.validation.openAPIV3Schema.properties[spec].properties[other].properties: Required value: must not be empty
    if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields,
    spec.validation.openAPIV3Schema.properties[spec].properties[size].properties: Required value: must not be empty if
    x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields,
    spec.validation.openAPIV3Schema.properties[spec].properties[size].type: Invalid value: "integer": must be object
    if x-kubernetes-embedded-resource is true]', metadata: {}, reason: Invalid, status: Failure}
- what: x-kubernetes-list-type map needs keys that are required or have defaults
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/a:
      {type: array, x-kubernetes-list-type: map, items: {type: object, properties: {k: {type: string}}}}
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/b:
      {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k],
       items: {type: object, properties: {v: {type: string}}}}
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/c:
      {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k],
       items: {type: object, properties: {k: {type: string}}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[a].x-kubernetes-list-map-keys', message: 'Required
    value: must not be empty if x-kubernetes-list-type is map', reason: FieldValueRequired}, {field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[b].x-kubernetes-list-map-keys', message: 'Invalid
    value: ["k"]: entries must all be names of item properties', reason: FieldValueInvalid}, {field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[c].items.properties[k].default', message: 'Required
    value: this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property',
    reason: FieldValueRequired}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name:
    'widgets.{group}'}, kind: Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is
    invalid: [spec.validation.openAPIV3Schema.properties[spec].properties[a].x-kubernetes-list-map-keys: Required
    value: must not be empty if x-kubernetes-list-type is map,
    spec.validation.openAPIV3Schema.properties[spec].properties[b].x-kubernetes-list-map-keys: Invalid value: ["k"]:
    entries must all be names of item properties,
    spec.validation.openAPIV3Schema.properties[spec].properties[c].items.properties[k].default: Required value: this
    property is in x-kubernetes-list-map-keys, so it must have a default or be a required property]', metadata: {},
    reason: Invalid, status: Failure}
- what: x-kubernetes-list-type set with items that are not atomic
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/tags:
      {type: array, x-kubernetes-list-type: set, items: {type: object, properties: {k: {type: string}}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[tags].items.x-kubernetes-map-type', message: 'Invalid
    value: null: must be atomic as item of a list with x-kubernetes-list-type=set', reason: FieldValueInvalid}],
    group: apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    spec.validation.openAPIV3Schema.properties[spec].properties[tags].items.x-kubernetes-map-type: Invalid value:
    null: must be atomic as item of a list with x-kubernetes-list-type=set', metadata: {}, reason: Invalid, status:
    Failure}
- what: Unknown x-kubernetes-map-type and x-kubernetes-list-type
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-map-type: free
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/tags/x-kubernetes-list-type: bag
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[tags].x-kubernetes-list-type', message: 'Unsupported
    value: "bag": supported values: "atomic", "set", "map"', reason: FieldValueNotSupported}, {field:
    'spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-map-type', message: 'Unsupported value: "free":
    supported values: "atomic", "granular"', reason: FieldValueNotSupported}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    [spec.validation.openAPIV3Schema.properties[spec].properties[tags].x-kubernetes-list-type: Unsupported value:
    "bag": supported values: "atomic", "set", "map",
    spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-map-type: Unsupported value: "free": supported
    values: "atomic", "granular"]', metadata: {}, reason: Invalid, status: Failure}

# ---- rules

- what: CEL rule with a syntax error
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations: [{rule: 'self.size >'}]
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule', message: "Invalid value:
    {\"Rule\":\"self.size
    \\u003e\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}:
    compilation failed: ERROR: <input>:1:12: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.',
    '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | self.size >\n |
    ...........^", reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name:
    'widgets.{group}'}, kind: Status, message: "CustomResourceDefinition.apiextensions.k8s.io \"widgets.{group}\" is
    invalid: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value:
    {\"Rule\":\"self.size
    \\u003e\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}:
    compilation failed: ERROR: <input>:1:12: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.',
    '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | self.size >\n |
    ...........^", metadata: {}, reason: Invalid, status: Failure}
- what: CEL rule with an undefined field
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations: [{rule: self.weight > 1}]
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule', message: "Invalid value:
    {\"Rule\":\"self.weight \\u003e
    1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}:
    compilation failed: ERROR: <input>:1:5: undefined field 'weight'\n | self.weight > 1\n | ....^", reason:
    FieldValueInvalid}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'widgets.{group}'}, kind:
    Status, message: "CustomResourceDefinition.apiextensions.k8s.io \"widgets.{group}\" is invalid:
    spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value:
    {\"Rule\":\"self.weight \\u003e
    1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}:
    compilation failed: ERROR: <input>:1:5: undefined field 'weight'\n | self.weight > 1\n | ....^", metadata: {},
    reason: Invalid, status: Failure}
- what: CEL rule that compares an integer with a string
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations: [{rule: self.size == 'a'}]
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule', message: "Invalid value:
    {\"Rule\":\"self.size ==
    'a'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}:
    compilation failed: ERROR: <input>:1:11: found no matching overload for '_==_' applied to '(int, string)'\n |
    self.size == 'a'\n | ..........^", reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    "CustomResourceDefinition.apiextensions.k8s.io \"widgets.{group}\" is invalid:
    spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value:
    {\"Rule\":\"self.size ==
    'a'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}:
    compilation failed: ERROR: <input>:1:11: found no matching overload for '_==_' applied to '(int, string)'\n |
    self.size == 'a'\n | ..........^", metadata: {}, reason: Invalid, status: Failure}
- what: CEL rule that is not boolean
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations: [{rule: self.size}]
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule', message: 'Invalid value:
    {"Rule":"self.size","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: cel
    expression must evaluate to a bool', reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value:
    {"Rule":"self.size","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: cel
    expression must evaluate to a bool', metadata: {}, reason: Invalid, status: Failure}
- what: CEL rule that is empty, and one with a wrong reason, fieldPath and message
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations:
    - {rule: ' '}
    - {rule: self.size > 1, reason: Because, fieldPath: .weight, message: "two\nlines"}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule', message: 'Required value:
    rule is not specified', reason: FieldValueRequired}, {field:
    'spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[1].fieldPath', message: 'Invalid value:
    ".weight": must be a valid path', reason: FieldValueInvalid}, {field:
    'spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[1].message', message: 'Invalid value:
    "two\nlines": must not contain line breaks', reason: FieldValueInvalid}, {field:
    'spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[1].reason', message: 'Unsupported
    value: "Because": supported values: "FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid",
    "FieldValueRequired"', reason: FieldValueNotSupported}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    [spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Required value: rule is not
    specified, spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[1].fieldPath: Invalid value:
    ".weight": must be a valid path,
    spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[1].message: Invalid value: "two\nlines":
    must not contain line breaks, spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[1].reason:
    Unsupported value: "Because": supported values: "FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid",
    "FieldValueRequired"]', metadata: {}, reason: Invalid, status: Failure}
- what: messageExpression must be a string
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations:
    - {rule: self.size > 1, messageExpression: self.size}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].messageExpression', message:
    'Invalid value: {"Rule":"self.size \u003e
    1","Message":"","MessageExpression":"self.size","Reason":null,"FieldPath":"","OptionalOldSelf":null}:
    messageExpression must evaluate to a string', reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].messageExpression: Invalid value:
    {"Rule":"self.size \u003e
    1","Message":"","MessageExpression":"self.size","Reason":null,"FieldPath":"","OptionalOldSelf":null}:
    messageExpression must evaluate to a string', metadata: {}, reason: Invalid, status: Failure}
- what: Estimated cost of a CEL rule exceeds the budget
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations:
    - {rule: 'self.tags.all(a, self.tags.all(b, a == b))'}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule', message: 'Forbidden:
    contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema', reason:
    FieldValueForbidden}, {field: 'spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule',
    message: 'Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or
    adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)', reason:
    FieldValueForbidden}, {field: spec.validation.openAPIV3Schema, message: 'Forbidden: x-kubernetes-validations
    estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying
    the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)', reason:
    FieldValueForbidden}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'widgets.{group}'},
    kind: Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    [spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to
    estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema,
    spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost
    exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and
    maxLength where arrays, maps, and strings are declared), spec.validation.openAPIV3Schema: Forbidden:
    x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more
    than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and
    strings are declared)]', metadata: {}, reason: Invalid, status: Failure}
- what: Estimated cost of a messageExpression that concatenates strings of unknown length
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations:
    - {rule: self.size > 1, messageExpression: "'the size is ' + string(self.size)"}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].messageExpression', message:
    'Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema', reason:
    FieldValueForbidden}, {field:
    'spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].messageExpression', message:
    'Forbidden: estimated messageExpression cost exceeds budget by factor of more than 100x (try simplifying the rule,
    or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)', reason:
    FieldValueForbidden}, {field: spec.validation.openAPIV3Schema, message: 'Forbidden: x-kubernetes-validations
    estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying
    the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)', reason:
    FieldValueForbidden}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'widgets.{group}'},
    kind: Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    [spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].messageExpression: Forbidden:
    contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema,
    spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].messageExpression: Forbidden:
    estimated messageExpression cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding
    maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared),
    spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire
    OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems,
    maxProperties, and maxLength where arrays, maps, and strings are declared)]', metadata: {}, reason: Invalid,
    status: Failure}
- what: Estimated cost within the budget thanks to maxItems and maxLength
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions?dryRun=All
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/tags:
      {type: array, maxItems: 10, items: {type: string, maxLength: 10}}
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations:
    - {rule: 'self.tags.all(a, self.tags.all(b, a == b))'}
  status: 201
  values: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations: [{rule: 'self.tags.all(a,
    self.tags.all(b, a == b))'}]}
- what: Estimated cost of all CEL rules of a schema exceeds the budget
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/tags:
      type: array
      maxItems: 1000
      items:
        type: string
        maxLength: 1000
        x-kubernetes-validations:
        - {rule: "self.matches('^a.*b$')"}
        - {rule: "self.matches('^b.*c$')"}
        - {rule: "self.matches('^c.*d$')"}
        - {rule: "self.matches('^d.*e$')"}
        - {rule: "self.matches('^e.*f$')"}
        - {rule: "self.matches('^f.*g$')"}
        - {rule: "self.matches('^g.*h$')"}
        - {rule: "self.matches('^h.*i$')"}
        - {rule: "self.matches('^i.*j$')"}
        - {rule: "self.matches('^j.*k$')"}
  status: 201
  response: {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {creationTimestamp: $any,
    generation: 1, name: 'widgets.{group}', resourceVersion: $any, uid: $any}, spec: {conversion: {strategy: None},
    group: '{group}', names: {kind: Widget, listKind: WidgetList, plural: widgets, singular: widget}, scope:
    Namespaced, versions: [{name: v1, schema: {openAPIV3Schema: {properties: {spec: {properties: {size: {type:
    integer}, tags: {items: {maxLength: 1000, type: string, x-kubernetes-validations: [{rule:
    'self.matches(''^a.*b$'')'}, {rule: 'self.matches(''^b.*c$'')'}, {rule: 'self.matches(''^c.*d$'')'}, {rule:
    'self.matches(''^d.*e$'')'}, {rule: 'self.matches(''^e.*f$'')'}, {rule: 'self.matches(''^f.*g$'')'}, {rule:
    'self.matches(''^g.*h$'')'}, {rule: 'self.matches(''^h.*i$'')'}, {rule: 'self.matches(''^i.*j$'')'}, {rule:
    'self.matches(''^j.*k$'')'}]}, maxItems: 1000, type: array}}, type: object}, status: {properties: {size: {type:
    integer}}, type: object}}, type: object}}, served: true, storage: true}]}, status: {acceptedNames: {kind: '',
    plural: ''}, conditions: null, storedVersions: [v1]}}
- what: oldSelf in the items of an atomic list
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/tags/items/x-kubernetes-validations:
    - {rule: self == oldSelf}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[tags].items.x-kubernetes-validations[0].rule',
    message: 'Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema',
    reason: FieldValueForbidden}, {field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[tags].items.x-kubernetes-validations[0].rule',
    message: 'Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or
    adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)', reason:
    FieldValueForbidden}, {field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[tags].items.x-kubernetes-validations[0].rule',
    message: 'Invalid value: "self == oldSelf": oldSelf cannot be used on the uncorrelatable portion of the schema
    within spec.validation.openAPIV3Schema.properties[spec].properties[tags]', reason: FieldValueInvalid}, {field:
    spec.validation.openAPIV3Schema, message: 'Forbidden: x-kubernetes-validations estimated rule cost total for
    entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems,
    maxProperties, and maxLength where arrays, maps, and strings are declared)', reason: FieldValueForbidden}], group:
    apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    [spec.validation.openAPIV3Schema.properties[spec].properties[tags].items.x-kubernetes-validations[0].rule:
    Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema,
    spec.validation.openAPIV3Schema.properties[spec].properties[tags].items.x-kubernetes-validations[0].rule:
    Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding
    maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared),
    spec.validation.openAPIV3Schema.properties[spec].properties[tags].items.x-kubernetes-validations[0].rule: Invalid
    value: "self == oldSelf": oldSelf cannot be used on the uncorrelatable portion of the schema within
    spec.validation.openAPIV3Schema.properties[spec].properties[tags], spec.validation.openAPIV3Schema: Forbidden:
    x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more
    than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and
    strings are declared)]', metadata: {}, reason: Invalid, status: Failure}
- what: optionalOldSelf without oldSelf, and with oldSelf used as a plain value
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations:
    - {rule: self.size > 1, optionalOldSelf: true}
    - {rule: self.size == oldSelf.size, optionalOldSelf: true}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].optionalOldSelf', message: 'Invalid
    value: true: may not be set if oldSelf is not used in rule', reason: FieldValueInvalid}, {field:
    'spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[1].optionalOldSelf', message: 'Invalid
    value: true: may not be set if oldSelf is not used in rule', reason: FieldValueInvalid}, {field:
    'spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[1].rule', message: "Invalid value:
    {\"Rule\":\"self.size ==
    oldSelf.size\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":true}:
    compilation failed: ERROR: <input>:1:11: found no matching overload for '_==_' applied to '(int,
    optional_type(int))'\n | self.size == oldSelf.size\n | ..........^", reason: FieldValueInvalid}], group:
    apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    "CustomResourceDefinition.apiextensions.k8s.io \"widgets.{group}\" is invalid:
    [spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].optionalOldSelf: Invalid value:
    true: may not be set if oldSelf is not used in rule,
    spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[1].optionalOldSelf: Invalid value: true:
    may not be set if oldSelf is not used in rule,
    spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[1].rule: Invalid value:
    {\"Rule\":\"self.size ==
    oldSelf.size\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":true}:
    compilation failed: ERROR: <input>:1:11: found no matching overload for '_==_' applied to '(int,
    optional_type(int))'\n | self.size == oldSelf.size\n | ..........^]", metadata: {}, reason: Invalid, status:
    Failure}
- what: Default violates a CEL rule
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/size:
      {type: integer, default: 1, x-kubernetes-validations: [{rule: self > 1, message: too small}]}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[size].default', message: 'Invalid value: 1: too
    small', reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name:
    'widgets.{group}'}, kind: Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is
    invalid: spec.validation.openAPIV3Schema.properties[spec].properties[size].default: Invalid value: 1: too small',
    metadata: {}, reason: Invalid, status: Failure}

# ---- subresources, columns, selectable fields, conversion

- what: Paths of the scale subresource outside of spec and status
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/versions/0/subresources: {scale: {specReplicasPath: .size, statusReplicasPath: '.status.a[0]', labelSelectorPath: x}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.subresources.scale.labelSelectorPath, message:
    'Invalid value: "x": must be a simple json path starting with .', reason: FieldValueInvalid}, {field:
    spec.subresources.scale.specReplicasPath, message: 'Invalid value: ".size": should be a json path under .spec',
    reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name:
    'widgets.{group}'}, kind: Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is
    invalid: [spec.subresources.scale.labelSelectorPath: Invalid value: "x": must be a simple json path starting with
    ., spec.subresources.scale.specReplicasPath: Invalid value: ".size": should be a json path under .spec]',
    metadata: {}, reason: Invalid, status: Failure}
- what: Scale subresource without paths
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/versions/0/subresources: {scale: {}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.subresources.scale.specReplicasPath, message:
    Required value, reason: FieldValueRequired}, {field: spec.subresources.scale.statusReplicasPath, message: Required
    value, reason: FieldValueRequired}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name:
    'widgets.{group}'}, kind: Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is
    invalid: [spec.subresources.scale.specReplicasPath: Required value, spec.subresources.scale.statusReplicasPath:
    Required value]', metadata: {}, reason: Invalid, status: Failure}
- what: Invalid printer columns
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/additionalPrinterColumns:
    - {}
    - {name: Size, type: int, format: int16, jsonPath: '.spec[size'}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'spec.additionalPrinterColumns[0].JSONPath',
    message: Required value, reason: FieldValueRequired}, {field: 'spec.additionalPrinterColumns[0].name', message:
    Required value, reason: FieldValueRequired}, {field: 'spec.additionalPrinterColumns[0].type', message: 'Required
    value: must be one of boolean,date,integer,number,string', reason: FieldValueRequired}, {field:
    'spec.additionalPrinterColumns[1].format', message: 'Invalid value: "int16": must be one of
    byte,date,date-time,double,float,int32,int64,password', reason: FieldValueInvalid}, {field:
    'spec.additionalPrinterColumns[1].type', message: 'Invalid value: "int": must be one of
    boolean,date,integer,number,string', reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    [spec.additionalPrinterColumns[0].JSONPath: Required value, spec.additionalPrinterColumns[0].name: Required value,
    spec.additionalPrinterColumns[0].type: Required value: must be one of boolean,date,integer,number,string,
    spec.additionalPrinterColumns[1].format: Invalid value: "int16": must be one of
    byte,date,date-time,double,float,int32,int64,password, spec.additionalPrinterColumns[1].type: Invalid value:
    "int": must be one of boolean,date,integer,number,string]', metadata: {}, reason: Invalid, status: Failure}
- what: Invalid selectableFields
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/selectableFields:
    - {jsonPath: .spec.size}
    - {jsonPath: .spec.size}
    - {jsonPath: .spec.weight}
    - {jsonPath: .spec.tags}
    - {jsonPath: .metadata.name}
    - {}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'spec.selectableFields[1].jsonPath', message:
    'Duplicate value: ".spec.size"', reason: FieldValueDuplicate}, {field: 'spec.selectableFields[2].jsonPath',
    message: 'Invalid value: ".spec.weight": is an invalid path: does not refer to a valid field', reason:
    FieldValueInvalid}, {field: 'spec.selectableFields[3].jsonPath', message: 'Invalid value: ".spec.tags": must point
    to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.', reason:
    FieldValueInvalid}, {field: 'spec.selectableFields[4].jsonPath', message: 'Invalid value: ".metadata.name": is an
    invalid path: does not refer to a valid field', reason: FieldValueInvalid}, {field:
    'spec.selectableFields[5].jsonPath', message: Required value, reason: FieldValueRequired}], group:
    apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid: [spec.selectableFields[1].jsonPath:
    Duplicate value: ".spec.size", spec.selectableFields[2].jsonPath: Invalid value: ".spec.weight": is an invalid
    path: does not refer to a valid field, spec.selectableFields[3].jsonPath: Invalid value: ".spec.tags": must point
    to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.,
    spec.selectableFields[4].jsonPath: Invalid value: ".metadata.name": is an invalid path: does not refer to a valid
    field, spec.selectableFields[5].jsonPath: Required value]', metadata: {}, reason: Invalid, status: Failure}
- what: Nine selectableFields
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/versions/0/selectableFields:
    - {jsonPath: .spec.size}
    - {jsonPath: .spec.a}
    - {jsonPath: .spec.b}
    - {jsonPath: .spec.c}
    - {jsonPath: .spec.d}
    - {jsonPath: .spec.e}
    - {jsonPath: .spec.f}
    - {jsonPath: .spec.g}
    - {jsonPath: .spec.h}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'spec.selectableFields[1].jsonPath', message:
    'Invalid value: ".spec.a": is an invalid path: does not refer to a valid field', reason: FieldValueInvalid},
    {field: 'spec.selectableFields[2].jsonPath', message: 'Invalid value: ".spec.b": is an invalid path: does not
    refer to a valid field', reason: FieldValueInvalid}, {field: 'spec.selectableFields[3].jsonPath', message:
    'Invalid value: ".spec.c": is an invalid path: does not refer to a valid field', reason: FieldValueInvalid},
    {field: 'spec.selectableFields[4].jsonPath', message: 'Invalid value: ".spec.d": is an invalid path: does not
    refer to a valid field', reason: FieldValueInvalid}, {field: 'spec.selectableFields[5].jsonPath', message:
    'Invalid value: ".spec.e": is an invalid path: does not refer to a valid field', reason: FieldValueInvalid},
    {field: 'spec.selectableFields[6].jsonPath', message: 'Invalid value: ".spec.f": is an invalid path: does not
    refer to a valid field', reason: FieldValueInvalid}, {field: 'spec.selectableFields[7].jsonPath', message:
    'Invalid value: ".spec.g": is an invalid path: does not refer to a valid field', reason: FieldValueInvalid},
    {field: 'spec.selectableFields[8].jsonPath', message: 'Invalid value: ".spec.h": is an invalid path: does not
    refer to a valid field', reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind: CustomResourceDefinition,
    name: 'widgets.{group}'}, kind: Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}"
    is invalid: [spec.selectableFields[1].jsonPath: Invalid value: ".spec.a": is an invalid path: does not refer to a
    valid field, spec.selectableFields[2].jsonPath: Invalid value: ".spec.b": is an invalid path: does not refer to a
    valid field, spec.selectableFields[3].jsonPath: Invalid value: ".spec.c": is an invalid path: does not refer to a
    valid field, spec.selectableFields[4].jsonPath: Invalid value: ".spec.d": is an invalid path: does not refer to a
    valid field, spec.selectableFields[5].jsonPath: Invalid value: ".spec.e": is an invalid path: does not refer to a
    valid field, spec.selectableFields[6].jsonPath: Invalid value: ".spec.f": is an invalid path: does not refer to a
    valid field, spec.selectableFields[7].jsonPath: Invalid value: ".spec.g": is an invalid path: does not refer to a
    valid field, spec.selectableFields[8].jsonPath: Invalid value: ".spec.h": is an invalid path: does not refer to a
    valid field]', metadata: {}, reason: Invalid, status: Failure}
- what: Conversion strategy Webhook without a webhook
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/conversion: {strategy: Webhook}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.conversion.conversionReviewVersions, message:
    Required value, reason: FieldValueRequired}, {field: spec.conversion.webhookClientConfig, message: 'Required
    value: required when strategy is set to Webhook', reason: FieldValueRequired}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    [spec.conversion.conversionReviewVersions: Required value, spec.conversion.webhookClientConfig: Required value:
    required when strategy is set to Webhook]', metadata: {}, reason: Invalid, status: Failure}
- what: Conversion webhook with both url and service, and unknown review versions
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change:
    /spec/conversion:
      strategy: Webhook
      webhook:
        conversionReviewVersions: [v2]
        clientConfig: {url: 'http://127.0.0.1/', service: {name: x, namespace: default}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.conversion.conversionReviewVersions, message:
    'Invalid value: ["v2"]: must include at least one of v1, v1beta1', reason: FieldValueInvalid}, {field:
    spec.conversion.webhookClientConfig, message: 'Required value: exactly one of url or service is required', reason:
    FieldValueRequired}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'widgets.{group}'}, kind:
    Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    [spec.conversion.conversionReviewVersions: Invalid value: ["v2"]: must include at least one of v1, v1beta1,
    spec.conversion.webhookClientConfig: Required value: exactly one of url or service is required]', metadata: {},
    reason: Invalid, status: Failure}
- what: Unknown conversion strategy, with a webhook
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/conversion: {strategy: Copy, webhook: {conversionReviewVersions: [v1]}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.conversion.conversionReviewVersions, message:
    'Forbidden: should not be set when strategy is not set to Webhook', reason: FieldValueForbidden}, {field:
    spec.conversion.strategy, message: 'Unsupported value: "Copy": supported values: "None", "Webhook"', reason:
    FieldValueNotSupported}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'widgets.{group}'},
    kind: Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    [spec.conversion.conversionReviewVersions: Forbidden: should not be set when strategy is not set to Webhook,
    spec.conversion.strategy: Unsupported value: "Copy": supported values: "None", "Webhook"]', metadata: {}, reason:
    Invalid, status: Failure}

# ---- bodies

- what: Field of the wrong JSON type
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
  change: {/spec/versions/0/served: 'yes'}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'CustomResourceDefinition in version "v1" cannot be
    handled as a CustomResourceDefinition: json: cannot unmarshal string into Go struct field
    CustomResourceDefinitionVersion.spec.versions.served of type bool', metadata: {}, reason: BadRequest, status:
    Failure}
- what: Unknown field with a warning
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions?dryRun=All
  change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/size/readOnly: true}
  status: 201
  warnings: ['299 - "unknown field
    \"spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.size.readOnly\""']
  values: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/size: {type: integer}}
- what: Unknown field with fieldValidation=Strict
  send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions?dryRun=All&fieldValidation=Strict
  change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/size/readOnly: true}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'CustomResourceDefinition in version "v1" cannot be
    handled as a CustomResourceDefinition: strict decoding error: unknown field
    "spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.size.readOnly"', metadata: {}, reason:
    BadRequest, status: Failure}
- what: v1beta1 is not served
  send: POST /apis/apiextensions.k8s.io/v1beta1/customresourcedefinitions
  change: {/apiVersion: apiextensions.k8s.io/v1beta1}
  status: 404
  response: {apiVersion: v1, code: 404, details: {}, kind: Status, message: the server could not find the requested
    resource, metadata: {}, reason: NotFound, status: Failure}

# ---- apply and changes

- what: Apply a new definition
  send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  change: {}
  status: 201
  values: {/metadata/generation: 1, /metadata/managedFields: [{apiVersion: apiextensions.k8s.io/v1, fieldsType:
    FieldsV1, fieldsV1: {'f:spec': {'f:group': {}, 'f:names': {'f:kind': {}, 'f:listKind': {}, 'f:plural': {},
    'f:singular': {}}, 'f:scope': {}, 'f:versions': {}}}, manager: me, operation: Apply, time: $any}]}
- what: Apply an invalid schema
  send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/size: {type: int}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[size].type', message: 'Unsupported value: "int":
    supported values: "array", "boolean", "integer", "number", "object", "string"', reason: FieldValueNotSupported}],
    group: apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    spec.validation.openAPIV3Schema.properties[spec].properties[size].type: Unsupported value: "int": supported
    values: "array", "boolean", "integer", "number", "object", "string"', metadata: {}, reason: Invalid, status:
    Failure}
- what: Change group, scope, plural and kind of an established definition
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - {send: 'GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}', until: {/status/conditions/Established/status: 'True'}}
  send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {scope: Cluster, group: other.example.com, names: {plural: gadgets, kind: Gadget, listKind: GadgetList}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.group, message: 'Invalid value:
    "other.example.com": field is immutable', reason: FieldValueInvalid}, {field: spec.names.kind, message: 'Invalid
    value: "Gadget": field is immutable', reason: FieldValueInvalid}, {field: spec.names.plural, message: 'Invalid
    value: "gadgets": field is immutable', reason: FieldValueInvalid}, {field: spec.scope, message: 'Invalid value:
    "Cluster": field is immutable', reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind:
    CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid: [spec.group: Invalid value:
    "other.example.com": field is immutable, spec.names.kind: Invalid value: "Gadget": field is immutable,
    spec.names.plural: Invalid value: "gadgets": field is immutable, spec.scope: Invalid value: "Cluster": field is
    immutable]', metadata: {}, reason: Invalid, status: Failure}
- what: Patch a definition to an invalid schema
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
  with: {Content-Type: application/json-patch+json}
  body:
  - {op: add, path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/weight, value: {type: heavy}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field:
    'spec.validation.openAPIV3Schema.properties[spec].properties[weight].type', message: 'Unsupported value: "heavy":
    supported values: "array", "boolean", "integer", "number", "object", "string"', reason: FieldValueNotSupported}],
    group: apiextensions.k8s.io, kind: CustomResourceDefinition, name: 'widgets.{group}'}, kind: Status, message:
    'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is invalid:
    spec.validation.openAPIV3Schema.properties[spec].properties[weight].type: Unsupported value: "heavy": supported
    values: "array", "boolean", "integer", "number", "object", "string"', metadata: {}, reason: Invalid, status:
    Failure}
- what: Remove a version that is in status.storedVersions
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
  with: {Content-Type: application/json-patch+json}
  body: [{op: replace, path: /spec/versions/0/name, value: v2}]
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'status.storedVersions[0]', message: 'Invalid
    value: "v1": missing from spec.versions; v1 was previously a storage version, and must remain in spec.versions
    until a storage migration ensures no data remains persisted in v1 and removes v1 from status.storedVersions',
    reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind: CustomResourceDefinition, name:
    'widgets.{group}'}, kind: Status, message: 'CustomResourceDefinition.apiextensions.k8s.io "widgets.{group}" is
    invalid: status.storedVersions[0]: Invalid value: "v1": missing from spec.versions; v1 was previously a storage
    version, and must remain in spec.versions until a storage migration ensures no data remains persisted in v1 and
    removes v1 from status.storedVersions', metadata: {}, reason: Invalid, status: Failure}
- what: PUT without resourceVersion
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  send: PUT /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
  change: {}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: metadata.resourceVersion, message: 'Invalid value:
    0: must be specified for an update', reason: FieldValueInvalid}], group: apiextensions.k8s.io, kind:
    customresourcedefinitions, name: 'widgets.{group}'}, kind: Status, message:
    'customresourcedefinitions.apiextensions.k8s.io "widgets.{group}" is invalid: metadata.resourceVersion: Invalid
    value: 0: must be specified for an update', metadata: {}, reason: Invalid, status: Failure}
- what: Empty status.storedVersions gets the storage version
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}/status
  with: {Content-Type: application/merge-patch+json}
  body: {status: {storedVersions: []}}
  status: 200
  values: {/status/storedVersions: [v1]}
- what: A changed schema increases the generation
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
  with: {Content-Type: application/json-patch+json}
  body:
  - {op: add, path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/weight, value: {type: number}}
  status: 200
  values: {/metadata/generation: 2, /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties: {size: {type:
    integer}, tags: {items: {type: string}, type: array}, weight: {type: number}}}
