// Package sweep divides a sweep between CI and the hunt. A sweep is a test that repeats one scene for many
// seeds or cases. It runs a fixed sample of them, or all if it is built with the tag hunt:
//
//	go test -tags long,hunt ./seasons/catalog -run TestPairs
//
// The hunt runs each test whose own body uses this package. A use in a helper would hide the test from the
// hunt, so package laws refuses it.
package sweep
