/// The structural schemas of custom resources. Decodes and validates objects by them, and sets
/// their defaults. Also derives from a CustomResourceDefinition what else its kind needs: printer
/// columns, scale, selectable fields, types for server-side apply, OpenAPI schemas. Pure: functions
/// of values to values.
@NullMarked
package io.binnacle.structural;

import org.jspecify.annotations.NullMarked;
