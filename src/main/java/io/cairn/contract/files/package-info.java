/** The probe, diff and scripts for declared {@code files}, shared by the engines that have them. */
@NullMarked
package io.cairn.contract.files;

import org.jspecify.annotations.NullMarked;
