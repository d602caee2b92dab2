/** The HTML of the live page: records, and the Mustache templates that escape their text. */
@NullMarked
package io.cairn.web.page;

import org.jspecify.annotations.NullMarked;
