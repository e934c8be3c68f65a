/// Server-side apply and `metadata.managedFields`, after structured-merge-diff and apimachinery's
/// `managedfields`: compares, merges and prunes objects by their schemas, tracks which manager owns
/// which fields, and finds conflicts. Pure: functions of values to values.
@NullMarked
package io.binnacle.apimachinery.apply;

import org.jspecify.annotations.NullMarked;
