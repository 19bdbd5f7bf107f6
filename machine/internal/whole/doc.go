// Package whole gives Restore its reader, and checks that it has read its image. A replica and the checks of
// a machine both use it.
package whole
